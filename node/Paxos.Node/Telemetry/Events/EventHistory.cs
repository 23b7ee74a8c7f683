using Paxos.Consensus.Gossip;
using Paxos.Consensus.Messages;
using Paxos.Node.Protos;
using Paxos.Primitives;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;

namespace Paxos.Node.Telemetry.Events;

/// <summary>
/// The recent cluster-wide events that this node has seen, such as leader changes. They contain no keys or user names. Thread-safe.
/// </summary>
internal sealed class EventHistory(string node, TimeProvider timeProvider)
{
    public const int EventsMax = 200;

    // Hysteresis, so that a prefix that repeatedly fills and empties does not push out all other events.
    private const double FullUsageRatio = 0.99;
    private const double RecoveredUsageRatio = 0.9;

    // Further suspicions are not remembered, which only makes an event a few seconds late.
    private const int SuspectsMax = 1_024;

    private readonly Lock gate = new();
    private readonly Queue<ClusterEvent> events = new();
    private readonly Dictionary<string, long> suspectedAt = new(StringComparer.Ordinal);
    private bool isPrefixFull;
    private bool hasServed;

    private long Now => timeProvider.GetUtcNow().ToUnixTimeMilliseconds();

    public void AddStart() => Add(EventKeys.Start + node, $"{node} started");

    /// <summary>Records the first sentence of a warning in the log.</summary>
    public void AddWarning(string warning)
    {
        var text = char.ToLowerInvariant(warning[0]) + warning[1..].Split(". ")[0].TrimEnd('.');
        Add(text, text, isWarning: true);
    }

    /// <summary>Records a change that <see cref="HealthEvents"/> has found.</summary>
    public void AddChange(string text, bool isWarning) => Add(text, text, isWarning);

    public void Add(Event roleEvent)
    {
        var silentSince = FollowSuspicions(roleEvent);
        switch (roleEvent)
        {
            case MemberDied(var name, _):
                Keep(new() { Time = silentSince ?? Now, Key = EventKeys.Away + name, Text = $"{name} is unreachable", Warning = true });
                break;
            case MemberLeft(var name):
                Add(EventKeys.Stop + name, $"{name} stopped");
                break;
            case MemberReturned(var name, _):
                Add(EventKeys.Back + name, $"{name} is back");
                break;
            case MemberRestarted(var name, _):
                Add(EventKeys.Start + name, $"{name} started");
                break;
            case LeadershipWon won:
                Add(EventKeys.Leader + won.Ballot, $"{node} leads", isUnique: true);
                break;
            case LeaderChanged(var leader, var ballot):
                Add(EventKeys.Leader + ballot, $"{leader} leads", isUnique: true);
                break;
            case AcceptorChangeCompleted { Configuration: var next }:
                var names = string.Join(", ", next.Acceptors.Select(acceptor => acceptor.Name));
                Add($"epoch {next.Epoch}", $"the acceptors are {names}", isUnique: true);
                break;
            case SnapshotReady { IsFetched: true }:
                Add($"snapshot {node}", $"{node} caught up from a snapshot");
                break;
            default:
                if (DescribeFault(roleEvent) is { } text)
                {
                    Keep(new() { Time = Now, Key = text, Text = text, Warning = true, Fault = true });
                }

                break;
        }
    }

    /// <summary>
    /// Records a change of the cluster's state or fault tolerance, except the first after this node's start, and a new reason for an
    /// outage: "no leader" is known seconds before "no majority". Only one thread calls it.
    /// </summary>
    public void Add(ClusterHealth health, ClusterHealth previous)
    {
        var hasNewReason = hasServed && health.State == ClusterHealthState.DoesNotServe && ReasonOf(health) != ReasonOf(previous);
        hasServed |= health.State < ClusterHealthState.DoesNotServe;
        if (hasNewReason || ((health.State, health.MayFail) != (previous.State, previous.MayFail) && previous != ClusterHealth.Starting))
        {
            Add(EventKeys.Health + health.State, $"the cluster {HeadlineOf(health)}", hasNewReason || health.State > previous.State);
        }
    }

    /// <summary>Records when the fullest key prefix reaches its quota or drops below it. Only one thread calls it.</summary>
    public void FollowQuotas(double usageRatio)
    {
        if (isPrefixFull ? usageRatio < RecoveredUsageRatio : usageRatio >= FullUsageRatio)
        {
            isPrefixFull = !isPrefixFull;
            Add($"quota {isPrefixFull}", isPrefixFull ? "a prefix has filled its quota" : "all prefixes are below their quotas "
                + "again", isPrefixFull);
        }
    }

    public IReadOnlyList<ClusterEvent> Read()
    {
        lock (gate)
        {
            return [.. events];
        }
    }

    private static string HeadlineOf(ClusterHealth health) => health.Sentence.Split(';')[0];

    // Numbers may change every second.
    private static string ReasonOf(ClusterHealth health) => string.Concat(HeadlineOf(health).Where(letter => !char.IsAsciiDigit(letter)));

    // A member is declared dead some seconds after it fell silent, when its effects have long been reported. Returns the earlier time.
    private long? FollowSuspicions(Event roleEvent)
    {
        var name = roleEvent switch
        {
            MemberSuspected it => it.Name,
            MemberDied it => it.Name,
            MemberCleared it => it.Name,
            MemberRestarted it => it.Name,
            MemberLeft it => it.Name,
            _ => null,
        };
        if (name is null)
        {
            return null;
        }

        lock (gate)
        {
            long? since = suspectedAt.Remove(name, out var time) ? time : null;
            if (roleEvent is MemberSuspected && suspectedAt.Count < SuspectsMax)
            {
                suspectedAt[name] = since ?? Now;
            }

            return since;
        }
    }

    private string? DescribeFault(Event roleEvent) => roleEvent switch
    {
        BlankInFormedCluster => $"{node} has an empty disk",
        Quarantined => $"the disk of {node} cannot be trusted",
        VotesDamaged => $"the disk of {node} has damaged votes",
        SnapshotFailed => $"{node} cannot write a snapshot",
        Diverged => $"the state of {node} differs from another learner's",
        TrimBlocked { WaitsFor.Length: > 0 } blocked => $"the acceptors' disks fill until {blocked.WaitsFor} has a snapshot",
        QuorumSpaceChanged { HasSpace: false } => "too many acceptors have a full disk",
        NameConflict conflict => $"two nodes are named {conflict.Name}",
        _ => null,
    };

    // The key identifies equal events. A unique event, such as the election at one ballot, happens only once in the cluster.
    private void Add(string key, string text, bool isWarning = false, bool isUnique = false) =>
        Keep(new() { Time = Now, Key = key, Text = text, Warning = isWarning, Unique = isUnique });

    private void Keep(ClusterEvent next)
    {
        lock (gate)
        {
            // Skip repeats: each role of a process reports the same new leader, and a fault is reported at every retry.
            if ((next.Unique || next.Warning) && events.LastOrDefault() is { } last && (last.Key, last.Text) == (next.Key, next.Text))
            {
                return;
            }

            if (events.Count == EventsMax)
            {
                events.Dequeue();
            }

            next.Nodes.Add(node);
            events.Enqueue(next);
        }
    }
}
