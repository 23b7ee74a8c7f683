using k8s.Models;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Requests the desired set of acceptors in one membership change, once the leader can reach all new ones. If some are delayed,
/// replacements of existing members go first, so that an unschedulable pod does not block a repair.
/// </summary>
/// <remarks>
/// Acceptors are the voting members, so this is the operator's <c>etcdctl member add</c> and <c>member remove</c>. The order differs from
/// etcd's: other planner rules first start the new acceptor with an empty (blank) disk, and then this rule asks the leader to add it.
/// <c>IsMember</c> says that a node is in the current membership, and <c>IsWanted</c> that it is in the desired one.
/// </remarks>
internal static class AcceptorChangeRule
{
    /// <summary>The subject of the wait (a pending item in the status) that this rule adds until a change has finished.</summary>
    public const string Subject = "acceptors";

    /// <summary>How long a replacement waits for another starting one, so that both join in the same membership change.</summary>
    private static readonly TimeSpan BatchingDelayMax = TimeSpan.FromSeconds(15);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        var membership = view.Membership;
        if (!membership.CanChange)
        {
            ReportBlockedChange(view, plan);
            return;
        }

        // Surplus lists removed acceptors whose StatefulSet still exists.
        var hasRemoved = view.Nodes.Any(node => node.HasLeft) || membership.Surplus.Any();
        var message = membership.Report switch
        {
            null or { Phase: ChangePhase.Recovering } => hasRemoved || IsDue(view)
                || membership is { Report: null, IsChanging.IsYes: true }
                ? $"The acceptor membership change is waiting for a leader that the operator can reach on port {NodeImage.PeerPort}."
                : null,
            { IsComplete: false } report => $"The acceptor membership change is not complete: {report.WaitsFor}.",
            var report when IsDue(view) => PlanChange(view, report, plan),
            _ => hasRemoved ? "The objects of former acceptors are being removed." : null,
        };
        if (message is not null)
        {
            AddWait(view, Reasons.AcceptorsChanging, message, plan);
        }
    }

    /// <summary>Whether a membership change is needed that has not been requested from the leader yet.</summary>
    public static bool IsDue(ClusterView view) => view.Nodes.Any(node => node.IsMember != node.IsWanted || IsJoining(view, node))
        || view.Membership.Report?.Names.Count > view.Membership.Layout.Members.Count;

    /// <summary>
    /// Whether an acceptor has a new disk that the operator created for it to join with. False for a member whose existing volume is found
    /// empty: the cluster replaces that itself, after a delay that allows for a late mount.
    /// </summary>
    public static bool IsJoining(ClusterView view, NodeView node) => node.IsWanted
        && (!node.IsMember || (node.Identity.ReplacedDisk is { } disk && disk == view.Membership.Report?.NeededDiskOf(node.Identity.Name)));

    private static string PlanChange(ClusterView view, AcceptorsReport report, PlanBuilder plan)
    {
        var layout = view.Membership.Layout;
        var joining = view.Nodes.Where(node => IsJoining(view, node)).ToList();
        var names = layout.Wanted.Select(AcceptorNumbers.NameOf).ToList();
        if (TryPlan(view, report, names, joining, plan) is not { } obstacle)
        {
            return $"Requesting a membership change to the acceptors {string.Join(", ", names)}.";
        }

        // The full change is blocked. Try a smaller one that only swaps in the replacements that are ready.
        var replacing = joining.Where(node => node.IsMember || layout.PredecessorOf(node.Identity.Number) is not null).ToList();
        var ready = replacing.FindAll(node => report.CanJoin(node.Identity.Name) && IsFit(node));
        if (ready.Count > 0
            && !replacing.Except(ready).Any(node => view.Now < NodeView.ToUtc(node.Claim?.Metadata.CreationTimestamp) + BatchingDelayMax))
        {
            var leaving = ready.Select(node => layout.PredecessorOf(node.Identity.Number)).OfType<int>().Select(AcceptorNumbers.NameOf);
            TryPlan(view, report, [.. report.Names.Except(leaving).Union(ready.Select(node => node.Identity.Name))], ready, plan);
        }

        return $"The membership change to {string.Join(", ", names)} is waiting for {obstacle}.";
    }

    // If a spec change was reverted and then repeated, the empty disk that the leader sees may belong to an old, retired claim.
    private static bool IsFit(NodeView node) => node is { IsRunning: true, HasFormerClaim: false, HasLostDisk: false };

    // Returns what the change is waiting for; null if it was planned.
    private static string? TryPlan(ClusterView view, AcceptorsReport report, List<string> names, List<NodeView> joining, PlanBuilder plan)
    {
        var change = new AcceptorChange(names, joining.ConvertAll(node => node.Identity.Name));
        var unfit = joining.Where(node => !IsFit(node)).Select(node => node.Identity.Name).ToList();
        if (change.FindObstacle(report, view.Observed.AwaitsData, unfit) is { } obstacle)
        {
            return obstacle;
        }

        // The PodDisruptionBudget must cover the new acceptors first, unless another controller keeps reverting it (FieldHeld).
        if (change.Grows(report)
            && plan.Actions.Any(it => it is ApplyObject { Target: V1PodDisruptionBudget, Reason: not Reasons.FieldHeld }))
        {
            return "the disruption budget";
        }

        if (view.Leader is not { } leader)
        {
            return "a leader";
        }

        plan.Actions.Add(new ChangeAcceptors(leader.Identity.Pod, report.Epoch, names, change.ListReplaced(report)));
        return null;
    }

    private static void ReportBlockedChange(ClusterView view, PlanBuilder plan)
    {
        var spec = view.Cluster.Spec;
        var count = view.Membership.Layout.Members.Count;
        var isResized = spec.Acceptors.Replicas != count;
        var moving = view.Acceptors.FirstOrDefault(node => view.Membership.IsMoveRequested(node.Identity.Number));
        if (!isResized && moving is null)
        {
            return;
        }

        var request = isResized
            ? $"spec.acceptors.replicas is {spec.Acceptors.Replicas}, and the cluster has {count}."
            : $"The claim {moving!.Identity.Claim} has the annotation {ObjectMetadata.MoveAnnotation}.";
        AddWait(view, Reasons.AcceptorsMismatch,
            $"{request} The cluster must first form with its initial acceptors. If it cannot, delete and recreate it.", plan);
    }

    private static void AddWait(ClusterView view, string reason, string message, PlanBuilder plan) =>
        plan.AddWait(new PlannedWait(Subject, reason, message, view.LastMoveAt + PlannedWait.ProgressDeadline));
}
