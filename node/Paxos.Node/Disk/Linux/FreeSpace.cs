namespace Paxos.Node.Disk.Linux;

/// <summary>The free bytes of a folder's volume, for the event loop, which must not wait for a disk that hangs.</summary>
internal sealed class FreeSpace(string folder)
{
    private Task<long?>? reading;
    private long? bytes;

    /// <summary>Returns the last answer, null before the first, and asks again unless a question is open.</summary>
    public long? Poll()
    {
        if (reading is not { IsCompleted: false })
        {
            bytes = reading?.Result;
            reading = Task.Factory.StartNew(Read, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }

        return bytes;
    }

    private long? Read() => new LinuxDisk(folder).MeasureFreeBytes();
}
