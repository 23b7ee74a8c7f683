using System.Text.Json;
using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Clusters;

/// <summary>A PaxosBackup as the API server returns it.</summary>
[KubernetesEntity(
    Group = PaxosCluster.Group, ApiVersion = PaxosCluster.Version, Kind = PaxosBackup.KindName, PluralName = PaxosBackup.Plural)]
internal sealed class BackupResource : IKubernetesObject<V1ObjectMeta>
{
    public string ApiVersion { get; set; } = PaxosCluster.GroupVersion;

    public string Kind { get; set; } = PaxosBackup.KindName;

    public V1ObjectMeta Metadata { get; set; } = new();

    public JsonObject? Spec { get; set; }

    public JsonObject? Status { get; set; }

    /// <summary>
    /// Parses the raw spec and status for <c>BackupPlanner</c>. <c>Scheduled</c> is the name of the automatic backup for which the operator
    /// created this resource; null if a user created it to request a backup.
    /// </summary>
    public PaxosBackup Read() => new(
        Metadata.Name,
        new PaxosBackupSpec { Cluster = (string?)Spec?["cluster"] ?? "" },
        Status?.Deserialize(StatusJson.Default.PaxosBackupStatus) ?? new PaxosBackupStatus())
    {
        Scheduled = this.GetLabel(PaxosBackup.ScheduledLabel),
    };
}
