using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// Gives the learners of a recovered cluster their restore source, so that none of them ever serves an empty store. One mounts the
/// survivor's claim. Any others do not find the file, and take the state from that one.
/// </summary>
internal static class RecoveryPods
{
    public const string FileName = "rescue.snapshot";

    private const string Volume = "paxos-rescue";
    private const string Folder = "/rescue";

    /// <summary>Returns the resource from which pods are built. The recovery's source replaces those of the spec.</summary>
    public static PaxosCluster WithSource(PaxosCluster cluster, RecoveryRecord? record)
    {
        if (record is not { IsRestored: false, Source: not RecoverySourceStatus.Primary })
        {
            return cluster;
        }

        var archive = record.Source == RecoverySourceStatus.Archive && cluster.Spec.Backup is { } backup
            ? new FromBackupSpec { Destination = backup.Destination, EncryptionSecret = backup.EncryptionSecret }
            : null;
        var bootstrap = archive is null ? null : new BootstrapSpec { FromBackup = archive with { ClusterId = record.FormerCluster } };
        return cluster with
        {
            Spec = cluster.Spec with { Bootstrap = bootstrap, ReplicaOf = null },
            Status = cluster.Status with { Restore = null },
        };
    }

    /// <summary>Adds the survivor's volume, and returns the variable. Learners also wait for the file if their source is gone.</summary>
    public static IEnumerable<V1EnvVar> AddTo(V1PodSpec pod, PaxosCluster cluster, PodIdentity identity, AcceptorLayout layout)
    {
        if (layout.Recovery is not { IsRestored: false } record || !identity.Has(NodeNames.Learner)
            || cluster.Spec is not { Bootstrap: null, ReplicaOf: null })
        {
            return [];
        }

        if (MountsClaim(identity, layout))
        {
            pod.Volumes.Add(new() { Name = Volume, PersistentVolumeClaim = new() { ClaimName = record.Claim } });
            pod.Containers[0].VolumeMounts.Add(new() { Name = Volume, MountPath = Folder, ReadOnlyProperty = true });
        }

        return [new() { Name = NodeImage.VariableOf("begin-from"), Value = $"{Folder}/{FileName}" }];
    }

    /// <summary>In the Combined layout it is the node at the survivor's position, which the spec may bind to the same host.</summary>
    public static bool MountsClaim(PodIdentity identity, AcceptorLayout layout) =>
        layout.Recovery is { MountsClaim: true } record && identity.Has(NodeNames.Learner)
        && (!identity.IsAcceptor || identity.Number == AcceptorNumbers.FromNames(record.Claim.Split('-').TakeLast(2))
            .Select(AcceptorNumbers.PositionOf).FirstOrDefault(layout.Members.Contains, 1));
}
