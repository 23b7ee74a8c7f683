namespace Paxos.Backup.Writing;

/// <summary>Helpers for timestamps of the monotonic clock.</summary>
internal static class Timestamps
{
    /// <summary>Whether a duration is over by the monotonic clock. True if <paramref name="since"/> is null.</summary>
    public static bool HasPassed(this TimeProvider time, long? since, TimeSpan duration) =>
        since is not { } start || time.GetElapsedTime(start) >= duration;
}
