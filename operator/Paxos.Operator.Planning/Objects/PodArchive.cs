using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// Adds the backup archive's volumes and Secrets to a pod. Learners reload the mounted files, so changing a Secret needs no restart.
/// </summary>
internal static class PodArchive
{
    /// <summary>Octal 440: readable by the pod's group.</summary>
    private const int FileMode = 0b100_100_000;

    /// <summary>Adds volumes and mounts, and returns the variables that name them.</summary>
    /// <param name="areSecretsOptional">Whether the pod starts without the Secrets. The learner then reports the missing file.</param>
    public static IEnumerable<V1EnvVar> AddTo(V1PodSpec pod, ClusterSpec spec, bool areSecretsOptional)
    {
        foreach (var secret in NodeArchive.SecretsOf(spec))
        {
            // Mount only the certificate of a CA, because its Secret often contains the private key too.
            var source = new V1SecretProjection
            {
                Name = secret.Name,
                Optional = areSecretsOptional ? true : null,
                Items = secret.Entry == ClusterSecrets.AuthorityKey ? [new() { Key = secret.Entry, Path = secret.Entry }] : null,
            };
            var files = new V1ProjectedVolumeSource { DefaultMode = FileMode, Sources = [new() { Secret = source }] };
            Mount(new() { Name = $"paxos-{secret.Setting}", Projected = files }, FolderOf(secret));
        }

        // Backups and the restore source may use the same PVC. Mount it once: a kubelet does not start a pod that lists a PVC twice.
        var claims = NodeArchive.DestinationsOf(spec).Select(it => it.Place.Volume).OfType<VolumeSpec>().Distinct();
        foreach (var (index, volume) in claims.Index())
        {
            Mount(
                new() { Name = $"paxos-archive-{index + 1}", PersistentVolumeClaim = new() { ClaimName = volume.ClaimName } },
                NodeArchive.FolderOf(volume));
        }

        return NodeArchive.Variables(spec, secret => $"{FolderOf(secret)}/{secret.Entry}".TrimEnd('/'))
            .Select(variable => new V1EnvVar { Name = variable.Key, Value = variable.Value });

        void Mount(V1Volume volume, string path)
        {
            pod.Volumes.Add(volume);
            pod.Containers[0].VolumeMounts.Add(new() { Name = volume.Name, MountPath = path });
        }
    }

    private static string FolderOf(NodeSecret secret) => $"/etc/paxos/{secret.Setting}";
}
