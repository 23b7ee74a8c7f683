using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Switching;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Creates missing Kubernetes objects and corrects drift in existing ones. <see cref="ClaimRule"/> handles PVCs.</summary>
internal static class ObjectRule
{
    /// <summary>How long Kubernetes may need to delete an object that the cluster needs.</summary>
    private static readonly TimeSpan DeletionTimeout = TimeSpan.FromMinutes(5);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        foreach (var desired in view.Desired.Where(target => target is not V1PersistentVolumeClaim))
        {
            // A held StatefulSet must not make a pod yet, for example because it waits for its TLS Secrets.
            if (desired is V1StatefulSet && plan.HeldWorkloads.Contains(desired.Metadata.Name))
            {
                continue;
            }

            var current = view.Observed.Objects.FirstOrDefault(candidate =>
                candidate.GetType() == desired.GetType() && candidate.Metadata.Name == desired.Metadata.Name);
            if (desired is V1StatefulSet workload)
            {
                Workloads.FitClaimTemplate(view.Cluster, workload, (V1StatefulSet?)current);
            }

            if (current is null)
            {
                if (desired is V1Service service)
                {
                    PrimaryAddress.FitNewService(view, service);
                }

                plan.Actions.Add(new ApplyObject(desired, IsNew: true, Reasons.ObjectMissing));
            }
            else if (NodeView.ToUtc(current.Metadata.DeletionTimestamp) is { } deletedAt)
            {
                var name = Repair.SubjectOf(desired);
                plan.AddWait(new PlannedWait(
                    name, Reasons.ObjectTerminating, $"{name} is being deleted and will be created again.", deletedAt + DeletionTimeout));
            }
            else if (!PrimaryAddress.PointsElsewhere(view.Cluster, current))
            {
                DriftCorrection.Plan(view, desired, current, Reasons.ObjectChanged, plan);
            }
        }
    }
}
