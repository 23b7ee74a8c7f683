using Paxos.Deployment;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Issuing;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Reconciles the Secrets of a cluster with TLS. A new CA is trusted before it signs, StatefulSets get new certificates one at a time, and
/// the old CA is removed last. Each step waits for the nodes to confirm it, so a bad certificate reaches only one StatefulSet.
/// </summary>
internal static class CertificateRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (!TlsMove.HasTls(view.Cluster, view.Observed))
        {
            return;
        }

        var secrets = view.Observed.Secrets;
        var writes = new SecretWrites(view, plan);
        var workloads = WorkloadSecret.AllOf(view);
        var nodeCa = new Authority(view, isForNodes: true);
        var clientCa = new Authority(view, isForNodes: false);
        List<CertificateState?> steps = [nodeCa.Plan(writes), clientCa.Plan(writes)];
        writes.EnsurePassword(secrets.Names.Web, ClusterSecrets.WebUser);
        if ((nodeCa.Current ?? nodeCa.Next) is not null && (clientCa.Current ?? clientCa.Next) is not null)
        {
            writes.Ensure(secrets.Names.Trust, Reasons.TrustChanged, TrustBundles.Build(view, nodeCa, clientCa, workloads));
        }

        // A lagging node has not confirmed that it loaded the current certificates of its StatefulSet (workload).
        var renewing = workloads.Where(workload => workload.LaggingNode is not null).ToHashSet();
        foreach (var workload in workloads)
        {
            if (workload.Plan(writes, nodeCa, clientCa, mayRenew: renewing.All(other => other == workload)))
            {
                renewing.Add(workload);
            }
        }

        new UserSecrets(view, clientCa, plan).Plan();
        if (plan.Actions.OfType<WriteSecret>().FirstOrDefault() is { } write)
        {
            steps.Add(CertificateHealth.Renewing($"{write.Subject} is written."));
        }
        else if (WasRenewing(view) && renewing.FirstOrDefault()?.LaggingNode is { } node && !(node.IsReady && node.IsResponding))
        {
            steps.Add(CertificateHealth.Renewing($"Certificate renewal continues when {node.Identity.Name} is ready and responds."));
        }

        plan.Certificates = CertificateHealth.Evaluate(view, workloads, steps);
        PlanCertManagerRequests(view, workloads, plan);
        HoldWorkloads(view, workloads, plan);
        AdviseOnClientCas(view, plan);
        AdviseOnRenewalRequest(new RenewalRequest(view.Cluster), plan);
    }

    /// <summary>Adds what the migration between plaintext and TLS waits for, after the waits that may explain it.</summary>
    public static void AddMigrationWait(ClusterView view, PlanBuilder plan)
    {
        if (view.TlsStage == TlsStage.Moving && !view.Nodes.Any(node => node.IsOutdated))
        {
            // The first rolling update may have taken longer than the deadline.
            var since = view.Nodes.Max(node => node.CreatedAt) ?? view.UnreadySince;
            var obstacle = TlsMove.ObstacleOf(view.Cluster, view.Observed) ?? "a pod with the previous TLS settings has not stopped";
            plan.AddWait(new PlannedWait(
                "tls", Reasons.TlsMoving,
                    $"Nodes still accept both TLS and plaintext, because {obstacle}.", since + PlannedWait.ProgressDeadline));
        }
    }

    // Without this check, a node restart during a renewal would make the renewal appear finished.
    private static bool WasRenewing(ClusterView view) =>
        view.Cluster.Status.Conditions.Any(condition => condition.Reason is Reasons.CertificatesRenewing or Reasons.AuthorityChanging);

    private static void PlanCertManagerRequests(ClusterView view, IReadOnlyList<WorkloadSecret> workloads, PlanBuilder plan)
    {
        foreach (var pair in SecretNeeds.Requested(workloads))
        {
            var desired = CertManagerCertificate.Build(view.Cluster, pair.Source!, pair.Profile);
            if (view.Observed.Find<CertManagerCertificate>(pair.Source!) is { } current)
            {
                DriftCorrection.Plan(view, desired, current, Reasons.ObjectChanged, plan);
            }
            else
            {
                plan.Actions.Add(new ApplyObject(desired, IsNew: true, Reasons.ObjectMissing));
            }
        }
    }

    // Blocks changes to a StatefulSet and its pods until its Secrets exist, because a new pod could not start without them.
    private static void HoldWorkloads(ClusterView view, IReadOnlyList<WorkloadSecret> workloads, PlanBuilder plan)
    {
        var secrets = view.Observed.Secrets;
        var missingSecret = new[] { secrets.Names.Trust, secrets.Names.Web }.FirstOrDefault(name => secrets.Own(name) is null);
        foreach (var workload in workloads.Where(one => view.TlsStage != TlsStage.None && (missingSecret is not null || !one.IsComplete)))
        {
            var fault = workload.Desired.Select(pair => pair.FindProvided(secrets, view.Now).Fault).OfType<string>().FirstOrDefault();
            plan.HeldWorkloads.Add(workload.Workload);
            plan.AddWait(new PlannedWait(
                "certificates",
                fault is null ? Reasons.CertificatesPending : Reasons.SecretUnusable,
                fault ?? $"{workload.Workload} waits for Secret/{missingSecret ?? workload.Name}.",
                view.UnreadySince + PlannedWait.ProgressDeadline));
        }
    }

    private static void AdviseOnClientCas(ClusterView view, PlanBuilder plan)
    {
        if (TrustBundles.FindGivenClientCas(view) is null)
        {
            plan.Advice.Add(new(Reasons.InheritanceIncomplete,
                $"spec.tls.clientCaSecret needs PEM certificates in ca.crt of Secret/{view.Cluster.Spec.Tls.ClientCaSecret}. Add them, or "
                    + "remove the field: until then, no client CA loses its trust."));
        }
    }

    private static void AdviseOnRenewalRequest(RenewalRequest request, PlanBuilder plan)
    {
        if (request.UnknownWord is { } word)
        {
            plan.Advice.Add(new PlannedAdvice(Reasons.SpecAdvice,
                $"The annotation {RenewalRequest.Annotation} is ignored: it must be a comma-separated list of the words "
                + "'nodes', 'clients' and 'drop', optionally with a "
                    + $"date. It has '{word[..Math.Min(word.Length, TextPatterns.LabelLengthMax)]}'."));
        }
        else if (request.SkipsGracePeriod && plan.Certificates?.Reason == Reasons.CertificatesCurrent)
        {
            plan.Advice.Add(new PlannedAdvice(Reasons.SpecAdvice,
                $"Remove the annotation {RenewalRequest.Annotation}: while it has 'drop', the next CA rotation also gives applications "
                    + "no time to load the new CA."));
        }
    }
}
