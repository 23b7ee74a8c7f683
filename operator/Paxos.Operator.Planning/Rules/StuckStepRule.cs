using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Reports steps that are repeated in vain. The previous status tells whether a step is a repetition.</summary>
internal static class StuckStepRule
{
    /// <summary>Gives a deadline to a step that no rule waits for, because it should take effect at once.</summary>
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (plan.Waits.Count == 0 && view.Now >= view.LastDisruptedAt + PlannedWait.ProgressDeadline
            && FindStep(plan.Actions) is { } step && step.Subject == view.Cluster.Status.RequestedStep)
        {
            var effect = step switch
            {
                RequestLeadershipTransfer transfer => $"make {transfer.Target} the leader in place of {transfer.Leader}",
                _ => $"apply {step.Subject}",
            };
            plan.AddWait(new PlannedWait(
                step.Subject, Reasons.StepIneffective, $"The operator keeps asking the cluster to {effect}, without effect.", view.Now));
        }
    }

    /// <summary>Returns the step that this rule watches, and that the status records for the next plan.</summary>
    public static PlannedAction? FindStep(IEnumerable<PlannedAction> actions) =>
        actions.FirstOrDefault(action => action is RequestLeadershipTransfer or ChangeAccess or ChangeQuotas);
}
