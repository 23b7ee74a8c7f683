using Paxos.Consensus.Reports;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Serving.Routing;
using Paxos.Store;
using Paxos.Store.Capacity;

namespace Paxos.Serving.Health;

/// <summary>Which calls through a node fail. Each value includes those before it.</summary>
public enum CallFailure
{
    None,
    Writes,
    LinearizableReads,
    All,
}

/// <summary>
/// All that a node claims about itself and its cluster (rules J1 to J4 in protocol.md). Probes, metrics, pages and events only render it.
/// </summary>
/// <param name="Reason">Why the node is not ready; if it is, a notice for a person, or empty.</param>
public sealed record Assessment(NodeCondition Condition, string Reason, ClusterHealth Cluster)
{
    /// <summary>The assessment before a node's roles have run.</summary>
    public static Assessment Starting { get; } =
        new(NodeCondition.Starting, "the process is starting", ClusterHealth.Starting) { Failure = CallFailure.All };

    /// <summary>Why callers should use another node. Writes that fail everywhere for a known cause are no reason.</summary>
    public CallFailure Failure { get; init; }

    /// <summary>Whether calls have failed for longer than an election takes, so that those that require a leader are refused.</summary>
    public bool IsCutOff { get; init; }

    /// <summary>Whether the node knows a leader, and that leader serves it.</summary>
    public bool HasLeader { get; init; }

    /// <summary>Whether nothing can be committed through this node, not even a deletion.</summary>
    public bool CommitsFail { get; init; }

    /// <summary>Null while no node that knows it has said so.</summary>
    public ClusterMode? Mode { get; init; }

    /// <summary>Whether it is a replica that cannot confirm reads with its source.</summary>
    public bool LacksSource { get; init; }

    /// <summary>The two ends of each link that calls may need, and that is down.</summary>
    public IReadOnlyList<string[]> BrokenLinks { get; init; } = [];

    public LimitKind Limit { get; init; }

    public IReadOnlyList<AlarmKind> Alarms { get; init; } = [];

    public IReadOnlyList<Problem> Problems { get; init; } = [];

    /// <summary>Whether calls through the node work and it does its part, so that another may stop.</summary>
    public bool IsReady => Condition == NodeCondition.Ready;

    /// <summary>Whether another client node is ready.</summary>
    public bool HasBetterClient { get; init; }

    /// <summary>Whether it passes <c>/readyz</c>: it is ready, or the cluster can only be read and must keep its endpoints.</summary>
    public bool PassesProbe => IsReady || (Cluster.State == ClusterHealthState.ReadsOnly
        && (Condition is NodeCondition.NoSpace or NodeCondition.DiskStalled
            || (Condition == NodeCondition.NotServing && Failure == CallFailure.Writes && !HasBetterClient)));

    /// <summary>Whether an application's linearizable read works: through this node or, if it is no client node, through some.</summary>
    public bool ServesReads =>
        Failure < CallFailure.LinearizableReads && Cluster.State < ClusterHealthState.DoesNotServe && Rules.ServesReads && !LacksSource;

    /// <summary>The same for a put.</summary>
    public bool ServesWrites => Failure == CallFailure.None && Cluster.State < ClusterHealthState.ReadsOnly && Rules.AcceptsWrites;

    private ModeRules Rules => ModeRules.Of(Mode ?? ClusterMode.Primary);

    /// <summary>Assesses a node; a pure function.</summary>
    internal static Assessment Of(NodeState node, ClusterFacts facts)
    {
        var causes = HealthEvaluator.FindCauses(facts);
        var shown = facts.Evidence switch
        {
            { Reads: CallOutcome.Fails } evidence => evidence.IsLearnerSilent ? CallFailure.All : CallFailure.LinearizableReads,
            { Writes: CallOutcome.Fails } when !causes.ExplainsFailingWrites && !node.IsRecovering => CallFailure.Writes,
            _ => CallFailure.None,
        };
        var cause = node.Cause ?? (shown == CallFailure.None ? null : NotReadyReason.NotServing(shown));
        var cluster = HealthEvaluator.Evaluate(facts, causes);
        return new Assessment(cause?.Condition ?? NodeCondition.Ready, cause?.Reason ?? node.Notice, cluster)
        {
            Failure = node switch
            {
                { IsClosed: true } => CallFailure.All,
                { Cause.Condition: NodeCondition.NoLeader, KnowsLeader: false } when shown != CallFailure.All =>
                    CallFailure.LinearizableReads,
                _ => shown,
            },
            IsCutOff = shown != CallFailure.None,
            HasBetterClient = facts.Members.Any(
                it => it.Name != facts.Observer && it.Roles.Has(Role.Client) && it is { IsRunning: true, Health.Conditions: [] }),
            HasLeader = node.KnowsLeader && shown == CallFailure.None,
            CommitsFail = facts.Evidence?.Writes == CallOutcome.Fails,
            Mode = facts.Mode ?? facts.Replication?.Mode,
            LacksSource = facts.Replication is (var mode, >= ReplicaCondition.Lagging) && !ModeRules.Of(mode).AcceptsWrites,
            BrokenLinks = [.. LinkFaults.Find(facts).Where(LinkFaults.CarriesCalls).Select(it => new[] { it.One.Name, it.Other.Name })],
            Limit = facts.Writes.Limit,
            Alarms = [.. Enum.GetValues<AlarmKind>().Where(facts.HasAlarm)],
            Problems = [.. Problem.FindAll(facts)],
        };
    }

    /// <summary>What is left of an assessment when the event loop that made it has stopped.</summary>
    public Assessment AsStuck() => this with
    {
        Condition = NodeCondition.NotServing,
        Reason = "its event loop does not run; check its processor time and its log",
        Cluster = HealthEvaluator.Down("this node's event loop does not run; ask another node"),
        Failure = CallFailure.All,
        IsCutOff = true,
        HasLeader = false,
    };

    /// <summary>Why a balancer should send no writes here, apart from alarms and a <see cref="Failure"/>; null if it may.</summary>
    /// <param name="allowsFull">Whether a store that is out of space passes.</param>
    public string? FindWriteObstacle(bool allowsFull) => this switch
    {
        { Rules.AcceptsWrites: false } => $"the cluster's mode is {Mode}",
        { Limit: LimitKind.AcceptorDisk or LimitKind.LearnerDisk } => allowsFull ? null : "the cluster's disks are full",
        { CommitsFail: true } => "nothing is committed",
        _ => null,
    };
}

/// <summary>What a node knows about itself, apart from the evidence of calls.</summary>
/// <param name="Cause">Why the process or one of its roles does not do its part; null if all do.</param>
/// <param name="IsClosed">Whether it is a client node that refuses all requests, because it starts or stops.</param>
internal sealed record NodeState(NotReadyReason? Cause, bool KnowsLeader, bool IsClosed = false, string Notice = "")
{
    /// <summary>Whether a cause that stopped all writes has only just ended, so that none may have been tried since.</summary>
    public bool IsRecovering { get; init; }
}
