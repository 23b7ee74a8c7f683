using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>A restored store goes on from a revision that no client has seen: numbers that clients keep never go back.</summary>
public class AdvanceTests
{
    [Fact]
    public void Next_write_has_the_next_revision_and_everything_before_is_compacted()
    {
        var store = new KeyValueStore();
        store.Apply(Put("a", "1"));

        var advanced = store.Apply(new AdvanceOperation(1_000));
        store.Apply(Put("b", "2"));

        Assert.Equal("compacted 1000", Line(advanced));
        Assert.Equal((1_001, 1_000), (store.Revision, store.CompactRevision));
        var watched = Assert.IsType<FailedResult>(store.Read(new ChangesOperation(default, new byte[1], 3)));
        Assert.Equal(StoreError.Compacted, watched.Error);
        Assert.Equal(2, Assert.IsType<RangeResult>(store.Read(Range("a", "c"))).KeyValues.Count);
    }

    [Fact]
    public void Revision_never_goes_back()
    {
        var store = new KeyValueStore();
        store.Apply(Put("a", "1"));
        store.Apply(Put("a", "2"));

        store.Apply(new AdvanceOperation(3));
        store.Apply(new AdvanceOperation(2));

        Assert.Equal((3, 0), (store.Revision, store.CompactRevision));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-5)]
    [InlineData(long.MaxValue)]
    public void Revision_must_be_within_its_bounds(long revision)
    {
        var store = new KeyValueStore();

        Assert.Equal(StoreError.Malformed, Assert.IsType<FailedResult>(store.Apply(new AdvanceOperation(revision))).Error);
        Assert.Equal(KeyValueStore.FirstRevision, store.Revision);
    }

    [Fact]
    public void Store_built_from_an_export_continues_from_there()
    {
        var store = new KeyValueStore();
        store.Apply(Put("a", "1"));
        store.Apply(new AdvanceOperation(1_000));
        store.Apply(Put("b", "2"));
        var view = store.Snapshot();

        var other = Imports.ToStore(view.Metadata, view.Leases, view.ExportAll());

        Assert.Equal((store.Revision, store.Digest()), (other.Revision, other.Digest()));
    }
}
