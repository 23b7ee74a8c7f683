using Paxos.Api.Status;

namespace Paxos.Node.Disk.Linux;

/// <summary>Measures a folder's file system.</summary>
internal sealed class FreeSpace(string folder) : BackgroundMeasurement<DiskStatus>(() => Read(new DriveInfo(folder)))
{
    private static DiskStatus Read(DriveInfo drive) => new(drive.TotalSize, drive.AvailableFreeSpace);
}
