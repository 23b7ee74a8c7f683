namespace Paxos.Node.Telemetry;

/// <summary>
/// The etcd version that this server reports. Clients enable features based on it: for example, Kubernetes requests watch progress from
/// 3.5.13 on.
/// </summary>
internal static class EtcdVersion
{
    public const string Minor = "3.7";

    public const string Server = $"{Minor}.1";

    /// <summary>The version of a cluster, which has no patch level.</summary>
    public const string Cluster = $"{Minor}.0";

    /// <summary>The format of snapshots.</summary>
    public const string Storage = Paxos.Backup.Etcd.BackupFile.StorageVersion;
}
