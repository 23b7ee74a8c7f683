using k8s;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds the network policies of the nodes. Probes need no rule, because kubelets may always connect.</summary>
internal static class NetworkPolicies
{
    /// <summary>For clusters that were founded before 0.9.0: the label of namespaces whose pods may read metrics.</summary>
    private const string ScrapeLabel = $"{ClusterLabels.Prefix}scrape";

    private const string NameLabel = "app.kubernetes.io/name";
    private const string NamespaceLabel = "kubernetes.io/metadata.name";

    /// <summary>Lets nodes and the operator connect to all nodes, and monitoring read their metrics.</summary>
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
        Scraping(cluster));

    /// <summary>Lets applications connect to client nodes.</summary>
    public static V1NetworkPolicy Clients(PaxosCluster cluster, string? operatorNamespace) => Build(
        cluster,
        ObjectNames.ForRole(cluster, NodeNames.Client),
        ObjectMetadata.Selector(cluster, NodeNames.PodRoleOf(cluster.Spec, NodeNames.Client)),
        new V1NetworkPolicyIngressRule { FromProperty = ClientsOf(cluster, operatorNamespace), Ports = [Port(NodeImage.ClientPort)] });

    private static bool HasEarlierDefaults(PaxosCluster cluster) => cluster.Status.Defaults == ClusterDefaults.Fixed;

    // Nothing tells where Prometheus runs. The metrics port names no key and changes nothing, so every namespace may read it.
    private static V1NetworkPolicyIngressRule Scraping(PaxosCluster cluster) => HasEarlierDefaults(cluster)
        ? new()
        {
            FromProperty = [new() { NamespaceSelector = LabelSelectorFor(ScrapeLabel, "true") }],
            Ports = NodeVersion.IsAtLeast(cluster, NodeVersion.ClosedClusters)
                ? [Port(NodeImage.WebPort), Port(NodeImage.MetricsPort)]
                : [Port(NodeImage.WebPort)],
        }
        : new() { FromProperty = [new() { NamespaceSelector = AnyValueOf(NamespaceLabel) }], Ports = [Port(NodeImage.MetricsPort)] };

    // Whoever may create pods in a namespace can give them the operator's label.
    private static V1NetworkPolicyPeer OperatorIn(string? @namespace) => new()
    {
        NamespaceSelector = @namespace is null ? null : LabelSelectorFor(NamespaceLabel, @namespace),
        PodSelector = LabelSelectorFor(NameLabel, ObjectMetadata.FieldManager),
    };

    private static V1NetworkPolicyPeer NodesOf(PaxosCluster cluster) =>
        new() { PodSelector = new V1LabelSelector { MatchLabels = ObjectMetadata.Selector(cluster) } };

    // Null admits everybody. The operator manages users and quotas through the client port.
    private static List<V1NetworkPolicyPeer>? ClientsOf(PaxosCluster cluster, string? operatorNamespace) =>
        ApplicationsOf(cluster) is not { } applications ? null :
        [
            NodesOf(cluster),
            OperatorIn(operatorNamespace),
            .. applications,
            .. TeamUsers.NamespacesOf(cluster).Select(team => Team(cluster, team)),
        ];

    // The callers of a published Service arrive with the addresses of hosts or of a balancer, which the resource does not know.
    private static IList<V1NetworkPolicyPeer>? ApplicationsOf(PaxosCluster cluster) => cluster.Spec switch
    {
        { NetworkPolicy.ClientsFrom: { } peers } => ReadPeers($$"""{"from": {{peers}} }"""),
        { Clients.Service.Type: ServiceType.NodePort or ServiceType.LoadBalancer } => null,
        _ when HasEarlierDefaults(cluster) => null,
        _ => [new() { NamespaceSelector = LabelSelectorFor(NamespaceLabel, TeamUsers.HomeOf(cluster)) }],
    };

    private static IList<V1NetworkPolicyPeer> ReadPeers(string rule)
    {
        var peers = KubernetesJson.Deserialize<V1NetworkPolicyIngressRule>(rule).FromProperty;
        foreach (var block in peers.Select(peer => peer.IpBlock).OfType<V1IPBlock>())
        {
            block.Cidr = AddressRanges.Normalize(block.Cidr);
            block.Except = block.Except?.Select(AddressRanges.Normalize).ToList();
        }

        return peers;
    }

    // With the consent in the selector, withdrawing it takes effect without the operator.
    private static V1NetworkPolicyPeer Team(PaxosCluster cluster, string team)
    {
        var selector = LabelSelectorFor(NamespaceLabel, team);
        selector.MatchLabels[TeamUsers.ConsentLabel(cluster)] = "true";
        return new() { NamespaceSelector = selector };
    }

    private static V1LabelSelector AnyValueOf(string key) =>
        new() { MatchExpressions = [new() { Key = key, OperatorProperty = "Exists" }] };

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
