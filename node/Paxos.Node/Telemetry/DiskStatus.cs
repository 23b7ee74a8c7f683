namespace Paxos.Node.Telemetry;

/// <summary>The size and free space of the data folder's file system. The operator uses it to decide when to expand a volume.</summary>
/// <param name="FreeBytes">The bytes available to the user that the node runs as.</param>
internal sealed record DiskStatus(long TotalBytes, long FreeBytes);
