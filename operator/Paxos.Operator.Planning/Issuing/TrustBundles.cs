using Paxos.Operator.Api;
using Paxos.Operator.Api.Certificates;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>
/// Builds the trust bundles: the CAs of all current and planned node certificates. A CA is added immediately, but removed only when every
/// node has loaded its current certificates, because a lagging node may still need it.
/// </summary>
internal static class TrustBundles
{
    public static IReadOnlyList<KnownText> Build(
        ObservedSecrets secrets, Authority nodes, Authority clients, IReadOnlyList<WorkloadSecret> workloads)
    {
        List<CertificateFacts> forPeers = [.. nodes.Certificates], forUsers = [.. clients.Certificates];
        var providedServers = new List<StoredPair>();
        foreach (var (workload, desired) in workloads.SelectMany(workload => workload.Desired.Select(desired => (workload, desired))))
        {
            var current = workload.Current(desired);
            var provided = workload.Provided(desired);
            if (desired.IsForPeers)
            {
                forPeers.AddRange([.. current?.Issuers ?? [], .. provided?.Issuers ?? []]);
                continue;
            }

            providedServers.AddRange(new[] { provided, workload.HasProvidedServer ? current : null }.OfType<StoredPair>());
            forUsers.AddRange(workload.HasProvidedServer ? [] : current?.Issuers ?? []);
        }

        var mayRemove = workloads.All(workload => workload.LaggingNode is null);
        return
        [
            Bundle(ClusterSecrets.NodesTrustKey, forPeers),
            Bundle(ClusterSecrets.ClientsTrustKey, forUsers),
            Bundle(ClusterSecrets.AuthorityKey, forUsers.Concat(providedServers.SelectMany(pair => pair.Issuers))),
            Bundle(ClusterSecrets.ServersKey, providedServers.Select(pair => pair.Facts)),
        ];

        KnownText Bundle(string key, IEnumerable<CertificateFacts> needed) =>
            new(key, needed.Concat(mayRemove ? [] : secrets.Trusted(key)).ToBundle());
    }
}
