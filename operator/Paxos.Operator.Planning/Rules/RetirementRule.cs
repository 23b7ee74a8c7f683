using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Retires the disks of removed nodes: it labels their claims (PVCs) as no longer needed. An acceptor's StatefulSet is deleted in a later
/// reconciliation, because it would be recreated while the claim is unlabelled. Claims are never deleted here; their owner reference
/// follows the reclaim policy.
/// </summary>
/// <remarks>
/// The label tells users that they may delete the claim, so it must not come early. The disk of an acceptor (a voting member) is retired
/// once the leader reports that its votes are no longer needed. The disk of a learner (which holds the key-value store) is retired once
/// enough other learners have a complete copy. If a removed node is still the leader, its leadership is transferred first.
/// </remarks>
internal static class RetirementRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        RetireLearners(view, plan);
        if (view.Leader is { HasLeft: true } leader
            && view.Acceptors.FirstOrDefault(node => node is { IsReady: true, IsResponding: true }) is { } successor)
        {
            // Choose the next leader explicitly, or it might be another node that is being removed.
            plan.Actions.Add(new RequestLeadershipTransfer(
                leader.Identity.Name, leader.Identity.Pod, successor.Identity.Name, Reasons.AcceptorsChanging));
            return;
        }

        RetireAcceptors(view, plan);
    }

    /// <summary>Returns the claims of learners that were removed by a scale-down, or that were temporary replacements.</summary>
    public static IEnumerable<(PodIdentity Identity, V1PersistentVolumeClaim Claim)> FormerLearners(ClusterView view) =>
        from claim in view.Observed.Objects.OfType<V1PersistentVolumeClaim>()
        let number = AcceptorNumbers.ParseAfter(NodeNames.Learner, claim.GetLabel(ClusterLabels.Node)) ?? 0
        let identity = PodIdentity.Of(view.Cluster, NodeNames.Learner, number)
        where number < view.Learners.First || number >= view.Learners.First + view.Learners.Replicas
        where view.Recovery?.IsFormer(claim) != true && claim.Name() == identity.Claim && claim.DeletionTimestamp() is null
        orderby number
        select (identity, claim);

    /// <summary>Whether the learners that stay have enough complete copies of the store.</summary>
    public static bool HasEnoughCopies(ClusterView view) => StoreCopies.CountWithout(view, node: null)
        >= Quorums.CopiesToKeep(view.OfRole(NodeNames.Learner).Count(node => node.IsMember), NodeSettings.TrimCopiesOf(view.Cluster.Spec));

    private static void RetireLearners(ClusterView view, PlanBuilder plan)
    {
        foreach (var (identity, claim) in FormerLearners(view).Where(former => view.Observed.FindPod(former.Identity.Pod) is null))
        {
            var isRetired = claim.GetLabel(ObjectMetadata.RetiredLabel) is not null;
            if (isRetired || HasEnoughCopies(view))
            {
                var retired = Claims.BuildRetired(view.Cluster, identity, view.ClusterId, view.Membership.Layout, claim);
                DriftCorrection.Plan(view, retired, claim, isRetired ? Reasons.ClaimChanged : Reasons.ClaimRetired, plan);
            }
        }
    }

    private static void RetireAcceptors(ClusterView view, PlanBuilder plan)
    {
        var membership = view.Membership;
        var report = membership.Report is { IsComplete: true, HasQuorum: true } complete ? complete : null;
        foreach (var claim in membership.Objects.Claims.Where(claim => claim is { HasClusterId: true, IsTerminating: false }))
        {
            var node = view.Nodes.FirstOrDefault(node => node.Identity.Name == claim.Identity.Name);
            if (node is { HasLeft: false } && node.Identity.Claim == claim.Identity.Claim)
            {
                continue;
            }

            var retired = Claims.BuildRetired(view.Cluster, claim.Identity, view.ClusterId, membership.Layout, claim.Claim);
            if (claim.IsRetired)
            {
                DriftCorrection.Plan(view, retired, claim.Claim, Reasons.ClaimChanged, plan);
            }
            else if (report is not null && (report.NeededDiskOf(claim.Identity.Name) is not { } needed || IsOnNewClaim(node, needed)))
            {
                Retire(view, claim.Identity, retired, plan);
            }
        }

        // Surplus lists removed acceptors whose StatefulSet still exists.
        foreach (var workload in membership.Surplus
            .Where(number => report is not null && report.NeededDiskOf(AcceptorNumbers.NameOf(number)) is null)
            .Select(number => membership.Objects.WorkloadOf(number)!))
        {
            // Delete the Secret first: without the StatefulSet, the operator would no longer find it.
            if (view.Observed.Secrets.Own(ClusterSecrets.OfWorkload(workload.Metadata.Name)) is { } tlsSecret)
            {
                plan.Actions.Add(new DeleteObject(tlsSecret.Secret, Reasons.ObjectNotWanted));
            }

            plan.Actions.Add(new RemoveAcceptor(workload));
        }
    }

    // The leader only confirms that the disk's votes are not needed. The disk may still hold the only snapshot of the trimmed log.
    private static void Retire(ClusterView view, PodIdentity identity, V1PersistentVolumeClaim retired, PlanBuilder plan)
    {
        if (!identity.Has(NodeNames.Learner) || HasEnoughCopies(view))
        {
            plan.Actions.Add(new RetireClaim(retired));
            return;
        }

        plan.AddWait(new PlannedWait("learners", Reasons.LearnersStay,
            $"The claim {identity.Claim} is needed until enough remaining nodes have a complete copy of the store.",
            view.LastMoveAt + PlannedWait.ProgressDeadline));
    }

    // Whether the disk that the leader still needs is on the node's new claim, which makes the old claim unnecessary.
    private static bool IsOnNewClaim(NodeView? node, string diskId) =>
        node is { HasLeft: false, HasFormerClaim: false } && node.Report?.Acceptor?.DiskId == diskId;
}
