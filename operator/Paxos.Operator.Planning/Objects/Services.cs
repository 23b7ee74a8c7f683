using k8s.Models;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds the two services of a cluster.</summary>
internal static class Services
{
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
                LoadBalancerSourceRanges = service.LoadBalancerSourceRanges.Count == 0 ? null : [.. service.LoadBalancerSourceRanges],
                ExternalTrafficPolicy = service.ExternalTrafficPolicy?.ToString(),
                TrafficDistribution = service.TrafficDistribution,
                IpFamilyPolicy = cluster.Spec.Network.IpFamilyPolicy?.ToString(),
                IpFamilies = FamiliesOf(cluster),
                Selector = ObjectMetadata.Selector(cluster, NodeNames.PodRoleOf(cluster.Spec, NodeNames.Client)),
                Ports = [Port("client", ObjectNames.ClientPort(cluster))],
            },
        };
    }

    private static List<string>? FamiliesOf(PaxosCluster cluster) =>
        cluster.Spec.Network.IpFamilies.Count == 0 ? null : [.. cluster.Spec.Network.IpFamilies];

    // Declared as plain TCP: ports may use TLS and are called by pod IP, so a mesh such as Istio would find no HTTP route by host name.
    private static V1ServicePort Port(string name, int port) =>
        new() { Name = name, Port = port, TargetPort = name, Protocol = "TCP", AppProtocol = "tcp" };
}
