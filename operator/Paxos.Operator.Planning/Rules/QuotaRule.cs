using Paxos.Deployment.Quotas;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Plans the changes that make the store's key-prefix quotas match <c>spec.quotas</c>. The store marks the quotas that come from the
/// resource, so the operator keeps no record of them.
/// </summary>
internal static class QuotaRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        // Nothing to do if the spec lists no quotas and the store has none left from an earlier spec. A replica has its source's.
        if (!view.Observed.HasQuotasToKeep(view.Cluster) || view.Replica.MayBeReadOnly)
        {
            return;
        }

        if (view.Observed.Quotas is not { Quotas: { } current } report)
        {
            var cause = view.Observed.Quotas?.Failure ?? "the cluster must be available, and every node must run a version with quotas";
            plan.AddWait(new PlannedWait(
                "quotas",
                Reasons.QuotasPending,
                $"The quotas in spec.quotas are not reconciled yet: {cause.TrimEnd('.')}.",
                // Counted from the latest pod replacement, so that a rolling update does not use up the deadline.
                view.LastDisruptedAt + PlannedWait.ProgressDeadline));
        }
        else if (QuotaChange.Between(current, view.Cluster.Spec.Quotas) is { Count: > 0 } changes)
        {
            plan.Actions.Add(new ChangeQuotas(report.Pod, changes));
        }
    }
}
