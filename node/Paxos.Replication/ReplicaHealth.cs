using Paxos.Consensus.Starting;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>The verdict on a replication, which every status prints and on which a fence is refused.</summary>
/// <param name="Sentence">The condition as text, with the next step.</param>
public sealed record ReplicaHealth(ReplicaCondition Condition, string Sentence)
{
    internal const string Failover = "'paxosctl replica promote --force --failover'";

    private const long LagMillisecondsMax = 10_000;
    private const int CopyRestartsMax = 2;
    private const string Reinitialize = "run 'paxosctl replica reinit' to copy the source again";
    private const string Restore = "remove replica-of (replicaOf in a PaxosCluster) and restore a backup";

    /// <summary>See <see cref="FeederReport.LagMilliseconds"/>.</summary>
    public long LagMilliseconds { get; init; }

    /// <summary>Whether nobody has to act.</summary>
    public bool IsHealthy => Condition < ReplicaCondition.Lagging;

    /// <summary>The steps that the sentence names, the most cautious first; empty where no command or setting of a replica helps.</summary>
    internal static ReplicaAdvice[] Advise(
        ReplicaCondition condition, ClusterMode mode, StartDecision? start = null, bool isPaired = false, bool isDenied = false)
    {
        ReplicaAdvice[] ifLost = mode switch
        {
            ClusterMode.Waiting => [ReplicaAdvice.Restore],
            _ => ModeRules.Of(mode).IsRestorable ? [ReplicaAdvice.ForcePromote] : [],
        };
        return condition switch
        {
            _ when start == StartDecision.WaitForPromotion => [ReplicaAdvice.PromoteSource, ReplicaAdvice.Restore],
            ReplicaCondition.SourceUnreachable when mode == ClusterMode.Switching =>
                [ReplicaAdvice.ReachSource, ReplicaAdvice.UndoFence, .. ifLost],
            ReplicaCondition.SourceUnreachable => [ReplicaAdvice.ReachSource, .. ifLost],
            ReplicaCondition.SourceReplaced => [ReplicaAdvice.ReachSource, .. ifLost, ReplicaAdvice.Reinitialize],
            ReplicaCondition.SourceIsSelf => [ReplicaAdvice.ReachSource],
            ReplicaCondition.SourceDenied => [ReplicaAdvice.GiveLogin],
            ReplicaCondition.SourceCompacted when mode == ClusterMode.Standby =>
                [ReplicaAdvice.Resynchronize, ReplicaAdvice.Reinitialize, ReplicaAdvice.ForcePromote],
            ReplicaCondition.SourceCompacted or ReplicaCondition.SourceRestored or ReplicaCondition.Diverged
                when mode != ClusterMode.Copying => [ReplicaAdvice.Reinitialize, ReplicaAdvice.ForcePromote],
            ReplicaCondition.Superseded => [ReplicaAdvice.Reinitialize, ReplicaAdvice.ForcePromote],
            ReplicaCondition.AwaitingPartner when isPaired && isDenied => [ReplicaAdvice.GiveLogin],
            ReplicaCondition.AwaitingPartner when isPaired => [ReplicaAdvice.ReachSource, ReplicaAdvice.ForcePromote, ReplicaAdvice.Forget],
            ReplicaCondition.AwaitingPartner => [ReplicaAdvice.Reinitialize],
            ReplicaCondition.PartnerAway => [ReplicaAdvice.ReachSource, ReplicaAdvice.Forget],
            ReplicaCondition.SourceRefuses => [ReplicaAdvice.ReachSource, ReplicaAdvice.Forget],
            ReplicaCondition.Fenced => [ReplicaAdvice.Promote, ReplicaAdvice.UndoFence],
            _ => [],
        };
    }

    internal static ReplicaHealth Of(FeederContext context, FeederElection election)
    {
        var state = context.State;
        if (!state.IsReplica)
        {
            return context.Mode == ClusterMode.Waiting ? OfBlank(context, election) : PrimaryHealth.Of(context);
        }

        // A report is read up to two heartbeats after it was made. Beyond that, the silence is lag.
        var age = context.Now.Since(context.ReportedAt);
        var lag = state.Report.LagMilliseconds + Math.Max(0, age - (2 * FeederElection.HeartbeatMilliseconds));
        if (!context.HasSeenReport && state.Report.CurrentAt > 0)
        {
            lag = Math.Max(lag, context.Date - state.Report.CurrentAt);
        }

        var silence = context.Now.Since(context.ChangedAt);
        var problem = silence > 3 * election.TakeoverMilliseconds
            ? new ReplicaProblem(ReplicaCondition.NoFeeder, $"no feeder has reported for {silence / 1_000} s")
            : state.Report.Problem;
        var health = state switch
        {
            { Mode: ClusterMode.Superseded } => PrimaryHealth.OfSuperseded(context),
            { MayResynchronize: true, Fault: { } fault } => new(fault.Condition, ResyncRules.Describe(context)),
            { Fault: { } fault } => Of(fault, context.Revision),
            _ when election.Problem is { } own => Of(own, state.Mode),
            _ when FenceHealth.Of(context, problem, lag) is { } fence => fence,

            // Only a refusal is logged like this without a fault: see Tenure.ToLoggable.
            _ when problem?.Condition == ReplicaCondition.Lagging =>
                Of(problem with { Condition = ReplicaCondition.SourceRefuses }, state.Mode),
            _ when problem is not null => Of(problem, state.Mode),
            _ => OfStage(context.Known!, lag),
        };
        return health with { LagMilliseconds = lag };
    }

