using Paxos.Operator.Api.Quotas;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Keeps the listed quotas. The store marks those that come from the resource, so the operator need not remember them.</summary>
internal static class QuotaRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (!view.Observed.HasQuotasToKeep(view.Cluster))
        {
            return;
        }

        if (view.Observed.Quotas is not { Quotas: { } present } report)
        {
            var cause = view.Observed.Quotas?.Failure ?? "they need a cluster that serves, with the new version on every node";
            plan.AddWait(new PlannedWait(
                "quotas",
                Reasons.QuotasPending,
                $"The quotas are not compared with spec.quotas yet: {cause.TrimEnd('.')}.",
                view.RolledAt + PlannedWait.ProgressDeadline));
        }
        else if (QuotaChange.Between(present, view.Cluster.Spec.Quotas) is { Count: > 0 } changes)
        {
            plan.Actions.Add(new ChangeQuotas(report.Pod, changes));
        }
    }
}
