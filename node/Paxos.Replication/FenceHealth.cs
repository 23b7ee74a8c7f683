using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>The verdicts during a fence, on either side of it. Each names the undo before force.</summary>
internal static class FenceHealth
{
    private const string Undo = "'paxosctl replica fence --undo'";

    public static string DescribeOldFence(long ageMilliseconds) =>
        $"the fence was last seen {ReplicaHealth.DescribeTime(ageMilliseconds)} ago, and the source may have accepted writes since: make "
        + $"it reachable again, and then promote or run {Undo}. If it is stopped for good, read its last revision from its disks, and run "
        + "'paxosctl replica promote --source-revision N'";

    /// <returns>Null outside a fence, and for a problem that is not one of reaching the other cluster.</returns>
    public static ReplicaHealth? Of(FeederContext context, ReplicaProblem? problem, long lag) => (context.State, problem?.Condition) switch
    {
        ({ Stage: ReplicaStage.Fenced }, not ReplicaCondition.SourceDenied) => OfComplete(context, problem, lag),
        ({ Stage: ReplicaStage.Fencing }, null) =>
            new(ReplicaCondition.Fencing, $"fencing the source, and copying its last changes. {DescribeDeadline(context)}"),
        ({ Stage: ReplicaStage.Unfencing }, null) => new(ReplicaCondition.Unfencing, "lifting the fence"),
        ({ Stage: ReplicaStage.Streaming, Report.AwaitsPromotion: true } it, null) => new(
            ReplicaCondition.AwaitingPromotion, $"this cluster is fenced by {it.Source}: run 'paxosctl replica promote' or {Undo} there"),
        (_, ReplicaCondition.SourceUnreachable) when DescribeOutage(context, problem!.Detail.TrimEnd('.')) is { } text =>
            new(ReplicaCondition.SourceUnreachable, text),
        _ => null,
    };

    private static string DescribeDeadline(FeederContext context) =>
        context.State.FindFenceTimeLeft(context.Date) is > 0 and var left
            ? $"The deadline is in {ReplicaHealth.DescribeTime(left)}"
            : "The deadline has passed, so the fence is lifted as soon as the source responds";

    private static ReplicaHealth OfComplete(FeederContext context, ReplicaProblem? problem, long lag)
    {
        if (lag > PromotionPlans.FenceAgeMillisecondsMax)
        {
            return new(problem?.Condition ?? ReplicaCondition.SourceUnreachable, DescribeOldFence(lag));
        }

        var isEtcd = ReplicaPlans.NeedsStoppedSource(context.State);
        var isSwitchover = context.State.FenceOptions.Promotes;
        var next = (problem, isSwitchover) switch
        {
            (null, true) => "Neither accepts writes" + (isEtcd ? ": stop every member of etcd" : ""),
            (null, false) => $"Neither accepts writes: {(isEtcd ? "stop etcd and " : "")}run 'paxosctl replica promote', or {Undo}",
            _ => $"It cannot be asked now ({problem.Detail.TrimEnd('.')}): make it reachable to go back with {Undo}. If "
                + $"{(isEtcd ? "etcd is stopped and nobody has cleared its alarm" : "nobody has promoted it")}, "
                + "run 'paxosctl replica promote'",
        };
        var age = lag < 1_000 ? "a moment" : ReplicaHealth.DescribeTime(lag);
        return new(
            ReplicaCondition.Fenced,
            $"the source was seen fenced and equal at revision {context.Revision} {age} ago. {next}"
            + (isSwitchover ? $". {DescribeDeadline(context)}" : ""));
    }

    private static string? DescribeOutage(FeederContext context, string detail) => context.State switch
    {
        { Stage: ReplicaStage.Fencing } =>
            $"the source may be fenced, and is unavailable ({detail}): check the network, or run {Undo}. {DescribeDeadline(context)}",
        { Stage: ReplicaStage.Unfencing } it =>
            $"the fence is undone here, but the source is unavailable ({detail}), and may refuse writes: start it or repair the network, "
            + $"or run {(it.Report.Kind == SourceKind.Etcd ? "'etcdctl alarm disarm'" : ReplicaHealth.Failover)} there. "
            + $"Only if it is lost, run {ReplicaHealth.Failover} here",
        { Stage: ReplicaStage.Streaming, Report.AwaitsPromotion: true } it =>
            $"this cluster is fenced by {it.Source}, which is unavailable ({detail}) and may be the primary by now: see its status, and "
            + $"run {Undo} there if it is not. Only if it is lost, run {ReplicaHealth.Failover} here",
        _ => null,
    };
}
