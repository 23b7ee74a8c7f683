using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds the services of a cluster.</summary>
internal static class Services
{
    private const string PodNameLabel = "statefulset.kubernetes.io/pod-name";

    /// <summary>
    /// Returns the headless Service. It also publishes unready pods, because nodes must reach each other to become ready.
    /// </summary>
    public static V1Service Peers(PaxosCluster cluster) => new()
    {
        ApiVersion = "v1",
        Kind = "Service",
        Metadata = ObjectMetadata.Owned(cluster, ObjectNames.PeerService(cluster)),
        Spec = new V1ServiceSpec
        {
            Type = "ClusterIP",
            ClusterIP = "None",
            IpFamilyPolicy = cluster.Spec.Network.IpFamilyPolicy?.ToString(),
            IpFamilies = FamiliesOf(cluster),
            PublishNotReadyAddresses = true,
            Selector = ObjectMetadata.Selector(cluster),
            Ports = [Port("peer", NodeImage.PeerPort), Port("web", NodeImage.WebPort)],
        },
    };

    /// <summary>Returns the service for applications, with the client nodes that are ready.</summary>
    public static V1Service Client(PaxosCluster cluster)
    {
        var service = cluster.Spec.Clients.Service;
        var metadata = ObjectMetadata.Owned(cluster, ObjectNames.ClientService(cluster), NodeNames.Client);
        metadata.Annotations = service.Annotations.Count == 0
            ? null
            : service.Annotations.ToDictionary();
        return new V1Service
        {
            ApiVersion = "v1",
            Kind = "Service",
            Metadata = metadata,
            Spec = new V1ServiceSpec
            {
                Type = service.Type.ToString(),
                LoadBalancerClass = service.LoadBalancerClass,
                LoadBalancerSourceRanges = service.LoadBalancerSourceRanges.Count == 0
                    ? null
                    : [.. service.LoadBalancerSourceRanges.Select(AddressRanges.Normalize)],
                ExternalTrafficPolicy = service.ExternalTrafficPolicy?.ToString(),
                TrafficDistribution = service.TrafficDistribution,
                IpFamilyPolicy = cluster.Spec.Network.IpFamilyPolicy?.ToString(),
                IpFamilies = FamiliesOf(cluster),
                Selector = ObjectMetadata.Selector(cluster, NodeNames.PodRoleOf(cluster.Spec, NodeNames.Client)),
                Ports = [Port("client", ObjectNames.ClientPort(cluster))],
            },
        };
    }

    /// <summary>
    /// Returns a Service for each client node, for the users' Secrets. The client Service routes to a dead host for most of a minute, so a
    /// client needs a connection to each node. The pods' own names would not follow a switchover.
    /// </summary>
    public static IEnumerable<V1Service> ForNodes(PaxosCluster cluster, AcceptorLayout layout)
    {
        // A user-provided certificate need not have these names.
        var isWanted = cluster.Spec.Tls is { IsEnabled: true, ServerSecret: null } && cluster.Spec.Auth.PresentUsers.Any();
        var count = isWanted ? ListClientPods(cluster, layout).Count : 0;
        return ObjectNames.NodeServices(cluster).Take(count).Select((name, index) => new V1Service
        {
            ApiVersion = "v1",
            Kind = "Service",
            Metadata = ObjectMetadata.Owned(cluster, name),
            Spec = new V1ServiceSpec
            {
                Type = "ClusterIP",
                IpFamilyPolicy = cluster.Spec.Network.IpFamilyPolicy?.ToString(),
                IpFamilies = FamiliesOf(cluster),
                Selector = SelectNode(cluster, layout, index),
                Ports = [Port("client", ObjectNames.ClientPort(cluster))],
            },
        });
    }

    /// <param name="index">From 0. A predecessor may have had more client nodes, whose Services then share this cluster's.</param>
    public static IDictionary<string, string> SelectNode(PaxosCluster cluster, AcceptorLayout layout, int index)
    {
        var pods = ListClientPods(cluster, layout);
        var selector = Client(cluster).Spec.Selector;
        selector[PodNameLabel] = pods[index % pods.Count].Pod;
        return selector;
    }

    // A replacement takes its predecessor's position, so the other Services keep their nodes.
    private static List<PodIdentity> ListClientPods(PaxosCluster cluster, AcceptorLayout layout) =>
        NodeNames.PodRoleOf(cluster.Spec, NodeNames.Client) == NodeNames.Acceptor
            ? [.. layout.Wanted.OrderBy(AcceptorNumbers.PositionOf).Select(number => PodIdentity.Of(cluster, NodeNames.Acceptor, number))]
            : [.. PodIdentity.ForRole(cluster, NodeNames.Client, cluster.Spec.Clients.Replicas)];

    private static List<string>? FamiliesOf(PaxosCluster cluster) =>
        cluster.Spec.Network.IpFamilies.Count == 0 ? null : [.. cluster.Spec.Network.IpFamilies];

    // Declared as plain TCP: ports may use TLS and are called by pod IP, so a mesh such as Istio would find no HTTP route by host name.
    private static V1ServicePort Port(string name, int port) =>
        new() { Name = name, Port = port, TargetPort = name, Protocol = "TCP", AppProtocol = "tcp" };
}
