using Paxos.Api.Backups;
using Paxos.Cli.Etcdctl.Snapshots;

namespace Paxos.Node.Tests.Cli;

public sealed class RestoreLimitsTests
{
    // A thousand entries, and a cluster that reports a size of 100 kB.
    [Theory]
    [InlineData(10, 90, null, null)]
    [InlineData(10, 5_000, null, "quota is 100 kB. Nothing was written. Raise --quota-mebibytes.")]
    [InlineData(10, 5_000, 0L, null)]
    [InlineData(10, 5_000, 6_000_000L, null)]
    [InlineData(10, 5_000, 4_000_000L, "quota is 4.0 MB.")]
    [InlineData(10, 280, 0L, "small values have 280 kB, and the learners' memory holds 100 kB. Nothing was written.")]
    [InlineData(200, 5_000, 0L, "small values have 200 kB")]
    public void Large_values_count_against_the_quota_and_not_against_memory(int keyBytes, long bytes, long? quota, string? words)
    {
        var memory = quota is null ? null : new MemoryBound(quota.Value, SmallValueBytes: 256);

        var excess = RestoreLimits.FindExcess(Enumerable.Repeat((keyBytes, bytes), 1_000), size: 100_000, memory);

        Assert.Equal(words is null, excess is null);
        Assert.Contains(words ?? string.Empty, excess ?? string.Empty, StringComparison.Ordinal);
    }
}
