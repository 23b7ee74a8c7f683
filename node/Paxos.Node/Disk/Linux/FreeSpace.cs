using Paxos.Node.Telemetry;

namespace Paxos.Node.Disk.Linux;

/// <summary>Measures a folder's file system in the background, because the event loop must not wait for a disk that hangs.</summary>
internal sealed class FreeSpace(string folder)
{
    private Task<DiskStatus?>? measurement;
    private DiskStatus? lastResult;

    /// <summary>Returns the last measurement, null before the first, and starts the next unless one is in progress.</summary>
    public DiskStatus? Poll()
    {
        if (measurement is not { IsCompleted: false })
        {
            lastResult = measurement?.Result;
            measurement = Task.Factory.StartNew(Read, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }

        return lastResult;
    }

    private DiskStatus? Read()
    {
        try
        {
            var drive = new DriveInfo(folder);
            return new DiskStatus(drive.TotalSize, drive.AvailableFreeSpace);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
