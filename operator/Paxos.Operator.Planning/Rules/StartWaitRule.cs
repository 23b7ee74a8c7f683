using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Handles a cluster with empty disks whose learners do not start it, as beside the backups of an earlier one.</summary>
internal static class StartWaitRule
{
    /// <summary>Reports a learner's refusal. It runs first, because the status quotes only the first waits.</summary>
    public static void Report(ClusterView view, PlanBuilder plan)
    {
        if (ListRunning(view).FirstOrDefault(node => node is { HasDesiredTemplate: true, Report.WaitsForOwner: true }) is { } learner)
        {
            var message = $"{learner.Identity.Name} is not ready: {learner.Report!.Reason.TrimEnd('.')}.";
            plan.AddWait(new PlannedWait(learner.Identity.Name, Reasons.StartRefused, message, view.Now));
        }
    }

    /// <summary>Gives the waiting learners a changed spec all at once. They have no data, and the cluster serves nobody.</summary>
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (plan.HeldWorkloads.Count > 0 || view.OfRole(NodeNames.Learner).Any(node => node.IsReady))
        {
            return;
        }

        // A learner that cannot read its restore source has not refused, but needs the corrected one as much.
        var isUnstarted = view.Observed.AwaitsData.IsYes && !view.Cluster.Status.HasServed();
        plan.Actions.AddRange(ListRunning(view)
            .Where(node => node.Report is { WaitsForOwner: true } || (isUnstarted && node.Report is { Learner.Revision: <= 1 }))
            .Where(node => !node.HasDesiredTemplate && !PodReplacement.IsAltered(view, node))
            .Where(node => PodReplacement.IsRecreatedAsDesired(view, node))
            .Select(node => PodReplacement.Delete(node, Reasons.TemplateChanged)));
    }

    private static IEnumerable<NodeView> ListRunning(ClusterView view) =>
        view.OfRole(NodeNames.Learner).Where(node => node is { IsRunning: true, IsTerminating: false });
}
