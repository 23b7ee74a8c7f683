using System.Collections.Concurrent;
using System.Diagnostics;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Bench;

/// <summary>
/// One run of workers that each send a request when their previous one has ended. It counts the requests that begin after the warm-up.
/// </summary>
internal sealed class ClosedLoop(BenchChannels channels, LoadPlan plan)
{
    // A cluster without a leader rejects requests at once. Without a pause the loop would only measure itself.
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(20);

    private readonly LatencyHistogram latencies = new();
    private readonly ConcurrentDictionary<string, long> errors = new();
    private readonly Stopwatch clock = new();
    private readonly System.Threading.Lock scheduleLock = new();
    private TimeSpan nextDue;
    private long begun;

    /// <summary>Names the kind of a failure.</summary>
    public Func<EndpointChannel, RpcException, string> NameError { get; init; } = (_, failure) => $"{failure.StatusCode}";

    /// <summary>Where the progress is shown; null for nowhere.</summary>
    public CommandEnvironment? Progress { get; init; }

    private TimeSpan Elapsed => TimeSpan.FromTicks(Math.Clamp((clock.Elapsed - plan.Warmup).Ticks, 0, plan.Duration.Ticks));

    /// <summary>A cancellation ends the run early. No request is in flight on return, so that all keys can be deleted.</summary>
    /// <param name="send">Makes one request of the worker with that number.</param>
    public async Task<LoadResult> RunAsync(Func<int, EndpointChannel, Task> send, CancellationToken cancellationToken)
    {
        clock.Start();
        using var stopping = cancellationToken.Register(clock.Stop);
        var workers = Task.WhenAll(Enumerable.Range(0, plan.Workers).Select(worker => WorkAsync(worker, send, cancellationToken)));
        await (Progress is null ? Task.CompletedTask : ShowProgressAsync(Progress, workers));
        await workers;
        return new LoadResult(latencies, Elapsed, errors);
    }

    private async Task WorkAsync(int worker, Func<int, EndpointChannel, Task> send, CancellationToken cancellationToken)
    {
        var failures = 0;
        while (failures < plan.FailuresPerWorkerMax && ScheduleNext() is { } wait)
        {
            await Task.Delay(wait, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (cancellationToken.IsCancellationRequested)
            {
                return;
            }

            var channel = channels.ChannelFor(worker, failures);
            var counts = clock.Elapsed >= plan.Warmup;
            var started = Stopwatch.GetTimestamp();
            try
            {
                await send(worker, channel);
                if (counts)
                {
                    latencies.Record(Stopwatch.GetElapsedTime(started));
                }
            }
            catch (RpcException failure)
            {
                failures++;
                if (counts)
                {
                    errors.AddOrUpdate(NameError(channel, failure), 1, (_, count) => count + 1);
                }

                await Task.Delay(PauseAfterFailure, CancellationToken.None);
            }
        }
    }

    // Returns the delay until the next request; null when the run is over. After a stall, the catch-up burst is limited to one request per
    // worker, as in etcdctl.
    private TimeSpan? ScheduleNext()
    {
        var now = clock.Elapsed;
        var due = now;
        if (plan.Interval > TimeSpan.Zero)
        {
            lock (scheduleLock)
            {
                var earliestDue = now - (plan.Interval * plan.Workers);
                due = nextDue > earliestDue ? nextDue : earliestDue;
                nextDue = due + plan.Interval;
            }
        }

        var isOver = due - plan.Warmup >= plan.Duration || Interlocked.Increment(ref begun) > plan.Requests;
        return isOver ? null : due > now ? due - now : TimeSpan.Zero;
    }

    private async Task ShowProgressAsync(CommandEnvironment environment, Task workers)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(environment.ErrorIsTerminal ? 1 : 10));
        var progress = new ProgressLine(environment);
        while (await Task.WhenAny(workers, timer.WaitForNextTickAsync(CancellationToken.None).AsTask()) != workers)
        {
            var done = Math.Max((double)latencies.Count / plan.Requests, Elapsed / plan.Duration);
            progress.Show($"{done:0%}: {latencies.Count} requests in {Elapsed.TotalSeconds:0} s, {errors.Values.Sum()} failed");
        }

        progress.End();
    }
}

/// <summary>How much a <see cref="ClosedLoop"/> sends. It ends at the first limit that it reaches.</summary>
internal sealed record LoadPlan(int Workers)
{
    /// <summary>The time that the workers run before anything is counted.</summary>
    public TimeSpan Warmup { get; init; }

    public TimeSpan Duration { get; init; } = TimeSpan.MaxValue;

    public long Requests { get; init; } = long.MaxValue;

    /// <summary>The time from one request to the next, over all workers; zero: as fast as they can.</summary>
    public TimeSpan Interval { get; init; }

    public int FailuresPerWorkerMax { get; init; } = int.MaxValue;
}

/// <param name="Latencies">Of the requests that succeeded.</param>
/// <param name="Elapsed">The time that was measured; shorter than planned after an interruption.</param>
/// <param name="Errors">The number of failed requests of each kind.</param>
internal sealed record LoadResult(LatencyHistogram Latencies, TimeSpan Elapsed, IReadOnlyDictionary<string, long> Errors)
{
    public double PerSecond => Latencies.Count / Elapsed.TotalSeconds;

    public long Failed => Errors.Values.Sum();
}
