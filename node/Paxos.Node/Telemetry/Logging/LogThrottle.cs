namespace Paxos.Node.Telemetry.Logging;

/// <summary>Lets one line of a kind through per interval and counts the others. Thread-safe.</summary>
internal sealed class LogThrottle(TimeProvider timeProvider)
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly Lock gate = new();
    private readonly Dictionary<string, Kind> kinds = new(StringComparer.Ordinal);

    /// <summary>Whether a line may be written now.</summary>
    /// <param name="name">The line's kind, one of a fixed number.</param>
    /// <param name="suppressed">How many lines of this kind were suppressed since the last one that was written.</param>
    public bool TryEnter(string name, out long suppressed)
    {
        lock (gate)
        {
            var isKnown = kinds.TryGetValue(name, out var kind);
            if (isKnown && timeProvider.GetElapsedTime(kind.At) < Interval)
            {
                kinds[name] = kind with { Suppressed = kind.Suppressed + 1 };
                suppressed = 0;
                return false;
            }

            suppressed = kind.Suppressed;
            kinds[name] = new Kind(timeProvider.GetTimestamp(), 0);
            return true;
        }
    }

    private readonly record struct Kind(long At, long Suppressed);
}
