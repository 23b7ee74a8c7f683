using k8s;
using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Switching;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Client;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Clusters;

/// <summary>Collects the actual state of a cluster: its objects and pods, and the status that each node reports.</summary>
internal sealed class ClusterObserver(
    KubernetesClient client,
    INodeProbe probe,
    SecretReader secrets,
    AccessAdmin access,
    CredentialsAdmin credentials,
    SwitchoverAdmin switchovers,
    PartnerAdmin partners,
    ClusterHistory history,
    OperatorSettings settings,
    TimeProvider time,
    EntityStore<ClusterResource> resources,
    EntityStore<V1Pod> pods,
    EntityStore<V1StatefulSet> workloads,
    EntityStore<V1PersistentVolumeClaim> claims,
    EntityStore<V1Service> services,
    EntityStore<V1ServiceAccount> accounts,
    EntityStore<V1PodDisruptionBudget> budgets,
    EntityStore<V1NetworkPolicy> policies)
{
    /// <summary>Takes objects and pods from the caches, and requests the nodes' status.</summary>
    public async Task<ObservedState> FromCacheAsync(ObjectKey cluster, PaxosCluster resource, CancellationToken cancellationToken)
    {
        IEnumerable<IKubernetesObject<V1ObjectMeta>> objects =
            [.. workloads.All, .. claims.All, .. services.All, .. accounts.All, .. budgets.All, .. policies.All];
        var observed = await ObserveAsync(
            cluster,
            resource,
            [.. objects.Where(candidate => ClusterKinds.BelongsTo(candidate, cluster))],
            [.. pods.All.Where(pod => ClusterKinds.BelongsTo(pod, cluster))],
            withUsers: true,
            cancellationToken);
        resource = RecordedDefaults.Apply(resource, observed);
        observed = observed with
        {
            Credentials = PromotedCondition.IsOpen(resource) && !observed.Secrets.AreProvisional(resource)
                ? null // Writes pause during a switchover, so it does not wait for a bucket.
                : await credentials.ExchangeAsync(cluster, resource, observed, cancellationToken),
            SourceSecrets = await secrets.ReadForSourceAsync(cluster, resource.Spec, cancellationToken),
            Partner = await partners.ReadAsync(resource, observed, cancellationToken),
            PredecessorServices = [.. resource.Spec.InheritFrom.SelectMany(name =>
                services.All.Where(service => ClusterKinds.BelongsTo(service, new(cluster.Namespace, name))))],
        };

        // Read key-prefix quotas only if the spec or the store has managed ones, because building a ClusterView is expensive.
        observed = !observed.HasQuotasToKeep(resource) ? observed : observed with
        {
            Quotas = await QuotaAdmin.ReadAsync(new ClusterView(resource, observed, time.GetUtcNow()), observed.Secrets, cancellationToken),
        };
        return !PromotedCondition.IsOpen(resource) ? observed : observed with
        {
            Switchover = await switchovers.ReadAsync(cluster, new ClusterView(resource, observed, time.GetUtcNow()), cancellationToken),
        };
    }

    /// <summary>Reads everything but users and quotas again, before an action that cannot be undone.</summary>
    /// <exception cref="ApiServerException">The server does not respond.</exception>
    public async Task<ObservedState> FromServerAsync(ObjectKey cluster, PaxosCluster resource, CancellationToken cancellationToken)
    {
        var selector = $"{ClusterKinds.Selector}={cluster.Name}";
        async Task<IEnumerable<IKubernetesObject<V1ObjectMeta>>> ListAsync<TEntity>()
            where TEntity : class, IKubernetesObject<V1ObjectMeta> =>
            (await client.ListAsync<TEntity>(cluster.Namespace, selector, transform: null, cancellationToken)).Items;

        var objects = await Task.WhenAll(
            ListAsync<V1StatefulSet>(),
            ListAsync<V1PersistentVolumeClaim>(),
            ListAsync<V1Service>(),
            ListAsync<V1ServiceAccount>(),
            ListAsync<V1PodDisruptionBudget>(),
            ListAsync<V1NetworkPolicy>());
        var clusterPods = await client.ListAsync<V1Pod>(cluster.Namespace, selector, transform: null, cancellationToken);
        return await ObserveAsync(
            cluster, resource, [.. objects.SelectMany(list => list)], clusterPods.Items, withUsers: false, cancellationToken);
    }

    private async Task<ObservedState> ObserveAsync(
        ObjectKey cluster,
        PaxosCluster resource,
        IReadOnlyList<IKubernetesObject<V1ObjectMeta>> objects,
        IReadOnlyList<V1Pod> clusterPods,
        bool withUsers,
        CancellationToken cancellationToken)
    {
        var neighbours = resources.All.Where(it => it.Namespace() == cluster.Namespace && it.Metadata.DeletionTimestamp is null);
        var observed = new ObservedState
        {
            Objects = objects,
            Pods = clusterPods,
            Reports = [],
            OperatorNamespace = settings.Namespace,
            Repairs = history.RepairsOf(cluster),
            Linked = LinkedCluster.FindAll(resource, neighbours.Select(it => it.Read().Cluster)),
        };
        if (RecordedDefaults.NeedsSecrets(resource, observed)
            && await secrets.ReadForProbesAsync(cluster, cancellationToken) is { Refusal: null } retained)
        {
            observed = observed with { Secrets = retained };
        }

        if (!TlsMove.HasTls(RecordedDefaults.Apply(resource, observed), observed))
        {
            return await QueryNodesAsync(observed with { Secrets = ObservedSecrets.None }, cancellationToken);
        }

        // First read the Secrets needed to connect to the nodes. The nodes' state then determines which others the planner needs.
        observed = observed with { Secrets = await secrets.ReadForProbesAsync(cluster, cancellationToken) };
        var view = new ClusterView(resource, await QueryNodesAsync(observed, cancellationToken), time.GetUtcNow());
        observed = await secrets.CompleteAsync(cluster, view, cancellationToken);
        return withUsers ? observed with { Access = await access.ReadAsync(cluster, view, observed.Secrets, cancellationToken) } : observed;
    }

    private async Task<ObservedState> QueryNodesAsync(ObservedState observed, CancellationToken cancellationToken)
    {
        var reports = await probe.ReadStatusAsync([.. observed.ActivePods], observed.Secrets, cancellationToken);
        var leader = NodeReports.FindLeader(reports) is { } leading
            ? observed.Pods.FirstOrDefault(pod => !string.IsNullOrEmpty(pod.Status?.PodIP) && NodeConnection.NodeOf(pod) == leading.Name)
            : null;
        return observed with
        {
            Reports = reports,
            Acceptors = leader is null ? null : await probe.ReadAcceptorsAsync(leader, observed.Secrets, cancellationToken),
        };
    }
}
