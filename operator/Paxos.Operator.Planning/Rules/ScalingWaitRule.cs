using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Reports why there are still more learners than in the spec.</summary>
internal sealed class ScalingWaitRule : IPlanRule
{
    public void Apply(ClusterView view, PlanBuilder plan)
    {
        if (view.Learners.Obstacle.Length > 0)
        {
            plan.AddWait(new PlannedWait(
                "learners",
                Reasons.LearnersStay,
                $"A learner cannot be removed yet: {view.Learners.Obstacle}",
                view.UnreadySince + PlannedWait.ProgressDeadline));
        }
    }
}
