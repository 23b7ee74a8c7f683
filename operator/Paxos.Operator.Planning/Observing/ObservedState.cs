using k8s;
using k8s.Models;
using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Observing;

/// <summary>The actual state of a cluster.</summary>
public sealed record ObservedState
{
    /// <summary>
    /// The objects in the cluster's namespace with its label, of every kind that <see cref="Objects.DesiredObjects"/> creates.
    /// </summary>
    public required IReadOnlyList<IKubernetesObject<V1ObjectMeta>> Objects { get; init; }

    /// <summary>The pods with its label.</summary>
    public required IReadOnlyList<V1Pod> Pods { get; init; }

    /// <summary>The status of the nodes that respond. They are joined to pods by the node's name.</summary>
    public required IReadOnlyList<NodeReport> Reports { get; init; }

    /// <summary>The leader's report on acceptor membership; null if no leader responds, or it predates membership changes.</summary>
    public AcceptorsReport? Acceptors { get; init; }

    public ObservedSecrets Secrets { get; init; } = ObservedSecrets.None;

    /// <summary>The Secrets that <c>spec.replicaOf</c> names; null if the operator may not read them.</summary>
    public ObservedSecrets? SourceSecrets { get; init; }

    /// <summary>The users and roles, read from the client node <see cref="ClusterView.AccessNode"/>; null if not queried.</summary>
    public AccessReport? Access { get; init; }

    /// <summary>The key-prefix quotas, read from the client node <see cref="ClusterView.QuotaNode"/>; null if not queried.</summary>
    public QuotaReport? Quotas { get; init; }

    /// <summary>All pods except the terminating pods of former acceptors, which remain on a lost host until that host is removed.</summary>
    public IEnumerable<V1Pod> ActivePods => Pods.Where(pod => pod.Metadata.DeletionTimestamp is null
        || Objects.OfType<V1StatefulSet>().Any(workload => pod.Name().StartsWith($"{workload.Name()}-", StringComparison.Ordinal)));

    /// <summary>The operator's recent drift corrections.</summary>
    public IReadOnlyList<Repair> Repairs { get; init; } = [];

    /// <summary>The outcome of reading the archive's CA and passwords, or of saving them; null if no learner was asked.</summary>
    public CredentialsReport? Credentials { get; init; }

    /// <summary>Where the operator's pods are; null for the cluster's own namespace.</summary>
    public string? OperatorNamespace { get; init; }

    /// <summary>The Services of the clusters in <c>spec.inheritFrom</c>.</summary>
    public IReadOnlyList<V1Service> PredecessorServices { get; init; } = [];

    /// <summary>The other clusters with which this one shares an address by <c>spec.inheritFrom</c>, in either direction.</summary>
    public IReadOnlyList<LinkedCluster> Linked { get; init; } = [];

    public PartnerEvidence Partner { get; init; }

    /// <summary>Read only while a switchover is asked for and has not ended.</summary>
    public SwitchoverEvidence Switchover { get; init; } = new(Replica: null);

    /// <summary>Whether quotas need reconciling: the spec lists some, or the store still has some from an earlier spec.</summary>
    public bool HasQuotasToKeep(PaxosCluster cluster) =>
        cluster.Spec.Quotas.Count > 0 || Reports.Any(report => report.Learner?.Quotas.Managed > 0);

    /// <inheritdoc cref="AwaitedData"/>
    internal Fact AwaitsData => AwaitedData.Of(Reports);

    /// <summary>Returns the status of a node; null if it does not respond.</summary>
    public NodeReport? ReportOf(string node) => Reports.FirstOrDefault(report => report.Name == node);

    /// <summary>
    /// Returns the active pods that run a role. A pod that combines roles is labelled only with its primary role.
    /// </summary>
    public IEnumerable<V1Pod> PodsOf(PaxosCluster cluster, string role) =>
        ActivePods.Where(pod => pod.GetLabel(ClusterLabels.Role) == NodeNames.PodRoleOf(cluster.Spec, role));

    public V1Pod? FindPod(string name) => Pods.FirstOrDefault(pod => pod.Metadata.Name == name);

    /// <summary>Returns the object of this kind and name; null if there is none.</summary>
    public T? Find<T>(string name)
        where T : class, IKubernetesObject<V1ObjectMeta> =>
        Objects.OfType<T>().FirstOrDefault(candidate => candidate.Metadata.Name == name);
}
