using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;

namespace Paxos.Operator.Planning;

/// <summary>
/// Plans the next steps for a cluster. It is a pure function without memory, so an operator that is killed at any moment continues where it
/// was after its restart.
/// </summary>
public static class Planner
{
    /// <summary>The rules in their order. Repairs come before changes. A rule that has to wait does not stop those after it.</summary>
    private static readonly IReadOnlyList<IPlanRule> Rules =
    [
        new ClaimRule(),
        new ObjectRule(),
        new LeftoverRule(),
        new StoppedPodRule(),
        new StuckPodRule(),
        new RollingUpdateRule(),
        new NodeWaitRule(),
        new ScalingWaitRule(),
    ];

    /// <param name="cluster">A valid resource.</param>
    /// <param name="now">When it was read.</param>
    public static Plan Plan(PaxosCluster cluster, ObservedState observed, DateTimeOffset now) =>
        Plan(ClusterView.Of(cluster, observed, now));

    public static Plan Plan(ClusterView view)
    {
        if (view.Cluster.Metadata.DeletionTimestamp is not null)
        {
            // Kubernetes deletes what the resource owns. Retained claims have no owner.
            return new Plan([], []);
        }

        if (Adoption.Check(view) is { } obstacle)
        {
            return new Plan([], [obstacle]);
        }

        var plan = new PlanBuilder();
        foreach (var rule in Rules)
        {
            rule.Apply(view, plan);
        }

        return view.Cluster.Spec.Paused
            ? new Plan([], plan.Waits)
            {
                Withheld = [.. plan.Actions.Where(action => !Actions.Plan.IsContestedRepair(action))],
                Advice = plan.Advice,
            }
            : new Plan(plan.Actions, plan.Waits) { Advice = plan.Advice };
    }
}
