namespace Paxos.Node.Telemetry.Logging;

/// <summary>Rate-limits log messages: allows one line of each kind per interval, and counts the suppressed ones. Thread-safe.</summary>
internal sealed class LogThrottle(TimeProvider timeProvider)
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly Lock gate = new();
    private readonly Dictionary<string, ThrottleState> statesByName = new(StringComparer.Ordinal);

    /// <summary>Whether a line may be written now.</summary>
    /// <param name="name">The kind of message. It must come from a fixed set, because entries are never removed.</param>
    /// <param name="suppressed">How many lines of this kind were suppressed since the last one that was written.</param>
    public bool TryEnter(string name, out long suppressed)
    {
        lock (gate)
        {
            var isKnown = statesByName.TryGetValue(name, out var state);
            if (isKnown && timeProvider.GetElapsedTime(state.LoggedAt) < Interval)
            {
                statesByName[name] = state with { Suppressed = state.Suppressed + 1 };
                suppressed = 0;
                return false;
            }

            suppressed = state.Suppressed;
            statesByName[name] = new ThrottleState(timeProvider.GetTimestamp(), 0);
            return true;
        }
    }

    private readonly record struct ThrottleState(long LoggedAt, long Suppressed);
}
