using Paxos.Deployment;
using Paxos.Deployment.Certificates;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>
/// Builds the trust bundles: the CAs of all current and planned node certificates. A CA is added immediately, but removed only when every
/// node has loaded its current certificates, because a lagging node may still need it.
/// </summary>
internal static class TrustBundles
{
    /// <summary>
    /// Returns the four entries of the trust Secret that every node mounts: the CAs of peer certificates, the CAs of users' client
    /// certificates, the CAs by which applications verify the server, and the external server certificates that the operator pins.
    /// </summary>
    public static IReadOnlyList<KnownText> Build(
        ClusterView view, Authority nodes, Authority clients, IReadOnlyList<WorkloadSecret> workloads)
    {
        var secrets = view.Observed.Secrets;
        List<CertificateFacts> peerCas = [.. nodes.Certificates], clientCas = [.. clients.Certificates];
        var providedServers = new List<StoredPair>();
        foreach (var (workload, desired) in workloads.SelectMany(workload => workload.Desired.Select(desired => (workload, desired))))
        {
            // Current is the certificate in the StatefulSet's Secret now. Provided is the one that the user or cert-manager supplies.
            var current = workload.Current(desired);
            var provided = workload.Provided(desired);
            if (desired.IsForPeers)
            {
                peerCas.AddRange([.. current?.Issuers ?? [], .. provided?.Issuers ?? []]);
                continue;
            }

            // The CA of an externally provided server certificate must not be trusted to authenticate users.
            providedServers.AddRange(new[] { provided, workload.HasProvidedServer ? current : null }.OfType<StoredPair>());
            clientCas.AddRange(workload.HasProvidedServer ? [] : current?.Issuers ?? []);
        }

        // While that Secret is missing, its applications stay trusted.
        var givenCas = FindGivenClientCas(view) ?? secrets.Trusted(ClusterSecrets.ClientsTrustKey);
        var mayRemove = workloads.All(workload => workload.LaggingNode is null);
        return
        [
            Bundle(ClusterSecrets.NodesTrustKey, peerCas),
            Bundle(ClusterSecrets.ClientsTrustKey, [.. clientCas, .. givenCas]),
            Bundle(ClusterSecrets.AuthorityKey, clientCas.Concat(providedServers.SelectMany(pair => pair.Issuers))),
            Bundle(ClusterSecrets.ServersKey, providedServers.Select(pair => pair.Facts)),
        ];

        KnownText Bundle(string key, IEnumerable<CertificateFacts> needed) =>
            new(key, needed.Concat(mayRemove ? [] : secrets.Trusted(key)).ToBundle());
    }

    /// <summary>Returns the CAs of <c>spec.tls.clientCaSecret</c>; null if it is set and has none.</summary>
    public static IReadOnlyList<CertificateFacts>? FindGivenClientCas(ClusterView view) => view.Cluster.Spec.Tls.ClientCaSecret switch
    {
        null => [],
        var name => view.Observed.Secrets.Given(name)?.Bundle(ClusterSecrets.AuthorityKey) is [_, ..] found ? found : null,
    };
}
