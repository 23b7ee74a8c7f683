using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;
using Paxos.Operator.Planning.Switching;

namespace Paxos.Operator.Planning;

/// <summary>
/// Plans the next steps for a cluster: actions to run, and waits (what the cluster is waiting for, with a deadline). It is a pure function
/// of the desired and observed state (the view), so a restarted operator continues where it stopped.
/// </summary>
public static class Planner
{
    /// <param name="cluster">A valid resource.</param>
    /// <param name="now">When the observed state was read.</param>
    public static Plan Plan(PaxosCluster cluster, ObservedState observed, DateTimeOffset now) =>
        Plan(new ClusterView(cluster, observed, now));

    // Kubernetes deletes what a deleted resource owns. Retained claims have no owner.
    public static Plan Plan(ClusterView view) =>
        view.Cluster.Metadata.DeletionTimestamp is null ? SwitchoverRule.AddTo(PlanOwnObjects(view), view) : new Plan([], []);

    private static Plan PlanOwnObjects(ClusterView view)
    {
        // Change nothing if the existing PVCs and nodes are not safe to manage.
        if (Adoption.Check(view) is { } obstacle)
        {
            return new Plan([], [obstacle]);
        }

        // A recovery replaces the cluster, so no other rule may repair the former one.
        if (RecoveryRule.Replace(view) is { } replacement)
        {
            return view.Cluster.Spec.Paused ? new Plan([], replacement.Waits) { Withheld = replacement.Actions } : replacement;
        }

        // Repairs come before changes. Each rule sees the view and what earlier ones added; one that has to wait does not stop the others.
        var plan = new PlanBuilder();
        StartWaitRule.Report(view, plan);
        ClaimRule.Apply(view, plan);
        CertificateRule.Apply(view, plan);
        AccessRule.HoldWorkloads(view, plan);
        RecoveryRule.Apply(view, plan);
        JoinerHostRule.HoldWorkloads(view, plan);
        ObjectRule.Apply(view, plan);
        FoundingPodRule.Apply(view, plan);
        ExposureRule.Apply(view, plan);
        LeftoverRule.Apply(view, plan);
        LostDiskRule.Apply(view, plan);
        LostHostRule.Apply(view, plan);
        AcceptorChangeRule.Apply(view, plan);
        RetirementRule.Apply(view, plan);
        StoppedPodRule.Apply(view, plan);
        StartWaitRule.Apply(view, plan);
        StuckPodRule.Apply(view, plan);
        RollingUpdateRule.Apply(view, plan);
        NodeWaitRule.Apply(view, plan);
        StorageClassRule.Apply(view, plan);
        AccessRule.Apply(view, plan);
        QuotaRule.Apply(view, plan);
        Inheritance.Apply(view, plan);
        PrimaryAddress.Apply(view, plan);
        PartnerRule.Apply(view, plan);
        CredentialRule.Apply(view, plan);
        CertificateRule.AddMigrationWait(view, plan);
        CapacityRule.Apply(view, plan);
        ServiceRule.Apply(view, plan);
        StuckStepRule.Apply(view, plan);

        // A paused cluster only reports its actions as withheld, except repairs of fields that another controller keeps reverting.
        return view.Cluster.Spec.Paused
            ? new Plan([], plan.Waits)
            {
                Withheld = [.. plan.Actions.Where(action => !Actions.Plan.IsContestedRepair(action))],
                Advice = plan.Advice,
                Certificates = plan.Certificates,
            }
            : new Plan(plan.Actions, plan.Waits) { Advice = plan.Advice, Certificates = plan.Certificates };
    }
}

/// <summary>The operator's options for this Kubernetes installation. They are the defaults of fields that a resource leaves out.</summary>
public sealed record PlatformDefaults
{
    public PodUser PodUser { get; init; } = PodUser.Image;

    public PaxosCluster ApplyTo(PaxosCluster cluster) =>
        cluster with { Spec = cluster.Spec with { PodUser = cluster.Spec.PodUser ?? PodUser } };
}
