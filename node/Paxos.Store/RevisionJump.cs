namespace Paxos.Store;

/// <summary>
/// The revision from which a failover or a restore continues. It comes from the clock, so that it is also above the revisions of a cluster
/// of which this one knows nothing.
/// </summary>
public static class RevisionJump
{
    /// <summary>What is added if the clock is of no use. It is from etcd's recovery guide.</summary>
    public const long Fixed = 1_000_000_000;

    // The first moment of 2026.
    private const long FirstDate = 1_767_225_600_000;

    // More than a store writes.
    private const long RevisionsPerMillisecond = 100;

    // Lua's JSON prints 14 digits.
    private const long ByClockMax = 100_000_000_000_000;

    /// <param name="highest">The highest revision that is known to have been used.</param>
    /// <param name="date">Unix time in milliseconds.</param>
    public static long Above(long highest, long date) =>
        (date - FirstDate) * RevisionsPerMillisecond is < ByClockMax and var byClock && byClock > highest + 1 ? byClock : highest + Fixed;
}
