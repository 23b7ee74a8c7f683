using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>Builds <c>status.recovery</c>, which is all that <c>kubectl paxos recover</c> knows.</summary>
internal static class RecoveryReport
{
    public static RecoveryStatus? Build(ClusterView view, Plan plan)
    {
        var status = RecoveryOptions.Find(view) is { } options ? BuildOffer(view, plan, options) : BuildProgress(view, plan);
        return status is null ? null : status with { Request = RecoveryRequest.Find(view.Cluster, status.Outage)?.ToString() };
    }

    /// <summary>Builds the whole status while the former nodes stop. Nothing that they report holds for the new cluster.</summary>
    public static ClusterStatus BuildStopping(ClusterView view, Plan plan)
    {
        var recovery = Build(view, plan)!;
        var conditions = new ConditionList(view.Cluster.Status.Conditions, view.Cluster.Metadata.Generation, view.Now);
        conditions.Add(ConditionReport.Ready, false, Reasons.Recovering, recovery.Message);
        conditions.Add(ConditionReport.QuorumAvailable, false, Reasons.NotFormed, recovery.Message);
        conditions.Add(ConditionReport.Degraded, true, Reasons.Recovering, recovery.Message);
        return new ClusterStatus
        {
            ObservedGeneration = view.Cluster.Metadata.Generation,
            Phase = Reasons.Recovering,
            Restore = view.Cluster.Status.Restore,
            Defaults = view.Cluster.Status.Defaults,
            Security = RecordedDefaults.ToStatus(view),
            Recovery = recovery,
            Conditions = conditions.All,
        };
    }

    /// <summary>Returns the sentences that follow the report of a lost quorum: each way back, with its command.</summary>
    public static string Advise(ClusterView view)
    {
        var command = $"kubectl paxos recover {view.Cluster.Metadata.Name} -n {view.Cluster.Metadata.Namespace}";
        var ways = (RecoveryOptions.Find(view)?.Sources ?? []).Where(source => source.Obstacle is null)
            .Select(source => $" With --from {source.Name} --yes it recovers {source.Has}.");
        return $" If a majority of the disks is permanently lost, {command} shows what is left.{string.Concat(ways)}";
    }

    private static RecoveryStatus BuildOffer(ClusterView view, Plan plan, RecoveryOptions options)
    {
        var absent = view.Acceptors.Where(node => !node.IsVoting)
            .Select(node => $"{node.Identity.Name} (its claim {(node.HasLostDisk ? "is lost" : "still exists")})");
        var (phase, message) = options switch
        {
            { Request: null } => (RecoveryStatus.Possible, $"The majority is lost. Not voting: {string.Join(", ", absent)}."),
            { Failure: { } failure } => (RecoveryStatus.Failed, failure),
            _ => (RecoveryStatus.Saving, DescribeWait(view, plan)),
        };
        return new RecoveryStatus
        {
            Phase = phase,
            Message = message,
            Outage = options.Outage,
            Source = phase == RecoveryStatus.Saving ? options.Request!.Source : options.Recommended,
            Sources = options.Sources,
            ArchivedUntil = options.ArchivedUntil,
        };
    }

    private static RecoveryStatus? BuildProgress(ClusterView view, Plan plan)
    {
        if (view.Recovery is not { } record)
        {
            return null;
        }

        var status = new RecoveryStatus { Outage = record.Outage, Source = record.Source };
        if (record.IsRestored && (view.Cluster.Status.HasServed() || Availability.Of(view).AcceptsWrites == true))
        {
            var kept = string.Join(", ", RecoveryRule.FormerClaims(view).Select(claim => claim.Name()));
            return status with
            {
                Phase = RecoveryStatus.Recovered,
                Message = $"The cluster {view.ClusterId} has replaced {record.FormerCluster}, with the data of the {record.Source}."
                    + (kept.Length > 0 ? $" The former claims are kept: {kept}." : ""),
            };
        }

        var sources = record.IsRestored ? [record.Source] : record.ListSources(view.Cluster);
        return status with
        {
            Phase = RecoveryRule.IsStopping(view) ? RecoveryStatus.Stopping : RecoveryStatus.Restoring,
            Message = DescribeWait(view, plan),
            Sources = [.. sources.Select(name => new RecoverySourceStatus { Name = name })],
        };
    }

    // The other nodes wait for the one that reads the source, so its cause is the one to show, unless a pod cannot run.
    private static string DescribeWait(ClusterView view, Plan plan)
    {
        var reader = view.OfRole(NodeNames.Learner).MaxBy(node => RecoveryPods.MountsClaim(node.Identity, view.Membership.Layout));
        var cause = plan.Waits.FirstOrDefault(wait => wait.IsDegraded || wait.Subject == RecoveryRule.Subject
            || wait.Reason is Reasons.ActionFailed or Reasons.PodUnschedulable or Reasons.ClaimNotBound);
        cause ??= plan.Waits.MaxBy(wait => wait.Subject == reader?.Identity.Name);
        return cause is null || (cause.Reason is Reasons.PodMissing or Reasons.PodStarting && !cause.IsOverdue(view.Now))
            ? "The new cluster starts."
            : cause.Message;
    }
}
