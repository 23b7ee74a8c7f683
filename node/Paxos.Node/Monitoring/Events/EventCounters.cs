namespace Paxos.Node.Monitoring.Events;

/// <summary>How often the node reported one kind of event since it started.</summary>
internal readonly record struct EventCount(string Name, LogLevel Level, long Count);

/// <summary>Counts events by type for <c>/metrics</c>. May be used from any thread.</summary>
internal sealed class EventCounters
{
    /// <summary>Kinds that are counted on their own: far above the number of event types, so that a bug cannot fill the memory.</summary>
    public const int KindsMax = 256;

    /// <summary>The name under which kinds beyond <see cref="KindsMax"/> are counted together.</summary>
    public const string OtherName = "Other";

    private readonly Lock gate = new();
    private readonly Dictionary<(string Name, LogLevel Level), long> counts = [];

    /// <summary>Counts one event by its type name, such as <c>LeadershipWon</c>, and the level at which it is logged.</summary>
    public void Count(string name, LogLevel level)
    {
        lock (gate)
        {
            var kind = (name, level);
            if (!counts.ContainsKey(kind) && counts.Count >= KindsMax)
            {
                kind = (OtherName, LogLevel.None);
            }

            counts[kind] = counts.GetValueOrDefault(kind) + 1;
        }
    }

    /// <summary>All counts, by name.</summary>
    public IReadOnlyList<EventCount> Read()
    {
        lock (gate)
        {
            var all = counts.Select(pair => new EventCount(pair.Key.Name, pair.Key.Level, pair.Value));
            return [.. all.OrderBy(count => count.Name, StringComparer.Ordinal).ThenBy(count => count.Level)];
        }
    }
}
