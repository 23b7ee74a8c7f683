using Paxos.Primitives.Modes;

namespace Paxos.Replication;

/// <summary>The verdicts on a cluster that is a primary, or was one.</summary>
internal static class PrimaryHealth
{
    private const string Failover = ReplicaHealth.Failover;

    public static ReplicaHealth Of(FeederContext context) => context.Mode switch
    {
        ClusterMode.AwaitingPartner => new(ReplicaCondition.AwaitingPartner, DescribeWait(context)),
        ClusterMode.Detached => new(
            ReplicaCondition.Detached,
            $"this cluster was detached from {context.State.Source} for an exercise. It accepts writes, but /readyz/writable fails. To "
            + $"discard them and be a standby again, run 'paxosctl replica reinit'. Only if the source is lost, run {Failover}"),
        _ when IgnoresSetting(context) => new(
            ReplicaCondition.Ignored,
            $"replica-of is ignored, because the store has data of its own. If {context.Options.Source} is this cluster's standby, repair "
            + "that one, and keep this data. Otherwise remove the setting. A cluster becomes a replica only from empty data folders"),
        _ => new(ReplicaCondition.Primary, $"the cluster is not a replica, and accepts writes{DescribeSilence(context)}"),
    };

    public static ReplicaHealth OfSuperseded(FeederContext context)
    {
        var successor = context.State.Source.Length > 0 ? context.State.Source : $"cluster {context.State.SourceId:x16}";
        var setting = context.State.Source.Length + context.Options.Source.Length == 0 ? ", give it replica-of" : "";
        return new(
            ReplicaCondition.Superseded,
            $"{successor} has been the primary in this cluster's absence, so this one has stopped at revision {context.Revision}. Save "
            + $"its last writes with 'paxosctl snapshot save FILE'{setting}, and run 'paxosctl replica reinit' to make it a standby. If "
            + $"its data is the better, stop the other cluster, and run {Failover}");
    }

    private static bool IgnoresSetting(FeederContext context) => context.Options.Source.Length > 0 && context.State.IsInitial
        && !PartnerRules.ListHeard(context.Partners).Any(it => PartnerRules.IsStandbyOf(context.ClusterId, it.Replica));

    private static string DescribeSilence(FeederContext context) =>
        PartnerRules.FindSilentStandby(context.State, context.Partners) is { Failure: { } failure }
            ? $". Its standby cannot be asked ({failure.Detail.TrimEnd('.')}), so after a stop of all nodes it would wait for that"
            : "";

    private static string DescribeWait(FeederContext context)
    {
        if (PartnerRules.FindWaitingSuccessor(context.State, context.Partners) is { } successor)
        {
            return $"{successor.Urls} was promoted in this cluster's absence, and has restarted too: see 'paxosctl replica status' there";
        }

        var detail = PartnerRules.FindSilentStandby(context.State, context.Partners)?.Failure!.Detail.TrimEnd('.') ?? "it is being asked";
        return $"this cluster was down, and its standby may have been promoted meanwhile ({detail}), so it serves only serializable "
            + $"reads: start the standby, or correct replica-of and its login. Only if no application uses the standby, run {Failover}. "
            + "If there is no standby any more, remove replica-of";
    }
}
