namespace Paxos.Node.Telemetry;

/// <summary>
/// The version of etcd whose API this is. Clients decide by it: for example, Kubernetes requests the progress of watches from 3.5.13 on.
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