    internal static string DescribeTime(long milliseconds) => milliseconds switch
    {
        < 10_000 when milliseconds % 1_000 >= 100 => $"{milliseconds / 1_000}.{milliseconds % 1_000 / 100} s",
        < 600_000 => $"{milliseconds / 1_000} s",
        _ => $"{milliseconds / 60_000} min",
    };

    internal static string DescribeLowRevision(long revision, long needed) =>
        $"a new copy needs the source at revision {needed} or later, because a store's revision never decreases, and it is at {revision}: "
        + "wait for more writes, or recreate the replica with empty data folders";

    private static ReplicaHealth OfBlank(FeederContext context, FeederElection election) =>
        election.Problem is null && context.Known is not null
            ? OfWaiting(election.Start, context.Options.Source)
            : Of(election.Problem ?? new(ReplicaCondition.NoFeeder, "the node has not read the store yet"), ClusterMode.Waiting);

    private static ReplicaHealth OfWaiting(ReplicaStart start, string source) => start switch
    {
        { Decision: StartDecision.WaitForPromotion } => new(
            ReplicaCondition.SourceRefuses,
            $"{source} is itself a replica, and only a primary can have a standby. If its source was this cluster, run {Failover} at "
            + $"{source}, or {Restore}. Otherwise set replica-of to the primary"),
        { Problem: { } problem } => Of(problem, ClusterMode.Waiting),
        _ => new(ReplicaCondition.Copying, $"connecting to {source}"),
    };

    private static ReplicaHealth Of(ReplicaFault fault, long revision)
    {
        var finding = fault.Condition switch
        {
            ReplicaCondition.SourceCompacted => $"the source has compacted its history before revision {fault.Revision}",
            ReplicaCondition.SourceRestored => $"the source has lost or rewritten revision {fault.Revision}, as after a restore",
            _ when fault == ReplicaFault.UsersChangedUnderFence =>
                "etcd's users or roles have changed during a fence, when etcd 3.4 and 3.5 let anybody change them, so review them first",
            _ => $"the replica and its source differ at revision {fault.Revision}; 'paxosctl replica compare' shows where",
        };
        return new(
            fault.Condition,
            $"{finding}. The replica keeps its data at revision {revision}, and its users are frozen: {Reinitialize}, "
            + $"or {Failover} if the replica's data is the better");
    }

    private static ReplicaHealth Of(ReplicaProblem problem, ClusterMode mode)
    {
        var detail = problem.Detail.TrimEnd('.');
        var ifLost = Advise(problem.Condition, mode) switch
        {
            [_, ReplicaAdvice.Restore, ..] => $"; if the source is lost, {Restore}",
            [_, ReplicaAdvice.ForcePromote, ..] => $"; if the source is lost, run {Failover}",
            _ => "",
        };
        var frozen = mode != ClusterMode.Waiting ? ". Until then, the replica's users are frozen" : "";
        return new(problem.Condition, problem.Condition switch
        {
            ReplicaCondition.SourceUnreachable => $"the source is unavailable ({detail}): check it, the network and replica-of{ifLost}",
            ReplicaCondition.SourceDenied => $"the replica has no access to its source ({detail}): check replica-ca-file, "
                + $"replica-cert-file and replica-password-file, and that the user has the role root{frozen}",
            ReplicaCondition.SourceReplaced => $"{detail}: correct replica-of{ifLost}. Only if that other cluster has the data that you "
                + $"need, {Reinitialize}",
            ReplicaCondition.SourceIsSelf => $"{detail}: set replica-of to the client URLs of another cluster",
            ReplicaCondition.SourceRefuses when mode != ClusterMode.Waiting =>
                $"{detail}. This cluster keeps its data, and gets no changes. After a change of replica-of, {Reinitialize}. To do without "
                + "it, remove it; 'paxosctl snapshot save FILE' keeps its state",
            ReplicaCondition.NoSpace => $"the source's data does not fit, and keys can be deleted only there. The replica {detail}",
            ReplicaCondition.NoFeeder => $"nothing is replicated ({detail}): check this cluster with 'paxosctl status'",
            _ => detail,
        });
    }

    private static ReplicaHealth OfStage(ReplicaResult known, long lag) => known.State switch
    {
        { IsCopying: true, CopyRestarts: > CopyRestartsMax and var restarts } => new(
            ReplicaCondition.SourceCompacted,
            $"the source's compactions have overtaken the copy {restarts} times: let the source keep its history for longer"),
        { Stage: ReplicaStage.Copying } it => new(ReplicaCondition.Copying, $"copying {it.Source}: {known.Keys} keys so far"),
        { Stage: ReplicaStage.Replaying } it => new(
            ReplicaCondition.Copying, $"copying the users, leases and history of {it.Source}: at revision {known.Revision}"),
        { Stage: ReplicaStage.Checking } it => new(
            ReplicaCondition.Checking, $"checking before the fence: {it.Report.ComparingKeys} of {known.Keys} keys are compared"),
        _ when lag > LagMillisecondsMax => new(
            ReplicaCondition.Lagging, $"the replica is {lag / 1_000} s behind its source: check the network, and the load of both"),
        var it => new(ReplicaCondition.Streaming, $"replicating {it.Source}"),
    };
}
