using Paxos.Consensus.Messages;
using Paxos.Node.Telemetry.Logging;
using Paxos.Primitives;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;

namespace Paxos.Node.Telemetry.Events;

/// <summary>
/// Logs and counts the events of the protocol core, which has no logger of its own. Events below the log level are counted too.
/// </summary>
internal sealed partial class EventLog(EventCounters counters, EventHistory history, LogThrottle throttle, ILogger<EventLog> logger)
{
    public EventHistory History => history;

    /// <summary>Logs and counts an event that <paramref name="role"/> reported.</summary>
    public void Write(NodeId role, Event roleEvent)
    {
        var message = EventMessage.For(role, roleEvent);
        var name = roleEvent.GetType().Name;
        counters.Count(name, message.Level);
        history.Add(roleEvent);
        if (!logger.IsEnabled(message.Level))
        {
            return;
        }

        var values = message.Values;

        // These events can flood the log: any node can send bad frames, and without a leader a client node switches learners every second.
        if (roleEvent is ForeignFrameDropped or ForbiddenMessageDropped or OutdatedNodeIgnored or LearnerChosen)
        {
            if (!throttle.TryEnter(name, out var suppressed))
            {
                return;
            }

            values = [.. values, suppressed];
        }

#pragma warning disable CA1848 // A node reports a few events a second, and a table of messages is shorter than a method for each.
#pragma warning disable CA2254 // Every template is a constant of EventMessage.
        logger.Log(message.Level, message.Id, message.Template, values);
#pragma warning restore CA2254, CA1848
    }

    /// <summary>Logs a change of the cluster's health state or of its reason.</summary>
    public void Write(ClusterHealth health, ClusterHealth before)
    {
        // An improvement is logged as information, even if the cluster is still degraded.
        var isGood = !health.IsSlow && (health.State == ClusterHealthState.Serves || health.State < before.State);
        LogClusterHealth(isGood ? LogLevel.Information : LogLevel.Warning, health.Sentence);
        history.Add(health, before);
    }

    [LoggerMessage(EventId = 1501, Message = "The cluster {Verdict}.")]
    private partial void LogClusterHealth(LogLevel level, string verdict);
}

/// <summary>How often the node reported one kind of event since it started.</summary>
internal readonly record struct EventCount(string Name, LogLevel Level, long Count);

/// <summary>Counts events by type for <c>/metrics</c>. Thread-safe.</summary>
internal sealed class EventCounters
{
    /// <summary>
    /// The maximum number of separate counters. It is far above the number of event types, and only bounds memory in case of a bug.
    /// </summary>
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
