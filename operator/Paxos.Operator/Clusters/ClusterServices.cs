using k8s;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Paxos.Operator.Planning;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Hosting;

namespace Paxos.Operator.Clusters;

/// <summary>Registers the services of the operator for PaxosClusters.</summary>
internal static class ClusterServices
{
    /// <summary>Adds the runtime and the controller.</summary>
    /// <param name="services">The services of the process. If they have a node probe or platform defaults already, those are used.</param>
    public static void AddClusters(this IServiceCollection services, KubernetesClientConfiguration connection, OperatorSettings settings)
    {
        services.TryAddSingleton<INodeProbe, NodeProbe>();
        services.TryAddSingleton(new PlatformDefaults());
        services.AddSingleton<ClusterHistory>();
        services.AddSingleton<ClusterObserver>();
        services.AddSingleton<ActionRunner>();
        services.AddSingleton<TransitionEvents>();
        services.AddKubernetesOperator(connection, settings);
        services.AddController<ClusterController, ClusterResource>();
        services.AddClusterWatches();
    }
}
