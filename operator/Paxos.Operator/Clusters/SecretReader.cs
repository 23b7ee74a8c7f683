using System.Net;
using k8s;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;
using Paxos.Operator.Planning.Issuing;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Client;

namespace Paxos.Operator.Clusters;

/// <summary>Reads the Secrets of a cluster, and cert-manager's Certificates, one by one from the server.</summary>
internal sealed class SecretReader(KubernetesClient client, ClusterHistory history)
{
    private const int ConcurrentRequestsMax = 8;

    /// <summary>Reads the Secrets that the operator needs to connect to the nodes. Missing permission is reported as Refusal.</summary>
    public async Task<ObservedSecrets> ReadForProbesAsync(ObjectKey cluster, CancellationToken cancellationToken)
    {
        var empty = ObservedSecrets.None with { Names = new ClusterSecrets(cluster.Name) };
        try
        {
            return await AddAsync(cluster, empty, SecretNeeds.ForProbes(empty.Names), cancellationToken);
        }
        catch (ApiServerException failure) when (failure.Code == HttpStatusCode.Forbidden)
        {
            return empty with { Refusal = failure.Detail };
        }
    }

    /// <summary>Adds the remaining Secrets and Certificates that the planner needs to the observed state.</summary>
    public async Task<ObservedState> CompleteAsync(ObjectKey cluster, ClusterView view, CancellationToken cancellationToken)
    {
        var observed = view.Observed;
        try
        {
            var secrets = await AddAsync(cluster, observed.Secrets, SecretNeeds.ForPlan(view), cancellationToken);
            var requests = await GetAsync<CertManagerCertificate>(cluster, SecretNeeds.Requests(view), cancellationToken);
            history.Secrets[cluster] = secrets;
            return observed with
            {
                Secrets = secrets,
                Objects = [.. observed.Objects, .. requests.Where(request => ClusterKinds.BelongsTo(request, cluster))],
            };
        }
        catch (ApiServerException failure) when (failure.Code == HttpStatusCode.Forbidden)
        {
            return observed with { Secrets = observed.Secrets with { Refusal = failure.Detail } };
        }
    }

    /// <summary>Reads the Secrets of <c>spec.replicaOf</c>. Returns null without permission, which only the kubelet needs.</summary>
    public async Task<ObservedSecrets?> ReadForSourceAsync(ObjectKey cluster, ClusterSpec spec, CancellationToken cancellationToken)
    {
        try
        {
            var names = NodeReplica.SecretsOf(spec).Select(secret => secret.Name);
            return await AddAsync(cluster, ObservedSecrets.None, names, cancellationToken);
        }
        catch (ApiServerException failure) when (failure.Code == HttpStatusCode.Forbidden)
        {
            return null;
        }
    }

    private async Task<ObservedSecrets> AddAsync(
        ObjectKey cluster, ObservedSecrets alreadyRead, IEnumerable<string> names, CancellationToken cancellationToken)
    {
        var all = alreadyRead.ByName.ToDictionary();
        var cached = history.Secrets.GetValueOrDefault(cluster);
        foreach (var secret in await GetAsync<V1Secret>(cluster, names.Except(alreadyRead.ByName.Keys), cancellationToken))
        {
            secret.Metadata.ManagedFields = null;

            // Reuse the cached instance of an unchanged Secret, so that its keys are not parsed again.
            all[secret.Name()] = cached?.Given(secret.Name()) is { } parsed && parsed.Secret.ResourceVersion() == secret.ResourceVersion()
                ? parsed
                : new StoredSecret(secret);
        }

        return alreadyRead with { ByName = all };
    }

    private async Task<List<T>> GetAsync<T>(ObjectKey cluster, IEnumerable<string> names, CancellationToken cancellationToken)
        where T : class, IKubernetesObject<V1ObjectMeta>
    {
        var found = new List<T?>();
        foreach (var batch in names.Chunk(ConcurrentRequestsMax))
        {
            found.AddRange(await Task.WhenAll(batch.Select(name => client.GetAsync<T>(name, cluster.Namespace, cancellationToken))));
        }

        return [.. found.OfType<T>()];
    }
}
