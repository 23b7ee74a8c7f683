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

    private readonly Lock gate = new();
    private readonly Queue<ClusterEvent> events = new();
    private bool isPrefixFull;

    public void AddStart() => Add($"start {node}", $"{node} started");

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
        switch (roleEvent)
        {
            case MemberDied(var name, _):
                Add($"away {name}", $"{name} is unreachable", isWarning: true);
                break;
            case MemberLeft(var name):
                Add($"stop {name}", $"{name} stopped");
                break;
            case MemberReturned(var name, _):
                Add($"back {name}", $"{name} is back");
                break;
            case MemberRestarted(var name, _):
                Add($"start {name}", $"{name} started");
                break;
            case LeadershipWon won:
                Add($"leader {won.Ballot}", $"{node} leads", isUnique: true);
                break;
            case LeaderChanged(var leader, var ballot):
                Add($"leader {ballot}", $"{leader} leads", isUnique: true);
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
                    Add(text, text, isWarning: true);
                }

                break;
        }
    }

    /// <summary>Records a change of the cluster's state or fault tolerance, except the first after this node's start.</summary>
    public void Add(ClusterHealth health, ClusterHealth previous)
    {
        if ((health.State, health.MayFail) != (previous.State, previous.MayFail) && previous != ClusterHealth.Starting)
        {
            Add($"health {health.State}", $"the cluster {health.Sentence.Split(';')[0]}", health.State > previous.State);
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
    private void Add(string key, string text, bool isWarning = false, bool isUnique = false)
    {
        lock (gate)
        {
            // Skip repeats: each role of a process reports the same new leader, and a fault is reported at every retry.
            if (events.Count > 0 && (isUnique || isWarning) && events.Last().Key == key)
            {
                return;
            }

            if (events.Count == EventsMax)
            {
                events.Dequeue();
            }

            var time = timeProvider.GetUtcNow().ToUnixTimeMilliseconds();
            events.Enqueue(new() { Time = time, Key = key, Text = text, Warning = isWarning, Unique = isUnique, Nodes = { node } });
        }
    }
}
