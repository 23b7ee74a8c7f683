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
        var givenServers = new List<StoredPair>();
        foreach (var (workload, wanted) in workloads.SelectMany(workload => workload.Wanted.Select(wanted => (workload, wanted))))
        {
            var present = workload.Present(wanted);
            var given = workload.Given(wanted);
            if (wanted.IsForPeers)
            {
                forPeers.AddRange([.. present?.Issuers ?? [], .. given?.Issuers ?? []]);
                continue;
            }

            givenServers.AddRange(new[] { given, workload.HasGivenServer ? present : null }.OfType<StoredPair>());
            forUsers.AddRange(workload.HasGivenServer ? [] : present?.Issuers ?? []);
        }

        var mayRemove = workloads.All(workload => workload.Straggler is null);
        return
        [
            Bundle(ClusterSecrets.NodesTrustKey, forPeers),
            Bundle(ClusterSecrets.ClientsTrustKey, forUsers),
            Bundle(ClusterSecrets.AuthorityKey, forUsers.Concat(givenServers.SelectMany(pair => pair.Issuers))),
            Bundle(ClusterSecrets.ServersKey, givenServers.Select(pair => pair.Facts)),
        ];

        KnownText Bundle(string key, IEnumerable<CertificateFacts> needed) =>
            new(key, needed.Concat(mayRemove ? [] : secrets.Trusted(key)).ToBundle());
    }
}
