using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Keeps a joining acceptor from taking the host of a member. The scheduler knows only pods, so that host looks free while the member is
/// between two of them. Thus no joiner's pod is made while a member restarts, and no update stops a member while a joiner has no host.
/// </summary>
internal static class JoinerHostRule
{
    /// <summary>A member that has had no host for longer does not delay the joiner any more.</summary>
    private static readonly TimeSpan RestartTimeMax = TimeSpan.FromMinutes(1);

    public static void HoldWorkloads(ClusterView view, PlanBuilder plan)
    {
        if (view.Acceptors.Any(IsBetweenPods))
        {
            plan.HeldWorkloads.UnionWith(ListJoiners(view)
                .Where(node => view.WorkloadOf(node) is null)
                .Where(node => !(view.Now >= NodeView.ToUtc(node.Claim?.CreationTimestamp()) + RestartTimeMax))
                .Select(node => node.Identity.Workload));
        }
    }

    /// <summary>Returns why an update must not stop a node yet; null if nothing here speaks against it.</summary>
    public static PlannedWait? FindWait(ClusterView view, NodeView node) =>
        node.Identity.IsAcceptor && ListJoiners(view).FirstOrDefault(joiner => !FirstPlacement.HasHost(joiner.Pod)) is { } waiting
            ? new(
                node.Identity.Name,
                Reasons.PodUnschedulable,
                $"{waiting.Identity.Name} has no host, and could take that of {node.Identity.Name} during a restart. So that one is not "
                    + "replaced yet.",
                view.UnreadySince + PlannedWait.ProgressDeadline)
            : null;

    // Only those that a member's pod keeps off its host. An acceptor whose host the spec names takes no other.
    private static IEnumerable<NodeView> ListJoiners(ClusterView view) => view.Nodes
        .Where(node => node is { IsWanted: true, IsMember: false, Identity.Host: null })
        .Where(node => view.Cluster.Spec.Placement.AcceptorSpread == Spread.Required
            || view.Membership.Layout.PredecessorOf(node.Identity.Number) is not null);

    private static bool IsBetweenPods(NodeView member) =>
        member.IsWanted && (member.IsTerminating || (!FirstPlacement.HasHost(member.Pod) && member.Unschedulable is null));
}
