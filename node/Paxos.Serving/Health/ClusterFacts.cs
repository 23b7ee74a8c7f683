using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Primitives.Modes;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Routing;
using Paxos.Store;

namespace Paxos.Serving.Health;

/// <summary>What a node knows about its cluster at one point in time, as far as it matters for the cluster's health.</summary>
/// <param name="Observer">The node that knows it.</param>
/// <param name="Members">All members, the observer included, with the conditions that they report.</param>
/// <param name="Acceptors">The names of the configured acceptors; before the cluster is formed, those of the initial acceptors.</param>
/// <param name="Quorum">How many of them must vote.</param>
/// <param name="Alarms">The store's alarms, where the observer holds the store; other nodes learn of them by gossip.</param>
internal sealed record ClusterFacts(
    string Observer,
    IReadOnlyList<Member> Members,
    IReadOnlyList<string> Acceptors,
    int Quorum,
    bool HasLeader,
    IReadOnlyList<AlarmKind> Alarms)
{
    /// <summary>Whether the store has capacity for writes, according to the observer. <c>Taken</c> means that they are accepted.</summary>
    public WriteVerdict Writes { get; init; } = WriteVerdict.Taken;

    /// <summary>What calls through the observer have shown; null unless it is a client node.</summary>
    public CallEvidence? Evidence { get; init; }

    /// <summary>The learner that serves the observer, and its lag; null unless the observer is a client node.</summary>
    public (string Name, long LagMilliseconds)? Learner { get; init; }

    /// <summary>Why the observer, a client node, has not begun to accept requests; null if it has.</summary>
    public string? Refusal { get; init; }

    /// <summary>Why the observer's new cluster must not serve, while members of its previous one still connect.</summary>
    public string? Obstacle { get; init; }

    /// <summary>The cluster's mode; null unless the observer is a client node that knows it.</summary>
    public ClusterMode? Mode { get; init; }

    /// <summary>The state of replication: the observer's own if it knows the mode, else another client node's. Null on a primary.</summary>
    public (ClusterMode Mode, ReplicaCondition Condition)? Replication =>
        FindReporters(health => health.Replication is not null)
            .FirstOrDefault(member => Mode is null || member.Name == Observer)?.Health.Replication;

    /// <inheritdoc cref="Member.DescribeStartWait"/>
    public string? StartWait => Member.DescribeStartWait(Members);

    /// <summary>Whether an alarm is raised, according to the observer's store or to any running learner.</summary>
    public bool HasAlarm(AlarmKind alarm) => Alarms.Contains(alarm)
        || FindReporters(health => alarm == AlarmKind.StoreFull ? health.IsStoreFull : health.IsStoreCorrupt).Any();

    /// <summary>The running members that report something.</summary>
    public IEnumerable<Member> FindReporters(Func<HealthReport, bool> says) =>
        Members.Where(member => member.IsRunning && says(member.Health));

    /// <summary>The running members that report a condition.</summary>
    public IEnumerable<Member> FindReporters(NodeCondition condition) => FindReporters(health => health.Has(condition));

    /// <inheritdoc cref="Member.IsRunning"/>
    public static bool IsRunning(Member? member) => member is { IsRunning: true };
}
