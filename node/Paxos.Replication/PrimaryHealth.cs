using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>The verdicts on a cluster that is a primary, or was one.</summary>
internal static class PrimaryHealth
{
    private const string Failover = ReplicaHealth.Failover;
    private const string Forget = "'paxosctl replica forget'";
    private const string ReachPartner = "start the partner, and let one of the two call the other. Only if no application uses the "
        + $"partner, run {Failover}, or {Forget} if it is gone for good";

    // Force is refused while the partner responds. A standby that has no login cannot copy the users, so it accepts none either.
    private const string GiveLogin = "give the partner a login here with the role root, by its replica-password-file or "
        + "replica-cert-file. If it has one, check those settings of this cluster";

    // Longer than a restart of the partner's nodes, or an election there.
    private const long AwayMillisecondsMin = 20_000;

    public static ReplicaHealth Of(FeederContext context) => context switch
    {
        { State.IsRetired: true } => new(
            ReplicaCondition.Superseded,
            $"this cluster was retired for etcd at revision {context.Revision}, so it serves only serializable reads. Start etcd from the "
            + "file of 'paxosctl replica retire FILE', point the applications at it, and remove this cluster. To go on here instead, stop "
            + $"etcd, and run {RetirementPlans.UndoCommand}"),
        { Mode: ClusterMode.AwaitingPartner } => new(
            ReplicaCondition.AwaitingPartner, context.IsPaired ? DescribeWait(context) : DescribeYielding(context)),
        _ when context.Reached.FirstOrDefault(PairRules.IsWriting) is { } rival => new(
            ReplicaCondition.Ignored,
            $"there are two primaries: {rival.Urls} of replica-of accepts writes too, and is not this cluster's standby. Keep applications "
            + "away from it. To make it the standby, give it replica-of, and run 'paxosctl replica reinit' there. Otherwise remove the "
            + "setting here"),
        { State.Partner: { } partner } when context.Now.Since(context.PartnerSeenAt) > AwayMillisecondsMin => new(
            ReplicaCondition.PartnerAway,
            $"the cluster accepts writes, but does not hear its partner {partner}{DescribeFailure(context)}, and would wait for it after "
            + $"a stop of all nodes: start or repair the partner. If it is gone for good, run {Forget}"),
        { HasSetting: true, State.IsInitial: true } => new(
            ReplicaCondition.Ignored,
            $"replica-of is ignored, because the store has data of its own. If {context.Options.Source} is this cluster's standby, repair "
            + "that one, and keep this data. Otherwise remove the setting. A cluster becomes a replica only from empty data folders"),
        _ => new(ReplicaCondition.Primary, "the cluster is not a replica, and accepts writes"),
    };

    public static ReplicaHealth OfSuperseded(FeederContext context)
    {
        var state = context.State;
        var successor = state.Source.Length > 0 ? state.Source : $"cluster {state.SourceId:x16}";
        var setting = state.Source.Length == 0 && !context.HasSetting ? "Give it replica-of first. " : "";
        var count = state.SharedRevision is { } shared ? $", with {Math.Max(0, context.Revision - shared)} that exist only here" : "";
        return new(
            ReplicaCondition.Superseded,
            $"{successor} has been the primary in this cluster's absence, so this one has stopped at revision {context.Revision}{count}. "
            + $"{setting}Save its last writes with 'paxosctl snapshot save FILE', and run 'paxosctl replica reinit' to make it a standby. "
            + $"If its data is the better, stop the other cluster, and run {Failover}");
    }

    private static string DescribeWait(FeederContext context) =>
        $"this cluster was down, and its partner {context.State.Partner?.ToString() ?? context.Options.Source} may have been promoted "
        + $"meanwhile{DescribeFailure(context)}, so it serves only serializable reads: {(context.IsDenied ? GiveLogin : ReachPartner)}";

    private static string DescribeYielding(FeederContext context) =>
        $"this cluster has data of its own, and its replica-of names another primary, {context.Options.Source}, so it serves only "
        + "serializable reads. To discard its data and be that one's standby, run 'paxosctl replica reinit'. To go on as a cluster of its "
        + "own, remove replica-of";

    private static string DescribeFailure(FeederContext context) =>
        context.Probes.Select(probe => probe.Failure).OfType<ReplicaProblem>().MaxBy(it => it.NeedsLogin) is { } failure
            ? $" ({failure.Detail.TrimEnd('.')})"
            : "";
}
