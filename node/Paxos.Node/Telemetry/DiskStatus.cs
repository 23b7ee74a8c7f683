namespace Paxos.Node.Telemetry;

/// <summary>The file system of the data folder. The operator expands volumes by it.</summary>
/// <param name="FreeBytes">What the node's user may still write.</param>
internal sealed record DiskStatus(long TotalBytes, long FreeBytes);
