using Paxos.Backup.Etcd;

namespace Paxos.Node.Tests.Archiving;

public sealed class RestoreLimitsTests
{
    // A thousand entries, and a learner with 100 kB of memory.
    [Theory]
    [InlineData(10, 90, 100_000, null)]
    [InlineData(10, 5_000, 0, null)]
    [InlineData(10, 5_000, 5_010_000, null)]
    [InlineData(10, 5_000, 5_009_999, "5010000 bytes, and the quota is 5009999.")]
    [InlineData(10, 91, 0, "101000 bytes, and this learner's memory holds 100000.")]
    [InlineData(200, 5_000, 0, "200000 bytes, and this learner's memory")]
    [InlineData(10, 9_991, 0, "10001 bytes, and a request may have 10000.")]
    public void Large_values_count_against_the_quota_and_not_against_memory(int keyBytes, long valueBytes, long quota, string? words)
    {
        var limits = new RestoreLimits(RequestBytes: 10_000, quota, MemoryBytes: 100_000);

        var excess = limits.FindExcess(Enumerable.Repeat((keyBytes, valueBytes), 1_000));

        Assert.Equal(words is null, excess is null);
        Assert.Contains(words ?? string.Empty, excess ?? string.Empty, StringComparison.Ordinal);
    }
}
