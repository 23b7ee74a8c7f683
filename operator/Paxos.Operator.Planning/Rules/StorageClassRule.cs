using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Reports the move to another storage class, and prepares the claim of the next learner. <see cref="AcceptorMembership"/> and
/// <see cref="LearnerScaling"/> decide which node moves.
/// </summary>
internal static class StorageClassRule
{
    private const string Subject = "storage";

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (view.Learners.Next is { } next && view.Nodes.All(node => node.Identity.Name != next.Name))
        {
            PrepareClaim(view, next, plan);
        }

        if (view.Nodes.Where(node => node.IsMember && MustMove(view, node)).Select(node => node.Identity).ToList() is not [_, ..] due)
        {
            return;
        }

        var roles = due.GroupBy(node => node.Role).Select(nodes =>
            $"spec.{nodes.Key}s.storage.storageClassName is '{Claims.StorageOf(view.Cluster, nodes.First()).StorageClassName}'. "
            + $"Still to move, one at a time while the others are ready: {string.Join(", ", nodes.Select(node => node.Name))}.");
        var deadline = view.LastDisruptedAt + PlannedWait.ProgressDeadline;
        plan.AddWait(new PlannedWait(Subject, Reasons.StorageMoving, string.Join(' ', roles), deadline));
    }

    public static bool MustMove(ClusterView view, NodeView node) =>
        node.Claim?.Status?.Phase == "Bound" && Claims.HasOtherClass(node.Claim, Claims.StorageOf(view.Cluster, node.Identity));

    private static void PrepareClaim(ClusterView view, PodIdentity next, PlanBuilder plan)
    {
        if (view.Observed.Find<V1PersistentVolumeClaim>(next.Claim!) is not { } existing)
        {
            var claim = ObjectJson.WithHash(Claims.Build(view.Cluster, next, view.ClusterId, view.Membership.Layout));
            plan.Actions.Add(new ApplyObject(VolumeExpansion.FitNew(view, next, claim), IsNew: true, Reasons.ClaimMissing));
        }
        else if (existing.GetLabel(ObjectMetadata.RetiredLabel) is not null && StoreCopies.CountWithout(view, node: null) > 0)
        {
            plan.AddWait(new PlannedWait(Subject, Reasons.StorageMoving,
                $"The next learner needs the name of the retired claim {next.Claim}, whose class is '{existing.Spec.StorageClassName}'. "
                + $"Run kubectl delete pvc {next.Claim} -n {existing.Namespace()}.",
                view.Now));
        }
    }
}
