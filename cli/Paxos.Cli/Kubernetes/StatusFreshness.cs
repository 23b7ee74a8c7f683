using System.Text.Json.Nodes;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;
using Paxos.Operator.Planning;

namespace Paxos.Cli.Kubernetes;

/// <summary>
/// Finds out whether a status is still being updated. Its age says nothing, because an idle cluster is never written to, and the operator's
/// Deployment looks ready for most of a minute after its host has died.
/// </summary>
internal static class StatusFreshness
{
    private const int LeaseReadsMax = 5;

    private static readonly EntityType Leases = new("coordination.k8s.io", "v1", "Lease", "leases");
    private static readonly EntityType Pods = new("", "v1", "Pod", "pods");

    /// <summary>An operator renews its lease every two seconds, so all reads together span two renewals.</summary>
    private static readonly TimeSpan LeaseReadInterval = TimeSpan.FromSeconds(1);

    /// <summary>A working operator reports the change of a pod much sooner.</summary>
    private static readonly TimeSpan ReportDelayMax = TimeSpan.FromSeconds(30);

    /// <summary>Whether the operator that manages a cluster renews its lease; null if it has none, or it may not be read.</summary>
    public static async Task<bool?> IsLeaseRenewedAsync(
        ClusterApi api, PaxosCluster cluster, TimeProvider time, CancellationToken cancellationToken)
    {
        if (ManagingOperator.FromStatus(cluster.Status.KeptBy)?.Split('/') is not [var @namespace, var name])
        {
            return null;
        }

        try
        {
            var first = (await api.GetAsync(Leases, @namespace, name, cancellationToken))["spec"];
            var isRenewed = HasHolder(first) && IsRecent(first!, time.GetUtcNow());

            // This machine's clock may be wrong, or a standby may be taking over. A change of the lease needs no clock.
            for (var reads = 1; !isRenewed && reads < LeaseReadsMax; reads++)
            {
                await Task.Delay(LeaseReadInterval, cancellationToken);
                var next = (await api.GetAsync(Leases, @namespace, name, cancellationToken))["spec"];
                isRenewed = HasHolder(next) && !JsonNode.DeepEquals(first, next);
            }

            return isRenewed;
        }
        catch (ApiServerException)
        {
            return null;
        }
    }

    /// <summary>
    /// Returns a pod that the status calls ready long after it has failed; otherwise null. This needs no rights outside the namespace, and
    /// also exposes an operator that runs but cannot write.
    /// </summary>
    public static async Task<string?> FindUnreportedPodAsync(
        ClusterApi api, PaxosCluster cluster, TimeProvider time, CancellationToken cancellationToken)
    {
        try
        {
            var selector = $"{ClusterLabels.Cluster}={cluster.Metadata.Name}";
            var pods = await api.ListAsync(Pods, api.Target.Namespace, selector, null, cancellationToken);
            return pods.Where(pod => time.GetUtcNow() - UnreadySince(pod) > ReportDelayMax)
                .Select(pod => (string?)pod["metadata"]?["name"])
                .FirstOrDefault(name => cluster.Status.Members.Any(member => member.Pod == name && member is { Ready: true }));
        }
        catch (ApiServerException)
        {
            return null;
        }
    }

    private static bool HasHolder(JsonNode? lease) => !string.IsNullOrEmpty((string?)lease?["holderIdentity"]);

    private static bool IsRecent(JsonNode lease, DateTimeOffset now) =>
        (now - (DateTimeOffset?)lease["renewTime"])?.Duration().TotalSeconds <= (int?)lease["leaseDurationSeconds"];

    // A pod that waits for a host has no such condition yet.
    private static DateTimeOffset? UnreadySince(JsonObject pod) =>
        (pod["status"]?["conditions"] as JsonArray ?? []).FirstOrDefault(condition => (string?)condition?["type"] == "Ready") switch
        {
            null => (DateTimeOffset?)pod["metadata"]?["creationTimestamp"],
            var ready => (string?)ready["status"] == "True" ? null : (DateTimeOffset?)ready["lastTransitionTime"],
        };
}
