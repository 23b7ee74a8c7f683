using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Gives an open cluster no load balancer and no node port unless it says <c>spec.insecure</c>. One that it has already stays, so that no
/// upgrade cuts its applications off.
/// </summary>
internal static class ServiceExposure
{
    /// <summary>Returns the spec from which the Services are built.</summary>
    public static ClusterSpec Restrict(PaxosCluster cluster, ObservedState observed) => IsHeld(cluster, observed)
        ? cluster.Spec with { Clients = cluster.Spec.Clients with { Service = AsItIs(cluster, observed) } }
        : cluster.Spec;

    public static bool IsHeld(PaxosCluster cluster, ObservedState observed) =>
        cluster.Spec.Insecure != true && !cluster.Security!.Record.IsClosed
        && cluster.Spec.Clients.Service.Type > TypeOf(cluster, observed);

    // The types are ordered by how far they reach.
    private static ServiceType TypeOf(PaxosCluster cluster, ObservedState observed) =>
        Enum.TryParse<ServiceType>(observed.Find<V1Service>(ObjectNames.ClientService(cluster))?.Spec?.Type, out var type)
            ? type
            : ServiceType.ClusterIP;

    private static ClientServiceSpec AsItIs(PaxosCluster cluster, ObservedState observed) => cluster.Spec.Clients.Service with
    {
        Type = TypeOf(cluster, observed),
        LoadBalancerClass = null,
        LoadBalancerSourceRanges = [],
        ExternalTrafficPolicy =
            TypeOf(cluster, observed) == ServiceType.ClusterIP ? null : cluster.Spec.Clients.Service.ExternalTrafficPolicy,
    };
}
