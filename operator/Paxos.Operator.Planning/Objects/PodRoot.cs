using k8s.Models;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Gives root's password to the client nodes of a cluster that is created with authentication, so that it is never open.</summary>
internal static class PodRoot
{
    private const string Volume = "paxos-root";
    private const string Folder = "/etc/paxos/root";

    /// <summary>Octal 440: readable by the pod's group.</summary>
    private const int FileMode = 0b100_100_000;

    /// <summary>
    /// A running cluster does not get it: its pods would restart, and lock applications out before their users exist. A cluster that has it
    /// keeps it, because its store may be empty for long, as while it waits for a source.
    /// </summary>
    public static bool IsWanted(PaxosCluster cluster, ObservedState observed)
    {
        var role = NodeNames.PodRoleOf(cluster.Spec, NodeNames.Client);
        var isNew = !cluster.Status.HasServed() && !observed.PodsOf(cluster, NodeNames.Client).Any()
            && !observed.Objects.OfType<V1StatefulSet>().Any(workload => workload.GetLabel(ClusterLabels.Role) == role);
        return NodeStart.CreatesRoot(cluster.Spec) && (isNew || IsMounted(observed));
    }

    /// <summary>Whether a pod, or one that Kubernetes may create, needs root's Secret to start.</summary>
    public static bool IsMounted(ObservedState observed) => observed.Objects.OfType<V1StatefulSet>()
        .Select(workload => workload.Spec?.Template?.Metadata).Concat(observed.ActivePods.Select(pod => pod.Metadata))
        .Any(metadata => metadata?.Annotations?.ContainsKey(ObjectMetadata.RootAnnotation) == true);

    /// <summary>Adds the volume and its mount, and returns the variable.</summary>
    public static IEnumerable<V1EnvVar> AddTo(V1PodTemplateSpec template, PaxosCluster cluster)
    {
        const string Key = ClusterSecrets.PasswordKey;
        var pod = template.Spec;
        var name = new ClusterSecrets(cluster.Metadata.Name).Root;
        var secret = new V1SecretProjection { Name = name, Items = [new() { Key = Key, Path = Key }] };
        template.Metadata.Annotations[ObjectMetadata.RootAnnotation] = name;
        pod.Volumes.Add(new() { Name = Volume, Projected = new() { DefaultMode = FileMode, Sources = [new() { Secret = secret }] } });
        pod.Containers[0].VolumeMounts.Add(new() { Name = Volume, MountPath = Folder, ReadOnlyProperty = true });
        return [new() { Name = NodeStart.RootVariable, Value = $"{Folder}/{Key}" }];
    }
}
