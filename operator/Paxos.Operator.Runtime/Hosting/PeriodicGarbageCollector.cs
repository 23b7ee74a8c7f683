using Microsoft.Extensions.Hosting;

namespace Paxos.Operator.Runtime.Hosting;

/// <summary>
/// Collects garbage at intervals. Lists and resyncs of many clusters leave much garbage at once, and afterwards the operator allocates so
/// little that .NET would not collect it for a long time.
/// </summary>
public sealed class PeriodicGarbageCollector(TimeProvider time) : BackgroundService
{
    /// <summary>Not shorter, because each collection pauses the process for some hundredths of a second.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        }
    }
}
