using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Gives root's password to the client nodes of a cluster that is created with authentication, so that it is never open.</summary>
internal static class PodRoot
{
    private const string Volume = "paxos-root";
    private const string Folder = "/etc/paxos/root";

    /// <summary>Octal 440: readable by the pod's group.</summary>
    private const int FileMode = 0b100_100_000;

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
