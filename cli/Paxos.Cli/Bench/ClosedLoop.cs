using System.Collections.Concurrent;
using System.Diagnostics;
using Grpc.Core;

namespace Paxos.Cli.Bench;

/// <summary>
/// The loop of a benchmark worker: starts each operation when the previous one has ended, and records latencies and failures.
/// </summary>
internal static class ClosedLoop
{
    // A cluster without a leader rejects requests at once. Without a pause the loop would only measure itself.
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// Runs until <paramref name="window"/> ends. It counts operations that succeed within the window, and those that begin in it and fail
    /// later.
    /// </summary>
    /// <param name="onFailure">Runs after each failure.</param>
    public static async Task RunAsync(
        BenchWindow window, BenchCounters counters, Func<Task> operation, Action onFailure, CancellationToken cancellationToken)
    {
        while (!window.IsOver && !cancellationToken.IsCancellationRequested)
        {
            var started = Stopwatch.GetTimestamp();
            try
            {
                await operation();
                var ended = Stopwatch.GetTimestamp();
                if (window.Contains(ended))
                {
                    counters.Latencies.Record(Stopwatch.GetElapsedTime(started, ended));
                }
            }
            catch (RpcException exception)
            {
                onFailure();
                if (window.Contains(started))
                {
                    counters.RecordFailure(exception.StatusCode);
                }

                await Task.Delay(PauseAfterFailure, CancellationToken.None);
            }
        }
    }
}

/// <summary>The measurement period of a benchmark, which starts when the warm-up ends.</summary>
internal sealed class BenchWindow
{
    private readonly long start;
    private long end;

    public BenchWindow(TimeSpan warmup, TimeSpan duration)
    {
        start = Stopwatch.GetTimestamp() + Ticks(warmup);
        end = start + Ticks(duration);
    }

    public bool IsOver => Stopwatch.GetTimestamp() >= Volatile.Read(ref end);

    /// <summary>The time since the window opened, at most its whole length.</summary>
    public TimeSpan Elapsed
    {
        get
        {
            var now = Math.Min(Stopwatch.GetTimestamp(), Volatile.Read(ref end));
            return now > start ? Stopwatch.GetElapsedTime(start, now) : TimeSpan.Zero;
        }
    }

    public bool Contains(long timestamp) => timestamp >= start && timestamp < Volatile.Read(ref end);

    public void Close() => Volatile.Write(ref end, Math.Min(Stopwatch.GetTimestamp(), Volatile.Read(ref end)));

    private static long Ticks(TimeSpan time) => (long)(time.TotalSeconds * Stopwatch.Frequency);
}

/// <summary>Counters that all workers share.</summary>
internal sealed class BenchCounters
{
    private readonly ConcurrentDictionary<StatusCode, long> failures = new();

    public LatencyHistogram Latencies { get; } = new();

    public long Failed => failures.Values.Sum();

    /// <summary>Failures by their gRPC status.</summary>
    public IReadOnlyDictionary<StatusCode, long> Failures => failures;

    public void RecordFailure(StatusCode status) => failures.AddOrUpdate(status, 1, (_, count) => count + 1);
}
