using System.Text.Json.Nodes;
using k8s.Models;
using Paxos.Administration.Failures;
using Paxos.Api.Text;
using Paxos.Kubernetes;

namespace Paxos.Cli.Kubernetes;

/// <summary>
/// Reads a PaxosCluster. When it is missing, the message says whether the kind, the namespace or only the name is unknown.
/// </summary>
internal static class ClusterFinder
{
    /// <summary>The maximum number of names in a message.</summary>
    private const int NamesMax = 10;

    /// <exception cref="CommandFailure">The cluster does not exist, may not be read, or the server does not respond.</exception>
    public static async Task<JsonObject> FindAsync(ClusterApi api, string name, CancellationToken cancellationToken)
    {
        try
        {
            return await api.GetAsync(ClusterApi.Clusters, api.Target.Namespace, name, cancellationToken);
        }
        catch (ApiServerException failure) when (failure.IsNotFound)
        {
            throw CommandFailure.Rejected(await DescribeMissingAsync(api, name, cancellationToken));
        }
        catch (ApiServerException failure)
        {
            throw api.ToCommandFailure(failure, $"to read the PaxosCluster '{name}' in namespace '{api.Target.Namespace}'");
        }
    }

    private static async Task<string> DescribeMissingAsync(ClusterApi api, string name, CancellationToken cancellationToken)
    {
        var target = api.Target;
        var @namespace = api.Target.Namespace;
        try
        {
            var clusters = await api.ListAsync(ClusterApi.Clusters, @namespace, null, null, cancellationToken);
            var names = clusters.Select(cluster => (string?)cluster["metadata"]?["name"] ?? "").Order(StringComparer.Ordinal).ToList();
            if (names.Count > 0)
            {
                var more = names.Count > NamesMax ? $" and {names.Count - NamesMax} more" : "";
                return $"There is no PaxosCluster '{name}' in namespace '{@namespace}' of {target}.{WordSuggestion.Suggest(name, names)} "
                    + $"Found: {string.Join(", ", names.Take(NamesMax))}{more}.";
            }

            return await HasNamespaceAsync(api, @namespace, cancellationToken)
                ? $"There is no PaxosCluster '{name}' in namespace '{@namespace}' of {target}. The namespace has no PaxosClusters."
                : $"There is no namespace '{@namespace}' on {target}.";
        }
        catch (ApiServerException failure) when (failure.IsNotFound)
        {
            return $"{target} does not know the kind PaxosCluster. Install the operator's chart or its CRDs.";
        }
        catch (ApiServerException)
        {
            return $"There is no PaxosCluster '{name}' in namespace '{@namespace}' of {target}.";
        }
    }

    // Users with access to PaxosClusters often lack permission to read namespaces. In that case, assume that the namespace exists.
    private static async Task<bool> HasNamespaceAsync(ClusterApi api, string @namespace, CancellationToken cancellationToken)
    {
        try
        {
            await api.GetAsync(EntityType.Of<V1Namespace>(), null, @namespace, cancellationToken);
            return true;
        }
        catch (ApiServerException failure)
        {
            return !failure.IsNotFound;
        }
    }
}
