using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds the metadata of the operator's objects.</summary>
public static class ObjectMetadata
{
    /// <summary>The field manager of the operator's writes.</summary>
    public const string FieldManager = "paxos-operator";

    /// <summary>The label with the cluster's id on the acceptors' claims (PVCs).</summary>
    public const string ClusterIdLabel = $"{ClusterLabels.Prefix}cluster-id";

    /// <summary>The annotation with the number of acceptors that formed the cluster, on their claims.</summary>
    public const string AcceptorsAnnotation = $"{ClusterLabels.Prefix}acceptors";

    /// <summary>The annotation of acceptors' claims with the newest epoch (membership version) in effect; absent in epoch 0.</summary>
    public const string EpochAnnotation = $"{ClusterLabels.Prefix}epoch";

    /// <summary>The annotation with the acceptors of that epoch. A recreated resource uses it to start the right acceptors.</summary>
    public const string MembersAnnotation = $"{ClusterLabels.Prefix}members";

    /// <summary>The annotation of a claim with the id of the lost disk that it was made for.</summary>
    public const string ReplacesAnnotation = $"{ClusterLabels.Prefix}replaces";

    /// <summary>The annotation that a user sets to <c>true</c> on a claim to move its acceptor to another host.</summary>
    public const string MoveAnnotation = $"{ClusterLabels.Prefix}move";

    /// <summary>The annotation of claims with <c>spec.layout</c>; absent for Separate, in which each role has its own pods.</summary>
    public const string LayoutAnnotation = $"{ClusterLabels.Prefix}layout";

    /// <summary>The label with the cluster's name on the Jobs and pods that verify its archive.</summary>
    public const string VerifiesLabel = $"{ClusterLabels.Prefix}verifies";

    /// <summary>The label of claims that the cluster does not need any more.</summary>
    public const string RetiredLabel = $"{ClusterLabels.Prefix}retired";

    /// <summary>The annotation from which a founding acceptor's pod takes the setting join-only, at each start of its container.</summary>
    public const string JoinOnlyAnnotation = $"{ClusterLabels.Prefix}join-only";

    /// <summary>The annotation of a pod with its seeds (the acceptors that it contacts first); absent for the initial acceptors.</summary>
    public const string SeedsAnnotation = $"{ClusterLabels.Prefix}seeds";

    /// <summary>On a pod that must go to a host with the fewest of its role. See <see cref="Observing.FirstPlacement"/>.</summary>
    internal const string FirstPlacementAnnotation = $"{ClusterLabels.Prefix}first-placement";

    /// <summary>On a claim that was added to a formed cluster: the class that was asked for, which a webhook may have changed.</summary>
    internal const string ClassAnnotation = $"{ClusterLabels.Prefix}storage-class";

    /// <summary>On learners' claims: the number of the first learner; absent for 1.</summary>
    internal const string FirstLearnerAnnotation = $"{ClusterLabels.Prefix}first-learner";

    /// <summary>On a pod: the Secret from which it reads root's first password.</summary>
    internal const string RootAnnotation = "paxos.dev/initial-root";

    /// <summary>The annotation of an acceptor's pod with its claim, because cached pods have no spec; absent for the first claim.</summary>
    public const string ClaimAnnotation = $"{ClusterLabels.Prefix}claim";

    /// <summary>The annotation with the hash of a pod's template. It shows whether the pod is outdated.</summary>
    public const string TemplateHash = $"{ClusterLabels.Prefix}template-hash";

    /// <summary>The annotation with the hash of the applied object. It also changes when a field is no longer desired.</summary>
    public const string AppliedHash = $"{ClusterLabels.Prefix}applied-hash";

    /// <summary>
    /// Keeps Argo CD from deleting an object without an owner. It assigns such objects to an Application by a general label, and deletes
    /// those that are not in Git.
    /// </summary>
    private const string ArgoAnnotation = "argocd.argoproj.io/sync-options";

    /// <summary>Returns the labels that select pods. They never change.</summary>
    public static Dictionary<string, string> Selector(PaxosCluster cluster, string? role = null, string? node = null)
    {
        var labels = new Dictionary<string, string> { [ClusterLabels.Cluster] = cluster.Metadata.Name };
        if (role is not null)
        {
            labels[ClusterLabels.Role] = role;
        }

        if (node is not null)
        {
            labels[ClusterLabels.Node] = node;
        }

        return labels;
    }

