using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>A compaction is over at once for who reads, and frees its memory in slices.</summary>
[Trait("Rule", "M2")]
public class CompactionTests
{
    private const int Keys = (3 * StoreLimits.CompactionSliceKeys) + 1;

    [Fact]
    public void Compacted_revisions_are_never_visible_however_far_the_sweep_is()
    {
        var store = Full();
        store.Apply(new CompactOperation(store.Revision));
        var digest = store.Digest();
        var hash = Line(store.Read(new HashOperation(0)));
        var bytes = store.Bytes;
        Assert.Equal(Keys, store.Snapshot().Export().Count());
        Assert.Equal(2 * Keys, store.Snapshot().ExportAll().Count());

        for (var slice = 1; slice <= 4; slice++)
        {
            Assert.True(store.IsSweeping);
            store.Sweep();
            Assert.Equal(digest, store.Digest());
            Assert.Equal(hash, Line(store.Read(new HashOperation(0))));
            Assert.True(store.Bytes < bytes);
            bytes = store.Bytes;
        }

        Assert.False(store.IsSweeping);
        Assert.Equal(Keys, store.Snapshot().ExportAll().Count());
        store.CheckShape();
    }

    // The points at which learners make snapshots follow from the size of their stores.
    [Fact]
    public void Store_that_starts_from_an_export_in_the_middle_of_a_sweep_stays_as_large_as_the_other()
    {
        var store = Full();
        store.Apply(new CompactOperation(store.Revision));
        store.Sweep();
        var view = store.Snapshot();
        var other = Imports.ToStore(view.Metadata, view.Leases, view.ExportAll());

        for (var slice = 0; slice < 8; slice++)
        {
            Assert.Equal((store.Bytes, store.IsSweeping, store.Digest()), (other.Bytes, other.IsSweeping, other.Digest()));
            foreach (var each in (KeyValueStore[])[store, other])
            {
                each.Apply(Put($"k{slice}", "later"));
                each.Apply(slice == 1 ? new CompactOperation(each.Revision) : Delete($"k{slice}5", $"k{slice}6"));
                each.Sweep();
            }
        }

        Assert.False(store.IsSweeping);
    }

    // HashKV compares members that may have applied different numbers of changes.
    [Fact]
    public void Hash_up_to_a_revision_stays_until_the_next_compaction()
    {
        var store = new KeyValueStore();
        store.Apply(Put("a", "1"));
        store.Apply(Put("b", "1"));
        var before = Hash(store, 3);
        Assert.NotEqual(before.Hash, Hash(store, 2).Hash);

        store.Apply(Put("a", "2"));
        store.Apply(Delete("b"));

        Assert.Equal(before with { Revision = 5 }, Hash(store, 3));
        store.Apply(new CompactOperation(4));
        Assert.Equal("failed Compacted", Line(store.Read(new HashOperation(3))));
        Assert.Equal("failed FutureRevision", Line(store.Read(new HashOperation(6))));
        Assert.Equal(4, Hash(store, 0).CompactRevision);
    }

    private static HashResult Hash(KeyValueStore store, long revision) =>
        Assert.IsType<HashResult>(store.Read(new HashOperation(revision)));

    private static KeyValueStore Full()
    {
        var store = new KeyValueStore();
        for (var key = 0; key < Keys; key++)
        {
            store.Apply(Put($"k{key:D5}", "old"));
            store.Apply(Put($"k{key:D5}", "new"));
        }

        return store;
    }
}
