using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Creates missing objects and repairs changed ones. Claims have their own rule.</summary>
internal static class ObjectRule
{
    /// <summary>How long Kubernetes may need to delete an object that the cluster needs.</summary>
    private static readonly TimeSpan DeletionMax = TimeSpan.FromMinutes(5);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        foreach (var desired in view.Desired.Where(target => target is not V1PersistentVolumeClaim))
        {
            if (desired is V1StatefulSet && plan.HeldWorkloads.Contains(desired.Metadata.Name))
            {
                continue;
            }

            var present = view.Observed.Objects.FirstOrDefault(candidate =>
                candidate.GetType() == desired.GetType() && candidate.Metadata.Name == desired.Metadata.Name);
            if (desired is V1StatefulSet workload)
            {
                Workloads.FitClaimTemplate(view.Cluster, workload, (V1StatefulSet?)present);
            }

            if (present is null)
            {
                plan.Actions.Add(new ApplyObject(desired, IsNew: true, Reasons.ObjectMissing));
            }
            else if (NodeView.ToUtc(present.Metadata.DeletionTimestamp) is { } deleted)
            {
                var name = Repair.SubjectOf(desired);
                plan.AddWait(new PlannedWait(
                    name, Reasons.ObjectTerminating, $"{name} is being deleted and will be created again.", deleted + DeletionMax));
            }
            else
            {
                DriftCorrection.Plan(view, desired, present, Reasons.ObjectChanged, plan);
            }
        }
    }
}
