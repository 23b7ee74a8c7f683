using k8s;
using k8s.Models;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds the network policies of the nodes. Probes need no rule, because kubelets may always connect.</summary>
internal static class NetworkPolicies
{
    /// <summary>The label of namespaces whose pods may read metrics, such as that of a monitoring system.</summary>
    public const string ScrapeLabel = $"{ClusterLabels.Prefix}scrape";

    private const string NameLabel = "app.kubernetes.io/name";

    /// <summary>Lets nodes and the operator connect to all nodes, and monitoring to the web port.</summary>
    /// <param name="operatorNamespace">Null for the cluster's own.</param>
    public static V1NetworkPolicy Nodes(PaxosCluster cluster, string? operatorNamespace) => Build(
        cluster,
        ObjectNames.ForRole(cluster, "nodes"),
        ObjectMetadata.Selector(cluster),
        new V1NetworkPolicyIngressRule
        {
            FromProperty = [NodesOf(cluster), OperatorIn(operatorNamespace)],
            Ports = [Port(NodeImage.PeerPort), Port(NodeImage.WebPort)],
        },
        new V1NetworkPolicyIngressRule
        {
            FromProperty = [new() { NamespaceSelector = LabelSelectorFor(ScrapeLabel, "true") }],
            Ports = [Port(NodeImage.WebPort)],
        });

    /// <summary>Lets applications connect to client nodes: those of <c>clientsFrom</c>, or else all.</summary>
    public static V1NetworkPolicy Clients(PaxosCluster cluster, string? operatorNamespace) => Build(
        cluster,
        ObjectNames.ForRole(cluster, NodeNames.Client),
        ObjectMetadata.Selector(cluster, NodeNames.PodRoleOf(cluster.Spec, NodeNames.Client)),
        new V1NetworkPolicyIngressRule { FromProperty = ClientsOf(cluster, operatorNamespace), Ports = [Port(NodeImage.ClientPort)] });

    // Whoever may create pods in a namespace can give them the operator's label.
    private static V1NetworkPolicyPeer OperatorIn(string? @namespace) => new()
    {
        NamespaceSelector = @namespace is null ? null : LabelSelectorFor("kubernetes.io/metadata.name", @namespace),
        PodSelector = LabelSelectorFor(NameLabel, ObjectMetadata.FieldManager),
    };

    private static V1NetworkPolicyPeer NodesOf(PaxosCluster cluster) =>
        new() { PodSelector = new V1LabelSelector { MatchLabels = ObjectMetadata.Selector(cluster) } };

    // The operator manages users and quotas through the client port.
    private static List<V1NetworkPolicyPeer>? ClientsOf(PaxosCluster cluster, string? operatorNamespace) =>
        cluster.Spec.NetworkPolicy.ClientsFrom is not { } peers ? null :
        [
            NodesOf(cluster),
            OperatorIn(operatorNamespace),
            .. KubernetesJson.Deserialize<V1NetworkPolicyIngressRule>($$"""{"from": {{peers}} }""").FromProperty,
        ];

    private static V1LabelSelector LabelSelectorFor(string key, string value) => new()
    {
        MatchLabels = new Dictionary<string, string> { [key] = value },
    };

    private static V1NetworkPolicyPort Port(int port) => new() { Port = port, Protocol = "TCP" };

    private static V1NetworkPolicy Build(
        PaxosCluster cluster, string name, Dictionary<string, string> podLabels, params V1NetworkPolicyIngressRule[] rules) => new()
        {
            ApiVersion = "networking.k8s.io/v1",
            Kind = "NetworkPolicy",
            Metadata = ObjectMetadata.Owned(cluster, name),
            Spec = new V1NetworkPolicySpec
            {
                PodSelector = new V1LabelSelector { MatchLabels = podLabels },
                PolicyTypes = ["Ingress"],
                Ingress = rules,
            },
        };
}
