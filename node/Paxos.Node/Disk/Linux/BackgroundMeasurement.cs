namespace Paxos.Node.Disk.Linux;

/// <summary>Measures a disk in the background, because the event loop must not wait for one that hangs.</summary>
internal class BackgroundMeasurement<TResult>(Func<TResult> measure)
    where TResult : class
{
    private Task<TResult?>? measurement;
    private TResult? lastResult;

    /// <summary>Returns the last measurement, or null if there is none or it failed. Starts the next unless one is in progress.</summary>
    public TResult? Poll()
    {
        if (measurement is not { IsCompleted: false })
        {
            lastResult = measurement?.Result;
            measurement = Task.Factory.StartNew(Read, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }

        return lastResult;
    }

    private TResult? Read()
    {
        try
        {
            return measure();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
