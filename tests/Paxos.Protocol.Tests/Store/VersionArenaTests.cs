using Paxos.Primitives;
using Paxos.Store.Values;
using Paxos.Store.Versions;

namespace Paxos.Protocol.Tests.Store;

public class VersionArenaTests
{
    private const int OpenPageBytes = 2 << 20;

    private readonly VersionArena arena = new();
    private readonly Prng prng = new(1);
    private long revision = 1;

    [Theory]
    [InlineData(8, 0, 500)]
    [InlineData(16, 256, 1)]
    [InlineData(16, 256, 100)]
    [InlineData(16, 64, 5_000)]
    [InlineData(129, 256, 100)]
    [InlineData(16, 200_000, 2)]
    public void Versions_outlive_their_neighbours_and_hold_little_more_than_themselves(int keyBytes, int valueBytes, int perBatch)
    {
        var live = new List<Added>();
        var views = new List<(VersionPages Pages, Added[] Versions)>();
        for (var round = 0; round < 4; round++)
        {
            for (var bytes = 0; bytes < 4 << 20; bytes += perBatch * (keyBytes + valueBytes + 200))
            {
                live.AddRange(AddBatch(keyBytes, valueBytes, perBatch));
            }

            views.Add((arena.Freeze(), [.. live]));
            live.RemoveAll(added => prng.Chance(round == 1 ? 1 : 0.9) && arena.Release(added.Id).ModRevision > 0);
            arena.BeginDefragmenting();
            for (var slice = 0; slice < 4; slice++)
            {
                arena.DefragmentSlice();
            }

            AssertReads(arena.Pages, live);
            Assert.InRange(arena.HeldBytes, 0, OpenPageBytes + (live.Count * (keyBytes + valueBytes + 24L) * 3 / 2));
        }

        views.ForEach(view => AssertReads(view.Pages, view.Versions));
    }

    [Fact]
    public void Values_stay_in_their_batches()
    {
        var all = Enumerable.Range(0, 50).SelectMany(_ => AddBatch(16, 256, 100)).ToList();

        Assert.All(all, added => Assert.True(arena.Pages.Read(added.Id).Value.Read().Span == added.Version.Value.Read().Span));
    }

    [Fact]
    public void A_batch_of_mostly_other_bytes_is_not_kept_for_one_value()
    {
        var all = Enumerable.Range(0, 200).SelectMany(_ => AddBatch(16, 256, 1, otherBytes: 50_000)).ToList();

        AssertReads(arena.Pages, all);
        Assert.InRange(arena.HeldBytes, 0, OpenPageBytes);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Evicting_replaced_values_frees_their_batches_and_copies_only_values_that_stay(int stayingOfFour)
    {
        const int valueBytes = 16_000;
        const int keptBytes = 16 << 20;
        arena.Values.Placing = new ValueLog(new MemoryValueFiles(), fileBytes: 16 << 20);
        var all = Enumerable.Range(0, 500).SelectMany(_ => AddBatch(16, valueBytes, 8)).ToList();
        var replaced = all.Where((_, index) => index % 4 >= stayingOfFour)
            .OrderBy(added => added.Version.ModRevision + prng.Next(0, 500)).ToList();
        var before = GC.GetAllocatedBytesForCurrentThread();

        foreach (var old in replaced)
        {
            arena.Add(old.Key, KeyVersion.Tombstone(++revision, 0), old.Id);
            arena.EvictReplaced(keptBytes, writtenTo: long.MaxValue, evictsEarly: true);
            Assert.InRange(arena.HeldBytes, 0, OpenPageBytes + (arena.Values.CachedBytes * 3 / 2));
        }

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, ((all.Count - replaced.Count) * valueBytes) + (3 << 20));
    }

    [Fact]
    public void Without_early_eviction_the_replaced_values_that_a_paused_batch_needs_stay_cached()
    {
        arena.Values.Placing = new ValueLog(new MemoryValueFiles(), fileBytes: 16 << 20);
        var replaced = Enumerable.Range(0, 100).SelectMany(_ => AddBatch(16, 16_000, 8)).OrderBy(_ => prng.Next(0, 1_000)).ToList();
        replaced.ForEach(old => arena.Add(old.Key, KeyVersion.Tombstone(++revision, 0), old.Id));

        arena.EvictReplaced(keptBytes: 400 * 16_000, writtenTo: long.MaxValue, evictsEarly: false);

        Assert.All(replaced.TakeLast(350), old => Assert.NotNull(arena.Pages.SlotOf(old.Id).Array));
    }

    [Fact]
    public void All_versions_of_a_long_key_share_it()
    {
        var first = AddBatch(5_000, 100, 1)[0];

        var second = arena.Add(first.Key.ToArray(), KeyVersion.Tombstone(9), first.Id);

        Assert.True(arena.Pages.ReadKey(first.Id).Span == arena.Pages.ReadKey(second).Span);
    }

    [Fact]
    public void A_version_is_released_only_once()
    {
        var id = AddBatch(1, 1, 2)[0].Id;
        arena.Release(id);

        Assert.Throws<InvariantException>(() => arena.Release(id));
    }

    private static void AssertReads(VersionPages pages, IEnumerable<Added> versions) => Assert.DoesNotContain(versions, added =>
    {
        var read = pages.Read(added.Id, out var key);
        return !key.Span.SequenceEqual(added.Key.Span) || !read.Value.Read().Span.SequenceEqual(added.Version.Value.Read().Span)
            || read with { Value = added.Version.Value } != added.Version;
    });

    private List<Added> AddBatch(int keyBytes, int valueBytes, int count, int otherBytes = 0)
    {
        var batch = new byte[(count * (keyBytes + valueBytes)) + otherBytes];
        new Random((int)revision).NextBytes(batch);
        return [.. Enumerable.Range(0, count).Select(index =>
        {
            var entry = batch.AsMemory(index * (keyBytes + valueBytes), keyBytes + valueBytes);
            var version = new KeyVersion(2, ++revision, index + 1, new(entry[keyBytes..]))
            {
                Lease = (long)prng.NextBits(),
                Order = index,
            };
            return new Added(arena.Add(entry[..keyBytes], version, previous: null), entry[..keyBytes], version);
        })];
    }

    private sealed record Added(VersionId Id, ReadOnlyMemory<byte> Key, KeyVersion Version);
}
