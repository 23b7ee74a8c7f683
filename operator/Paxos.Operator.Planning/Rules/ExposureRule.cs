using k8s.Models;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Gives an open cluster no load balancer and no node port unless it says <c>spec.insecure</c>. One that it has already stays, so that no
/// upgrade cuts its applications off.
/// </summary>
internal static class ExposureRule
{
    /// <summary>Returns the spec from which the Services are built.</summary>
    public static ClusterSpec Restrict(PaxosCluster cluster, ObservedState observed) => IsHeld(cluster, observed)
        ? cluster.Spec with { Clients = cluster.Spec.Clients with { Service = AsItIs(cluster, observed) } }
        : cluster.Spec;

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (!IsHeld(view.Cluster, view.Observed))
        {
            return;
        }

        var name = ObjectNames.ClientService(view.Cluster);
        var held = $"Service/{name} does not become a {view.Cluster.Spec.Clients.Service.Type}";
        plan.AddWait(view.Cluster.Spec.IsOpen
            ? new(name, Reasons.ExposureHeld, $"{held}: everybody could read and write all keys. Enable TLS and users, or set "
                + "spec.insecure: true.", view.Now)
            : new(name, Reasons.ExposureHeld, $"{held} until callers must log in.", view.LastDisruptedAt + PlannedWait.ProgressDeadline));
    }

    private static bool IsHeld(PaxosCluster cluster, ObservedState observed) =>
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
