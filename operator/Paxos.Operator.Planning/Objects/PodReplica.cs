using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// Adds the Secrets of <c>spec.replicaOf</c> to a pod. Nodes read the files for each connection, so changing a Secret needs no restart.
/// </summary>
internal static class PodReplica
{
    private const string Folder = "/etc/paxos/replica";

    /// <summary>Octal 440: readable by the pod's group.</summary>
    private const int FileMode = 0b100_100_000;

    /// <summary>Adds volumes and mounts, and returns the variables.</summary>
    public static IEnumerable<V1EnvVar> AddTo(V1PodSpec pod, ClusterSpec spec)
    {
        foreach (var (index, files) in NodeReplica.SecretsOf(spec).GroupBy(secret => secret.Name, secret => secret.Entry).Index())
        {
            // Optional, because a Secret may be deleted together with the source, and the pods must still start then.
            var secret = new V1SecretProjection
            {
                Name = files.Key,
                Optional = true,
                Items = [.. files.Distinct().Select(key => new V1KeyToPath { Key = key, Path = key })],
            };
            var volume = $"paxos-replica-{index + 1}";
            pod.Volumes.Add(new() { Name = volume, Projected = new() { DefaultMode = FileMode, Sources = [new() { Secret = secret }] } });
            pod.Containers[0].VolumeMounts.Add(new() { Name = volume, MountPath = $"{Folder}/{files.Key}", ReadOnlyProperty = true });
        }

        return NodeReplica.Variables(spec, secret => $"{Folder}/{secret.Name}/{secret.Entry}")
            .Select(variable => new V1EnvVar { Name = variable.Key, Value = variable.Value });
    }
}
