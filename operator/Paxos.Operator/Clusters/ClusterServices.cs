using k8s;
using k8s.Models;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Paxos.Deployment;
using Paxos.Operator.Planning;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Controllers;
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
        services.AddSingleton<SecretReader>();
        services.AddSingleton<AccessAdmin>();
        services.AddSingleton<TeamAdmin>();
        services.AddSingleton<CredentialsAdmin>();
        services.AddSingleton<ClusterObserver>();
        services.AddSingleton<ActionRunner>();
        services.AddSingleton<BackupReconciler>();
        services.AddSingleton<SwitchoverAdmin>();
        services.AddSingleton<PartnerAdmin>();
        services.AddSingleton<TransitionEvents>();
        services.AddKubernetesOperator(connection, settings);
        services.AddController<ClusterController, ClusterResource>();
        services.AddClusterWatches();
        services.AddHostedService<ClusterMetrics>();
        services.AddSingleton(provider => new SummaryPoller(
            provider.GetRequiredService<INodeProbe>(),
            provider.GetRequiredService<ControllerQueue<ClusterResource>>().Add,
            provider.GetRequiredService<TimeProvider>()));
        services.AddHostedService(provider => provider.GetRequiredService<SummaryPoller>());
    }
}

/// <summary>The kinds of objects that a cluster consists of, and how they are watched.</summary>
internal static class ClusterKinds
{
    /// <summary>Selects the objects of all clusters.</summary>
    public const string Selector = ClusterLabels.Cluster;

    /// <summary>
    /// Triggers a reconciliation when one of a cluster's objects changes. Objects are matched by label, because retained PVCs have no owner
    /// reference.
    /// </summary>
    public static void AddClusterWatches(this IServiceCollection services)
    {
        services.AddWatch<ClusterResource, V1Pod>(ClusterOf, Selector, TrimPod);
        services.AddWatch<ClusterResource, V1StatefulSet>(ClusterOf, Selector, TrimManagedFields);
        services.AddWatch<ClusterResource, V1PersistentVolumeClaim>(ClusterOf, Selector, TrimManagedFields);
        services.AddWatch<ClusterResource, V1Service>(ClusterOf, Selector, TrimManagedFields);
        services.AddWatch<ClusterResource, V1ServiceAccount>(ClusterOf, Selector, TrimManagedFields);
        services.AddWatch<ClusterResource, V1PodDisruptionBudget>(ClusterOf, Selector, TrimManagedFields);
        services.AddWatch<ClusterResource, V1NetworkPolicy>(ClusterOf, Selector, TrimManagedFields);
    }

    /// <summary>Whether an object is in the cluster's namespace and has its label.</summary>
    public static bool BelongsTo(IKubernetesObject<V1ObjectMeta> candidate, ObjectKey cluster) => ClusterOf(candidate).Contains(cluster);

    // Drops most of the spec to save memory: pods dominate the caches, and their template hash annotation is enough to compare them.
    private static void TrimPod(V1Pod pod)
    {
        // Keep the memory limit, which may come from a LimitRange instead of the template.
        var limited = pod.Spec?.Containers?.Where(container => container.Resources?.Limits?.ContainsKey("memory") == true)
            .Select(container => new V1Container { Name = container.Name, Resources = new() { Limits = container.Resources.Limits } });
        pod.Spec = new V1PodSpec { NodeName = pod.Spec?.NodeName, Containers = limited?.ToArray() };
        pod.Metadata.ManagedFields = null;
    }

    // Keep managedFields, which distinguish the operator's fields from those that others added. Entries for the status are not needed.
    private static void TrimManagedFields(IKubernetesObject<V1ObjectMeta> owned) =>
        owned.Metadata.ManagedFields = owned.Metadata.ManagedFields?.Where(entry => string.IsNullOrEmpty(entry.Subresource)).ToList();

    private static IEnumerable<ObjectKey> ClusterOf(IKubernetesObject<V1ObjectMeta> labelled) =>
        labelled.GetLabel(ClusterLabels.Cluster) is { } name ? [new ObjectKey(labelled.Namespace() ?? "", name)] : [];
}
