namespace Paxos.Store;

/// <summary>What an administrator has asked of a fence.</summary>
public sealed record FenceOptions
{
    public const long TimeoutMillisecondsMin = 1_000;
    public const long TimeoutMillisecondsMax = 3_600_000;

    public static FenceOptions Default { get; } = new();

    /// <summary>The time from the start of the pause to the deadline.</summary>
    public long TimeoutMilliseconds { get; init; } = 30_000;

    /// <summary>Whether this is a switchover, which the feeder ends by a promotion or an undo.</summary>
    public bool Promotes { get; init; }

    /// <summary>Whether the rehearsal accepts a silent member of etcd, and a source that cannot reach its successor.</summary>
    public bool AllowsUnreachable { get; init; }
}
