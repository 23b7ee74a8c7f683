using k8s;
using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Corrects drift in an existing object. If another controller keeps reverting it, retries back off and a warning names that controller.
/// </summary>
internal static class DriftCorrection
{
    /// <summary>Plans the repair if a field differs.</summary>
    /// <param name="plan">Receives the repair, a wait for the cache to catch up, or a warning.</param>
    /// <returns>Whether the object is repaired now.</returns>
    public static bool Plan(
        ClusterView view,
        IKubernetesObject<V1ObjectMeta> desired,
        IKubernetesObject<V1ObjectMeta> current,
        string reason,
        PlanBuilder plan)
    {
        if (FieldDifference.FindFirst(desired, current) is not { } difference)
        {
            return false;
        }

        var subject = Repair.SubjectOf(desired);
        var lastRepair = view.Observed.Repairs.FirstOrDefault(repair =>
            repair.Subject == subject && repair.Content == Repair.ContentOf(desired) && !repair.IsExpired(view.Now));

        // Contested means that the object was reverted after an earlier repair.
        if (lastRepair?.IsContested == true)
        {
            plan.Advice.Add(new PlannedAdvice(Reasons.FieldHeld, Describe(subject, difference)));
        }

        if (lastRepair is null || view.Now >= lastRepair.NextAt)
        {
            plan.Actions.Add(new ApplyObject(desired, IsNew: false, lastRepair?.IsContested == true ? Reasons.FieldHeld : reason));
            return true;
        }

        if (!lastRepair.IsContested)
        {
            // The cache may not have the last repair yet.
            plan.AddWait(new PlannedWait(
                subject, reason, $"The operator has just updated {subject}, and waits for {difference.Path} to show the desired value.",
                lastRepair.AppliedAt + TimeSpan.FromMinutes(5)));
        }

        return false;
    }

    private static string Describe(string subject, FieldDifference difference)
    {
        var (who, remedy) = difference.Others.Count > 0
            ? ($"\"{string.Join("\" and \"", difference.Others)}\" set it", "Configure them to leave that field alone")
            : ("managedFields lists no other manager, so a webhook changes it", "kubectl get mutatingwebhookconfigurations lists them");
        return $"The operator cannot set {difference.Path} of {subject}: the field is reverted each time, and {who}. {remedy}, or set the "
            + "same value in the PaxosCluster. The cluster keeps running, and the operator retries with backoff.";
    }
}
