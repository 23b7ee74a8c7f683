using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>
/// Computes the CertificatesValid condition, from the most urgent problem. A workload is a StatefulSet, a pair is a certificate with its
/// key, and <c>Facts</c> is the parsed certificate.
/// </summary>
internal static class CertificateHealth
{
    /// <param name="steps">The steps of renewals that are in progress.</param>
    public static CertificateState Evaluate(ClusterView view, IReadOnlyList<WorkloadSecret> workloads, IEnumerable<CertificateState?> steps)
    {
        var renewals = steps.Append(FindPendingReload(view, workloads)).Append(FindGracePeriod(view, workloads))
            .OfType<CertificateState>().OrderBy(step => !step.WaitsForNodes).ToList();
        if (FindProblems(view, workloads).FirstOrDefault() is { } problem)
        {
            // If a certificate is expiring while a renewal waits for nodes, keep polling them: the renewal may solve the problem.
            return problem with { WaitsForNodes = problem.Reason == Reasons.CertificateEnding && renewals.Any(step => step.WaitsForNodes) };
        }

        if (renewals.Count > 0)
        {
            return renewals[0] with { Message = string.Join(" ", renewals.Select(step => step.Message)) };
        }

        var end = workloads.SelectMany(workload => workload.Desired.Select(workload.Current)).Min(pair => pair!.Facts.Validity.NotAfter);
        var plaintextCount = view.Observed.Reports.Sum(report => report.Tls?.PlainConnections["client"] ?? 0);
        var validText = $"All certificates are valid. The earliest expires at {CertificateTimes.Format(end)}.";
        return view.TlsStage != TlsStage.Enabled || view.TlsNodes().Any(node => PodTls.StageOf(node.Pod) != TlsStage.Enabled)
            ? new(IsValid: true, Reasons.TlsMoving, $"TLS: moving. Nodes still accept plaintext from each other. {validText}")
            : new(IsValid: true, Reasons.CertificatesCurrent, view.Cluster.Spec.Tls.Clients == ClientTls.Optional
                ? $"{validText} Plaintext connections from applications: {plaintextCount}."
                : validText);
    }

    private static IEnumerable<CertificateState> FindProblems(ClusterView view, IReadOnlyList<WorkloadSecret> workloads)
    {
        var pairs = workloads.SelectMany(workload => workload.Desired.Select(desired => (Workload: workload, Desired: desired))).ToList();
        foreach (var fault in pairs.Select(pair => pair.Desired.FindProvided(view.Observed.Secrets, view.Now).Fault).OfType<string>())
        {
            yield return new(IsValid: false, Reasons.SecretUnusable, fault);
        }

        foreach (var node in view.TlsNodes())
        {
            if (node.Report?.Tls?.Certificates.FirstOrDefault(one => one.Refused is not null) is { } rejected)
            {
                yield return new(
                    IsValid: false, Reasons.CertificateRefused,
                        $"{node.Identity.Name} rejected its new {rejected.Pair} certificate files: {rejected.Refused}");
            }
        }

        foreach (var (workload, desired) in pairs)
        {
            if (workload.Current(desired)?.Facts.Validity is not { } validity)
            {
                yield return new(IsValid: false, Reasons.CertificatesPending, $"Secret/{workload.Name} has no {desired.Name}.crt yet.");
                continue;
            }

            // A node that has not loaded its new certificates still reports the old expiry.
            var end = workload.Nodes.Select(node => node.Report?.Tls?.Find(desired.IsForPeers)?.NotAfter).Append(validity.NotAfter).Min();
            if (view.Now >= end - (validity.NotAfter - validity.At(CertificateTimes.Warning)))
            {
                var hint = desired.Source is null ? "" : $" Renew it in Secret/{desired.Source}.";
                yield return new(IsValid: false, Reasons.CertificateEnding,
                    $"The certificate {desired.Name} of {workload.Workload} is valid until {CertificateTimes.Format(end!.Value)}.{hint}");
            }
        }
    }

    private static CertificateState? FindGracePeriod(ClusterView view, IReadOnlyList<WorkloadSecret> workloads) =>
        workloads.SelectMany(workload => workload.Desired.Select(workload.GracePeriodEnd)).Min() is { } end
            ? new(IsValid: true, Reasons.AuthorityChanging,
                $"cert-manager has a new CA: applications must load ca.crt of Secret/{view.Observed.Secrets.Names.Trust} again before "
                    + $"{CertificateTimes.Format(end)}; the annotation {RenewalRequest.Annotation}=drop skips the wait.")
            : null;

    // Count only nodes that report different certificates. A restarting node is not a certificate problem.
    private static CertificateState? FindPendingReload(ClusterView view, IReadOnlyList<WorkloadSecret> workloads)
    {
        var lagging = workloads.Select(workload => workload.LaggingNode)
            .FirstOrDefault(node => node is { IsReady: true, IsResponding: true })
            ?? view.TlsNodes().FirstOrDefault(node => node.Report?.Tls is { } tls
                && !(Trusts(tls.Find(isForPeers: true), ClusterSecrets.NodesTrustKey)
                    && Trusts(tls.Find(isForPeers: false), ClusterSecrets.ClientsTrustKey)));
        return lagging is null ? null : Renewing(
            $"{lagging.Identity.Name} has not loaded its new certificates yet, which takes up to two minutes.");

        bool Trusts(CertificateStatus? pair, string key) =>
            view.Observed.Secrets.Trusted(key).Select(one => one.Fingerprint).ToHashSet().SetEquals(pair?.Trusted ?? []);
    }

    public static CertificateState Renewing(string message) =>
        new(IsValid: true, Reasons.CertificatesRenewing, message) { WaitsForNodes = true };
}