    /// <summary>Returns all labels of an object.</summary>
    public static Dictionary<string, string> Labels(PaxosCluster cluster, string? role = null, string? node = null)
    {
        var labels = new Dictionary<string, string>
        {
            ["app.kubernetes.io/name"] = "paxos-node",
            ["app.kubernetes.io/instance"] = cluster.Metadata.Name,
            ["app.kubernetes.io/managed-by"] = FieldManager,
        };
        if (role is not null)
        {
            labels["app.kubernetes.io/component"] = role;
        }

        return labels.Concat(Selector(cluster, role, node)).ToDictionary();
    }

    /// <summary>Returns the metadata of an object that is deleted together with the cluster.</summary>
    public static V1ObjectMeta Owned(PaxosCluster cluster, string name, string? role = null, string? node = null) => new()
    {
        Name = name,
        NamespaceProperty = cluster.Metadata.Namespace,
        Labels = Labels(cluster, role, node),
        OwnerReferences = OwnersOf(cluster),
    };

    /// <summary>
    /// Returns the metadata of an object that outlives the cluster. It omits the app.kubernetes.io labels, by which other tools would adopt
    /// an ownerless object.
    /// </summary>
    public static V1ObjectMeta Retained(PaxosCluster cluster, string name, string role, string node) => Unowned(cluster, name, role, node);

    /// <summary>The same, also for an object of no node.</summary>
    internal static V1ObjectMeta Unowned(PaxosCluster cluster, string name, string? role = null, string? node = null) => new()
    {
        Name = name,
        NamespaceProperty = cluster.Metadata.Namespace,
        Labels = Selector(cluster, role, node),
        Annotations = new Dictionary<string, string> { [ArgoAnnotation] = "Prune=false,Delete=false" },
    };

    /// <summary>Returns the reference to the cluster; null for a resource that is not on a server yet.</summary>
    public static List<V1OwnerReference>? OwnersOf(PaxosCluster cluster) => cluster.Metadata.Uid.Length == 0
        ? null
        :
        [
            new V1OwnerReference
            {
                ApiVersion = PaxosCluster.GroupVersion,
                Kind = PaxosCluster.KindName,
                Name = cluster.Metadata.Name,
                Uid = cluster.Metadata.Uid,
                Controller = true,
                BlockOwnerDeletion = true,
            },
        ];
}

/// <summary>The names of a cluster's shared objects, such as its Services.</summary>
public static class ObjectNames
{
    // As many as a cluster of combined nodes can have.
    private const int NodeServicesMax = 9;

    /// <summary>Returns the name of the headless service, whose domain has the names of the pods.</summary>
    public static string PeerService(PaxosCluster cluster) => $"{cluster.Metadata.Name}-peers";

    public static string ClientService(PaxosCluster cluster) => $"{cluster.Metadata.Name}-client";

    public static string ServiceAccount(PaxosCluster cluster) => $"{cluster.Metadata.Name}-node";

    /// <summary>Returns the name of a role's disruption budget and network policy.</summary>
    public static string ForRole(PaxosCluster cluster, string role) => $"{cluster.Metadata.Name}-{role}";

    /// <summary>Returns the address for applications in Kubernetes.</summary>
    public static string ClientEndpoint(PaxosCluster cluster) => $"{ClientHost(cluster)}:{ClientPort(cluster)}";

    public static string ClientHost(PaxosCluster cluster) => $"{ClientService(cluster)}.{cluster.Metadata.Namespace ?? "default"}.svc";

    /// <summary>The names that the Services of single client nodes can have. Certificates have them all, so scaling renews none.</summary>
    internal static IEnumerable<string> NodeServices(PaxosCluster cluster) =>
        Enumerable.Range(1, NodeServicesMax).Select(number => $"{ClientService(cluster)}-{number}");

    internal static int ClientPort(PaxosCluster cluster) => cluster.Spec.Clients.Service.Port ?? NodeImage.ClientPort;
}
