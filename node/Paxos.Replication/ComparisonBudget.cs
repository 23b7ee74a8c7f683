using Paxos.Primitives;

namespace Paxos.Replication;

/// <summary>
/// Keeps the comparison within its daily bytes. Half of them set a steady pace. The other half lets it hurry after a break: a token bucket
/// that holds a quarter, and refills in a day. The client nodes divide the bucket, because a flapping link also changes the feeder.
/// </summary>
internal sealed class ComparisonBudget(long dailyBytes)
{
    private const double DayMilliseconds = 86_400_000;

    // About 4 MiB a second.
    private const long HurriedBytesPerMillisecond = 4_096;

    private Instant spentAt;
    private double usedShare;

    /// <summary>Takes bytes from the bucket, if it has them.</summary>
    public bool TryHurry(Instant now, long bytes, int clientNodes)
    {
        usedShare = Math.Max(0, usedShare - (now.Since(spentAt) / DayMilliseconds));
        spentAt = now;
        var share = 4.0 * bytes * clientNodes / dailyBytes;
        var fits = usedShare + share <= 1;
        usedShare += fits ? share : 0;
        return fits;
    }

    /// <summary>The milliseconds to wait for a read.</summary>
    public long FindPause(long bytes, bool isHurried) =>
        Math.Max(bytes / HurriedBytesPerMillisecond, isHurried ? 0 : (long)Math.Ceiling(2 * bytes * DayMilliseconds / dailyBytes));
}
