using Paxos.Primitives;
using Paxos.Store.Values;

namespace Paxos.Protocol.Tests.Store;

public sealed class GarbageCollectionRuleTests
{
    private const long FileBytes = 100;

    [Theory]
    [InlineData(10_000, new long[] { 60, 50, 40 }, new long[0])]
    [InlineData(10_000, new long[] { 90, 10, 25, 15 }, new long[] { 1 })]
    [InlineData(700, new long[] { 100, 60, 95 }, new long[] { 1 })]
    [InlineData(700, new long[] { 95, 94, 95 }, new long[0])]
    [InlineData(400, new long[] { 95, 94, 95 }, new long[] { 1 })]
    [InlineData(400, new long[] { 99, 98, 99 }, new long[0])]
    public void The_less_is_free_the_less_garbage_may_stay(long free, long[] live, long[] expected)
    {
        var space = new DiskSpace(free, CopiedBytes: 0, SnapshotBytes: 0, FileBytes);

        var plan = GarbageCollectionRule.Plan(live.Select((bytes, file) => ((long)file, FileBytes, bytes)), space, space.IsLow);

        Assert.Equal(expected, plan.Files.Order());
    }

    [Fact]
    public void Copies_leave_space_for_a_snapshot_and_never_cause_a_refusal_of_writes()
    {
        var random = new Prng((ulong)TestRun.Seed);
        for (var round = 0; round < 20_000; round++)
        {
            var files = DrawFiles(random);
            var before = new DiskSpace(random.Next(0, 1_500), random.Chance(0.5) ? 0 : random.Next(1, 300), random.Next(0, 150), FileBytes);

            var plan = GarbageCollectionRule.Plan(files, before, before.IsLow);

            var after = before.AfterCopying(files.Where(file => plan.Files.Contains(file.File)).Sum(file => file.Live));
            Assert.True(after == before || after.FreeBytes >= after.SnapshotBytes, $"{before} becomes {after}");
            Assert.True(after.WritableBytes >= Math.Min(before.WritableBytes, 1), $"{before} becomes {after}");
        }
    }

    [Fact]
    public void With_space_for_one_file_and_a_snapshot_it_goes_on_until_writes_fit_or_no_garbage_is_worth_it()
    {
        var random = new Prng((ulong)TestRun.Seed);
        for (var round = 0; round < 2_000; round++)
        {
            var files = DrawFiles(random);
            var snapshot = random.Next(0, 150);
            var space = new DiskSpace(FileBytes + snapshot + random.Next(0, 400), CopiedBytes: 0, snapshot, FileBytes);

            while (GarbageCollectionRule.Plan(files, space, space.IsLow).Files is { Count: > 0 } chosen)
            {
                var freed = files.Where(file => chosen.Contains(file.File)).Sum(file => file.Bytes - file.Live);
                Assert.True(freed > 0, "A pass frees nothing.");
                files = files.ConvertAll(file => chosen.Contains(file.File) ? file with { Bytes = file.Live } : file);
                space = space with { FreeBytes = space.FreeBytes + freed };
            }

            Assert.True(space.WritableBytes > 0 || files.TrueForAll(file => file.Bytes - file.Live <= file.Bytes / 32), $"{space}");
        }
    }

    private static List<(long File, long Bytes, long Live)> DrawFiles(Prng random)
    {
        var liveMin = random.Next(1, 100);
        return
        [
            .. from file in Enumerable.Range(1, (int)random.Next(1, 40))
               let bytes = random.Chance(0.8) ? FileBytes : random.Next(1, FileBytes)
               select ((long)file, bytes, Math.Max(1, bytes * random.Next(liveMin, 100) / 100)),
        ];
    }
}
