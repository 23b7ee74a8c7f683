using System.Collections.Concurrent;
using System.Diagnostics;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Cli.Bench;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Streams;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Checks;

/// <summary>The workload of <c>paxosctl check</c>: it writes new keys until the key count or the duration is reached.</summary>
/// <param name="KeyBytes">The length of a key without the prefix.</param>
internal sealed record CheckPlan(int Clients, int KeyBytes, int ValueBytes)
{
    public long Keys { get; init; } = long.MaxValue;

    public TimeSpan Duration { get; init; } = TimeSpan.MaxValue;

    /// <summary>The time from one write to the next, over all clients; zero: as fast as they can.</summary>
    public TimeSpan Interval { get; init; }
}

/// <param name="Errors">The number of failed writes for each reason.</param>
internal sealed record CheckResult(LatencyHistogram Latencies, TimeSpan Elapsed, IReadOnlyDictionary<string, long> Errors);

/// <summary>Runs the writes of a check, once.</summary>
internal sealed class CheckLoad(CommandContext context, ByteString prefix, CheckPlan plan)
{
    // A client stops after this many errors. One error already fails the check, and the remaining writes might each wait for a timeout.
    private const int ErrorsPerClientMax = 10;
    private const int RandomKeyBytes = 10;

    private readonly ByteString value = ByteString.CopyFrom(new byte[plan.ValueBytes]);
    private readonly LatencyHistogram latencies = new();
    private readonly ConcurrentDictionary<string, long> errors = new();
    private readonly Stopwatch clock = new();
    private readonly System.Threading.Lock scheduleLock = new();
    private TimeSpan nextDue;
    private long startedWrites;

    /// <summary>No write is in flight on return, also after a cancellation, so that all keys can be deleted.</summary>
    public async Task<CheckResult> RunAsync(IReadOnlyList<Endpoint> endpoints, CancellationToken cancellationToken)
    {
        using var channels = new BenchChannels(endpoints, plan.Clients, context.Timeout);
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(context.Environment.ErrorIsTerminal ? 1 : 10));
        var progress = new ProgressLine(context.Environment);

        // Connecting is not measured. An endpoint that fails here has its writes counted as errors.
        var probe = new RangeRequest { Key = prefix, Serializable = true };
        var options = new CallOptions(deadline: DateTime.UtcNow + context.Timeout, cancellationToken: cancellationToken);
        await Task.WhenAny(Task.WhenAll(channels.All.Select(channel => channel.Etcd.Keys.RangeAsync(probe, options).ResponseAsync)));
        clock.Start();
        var clients = Task.WhenAll(Enumerable.Range(0, plan.Clients).Select(client => WriteAsync(channels, client, cancellationToken)));
        while (await Task.WhenAny(clients, timer.WaitForNextTickAsync(CancellationToken.None).AsTask()) != clients)
        {
            var fractionDone = Math.Max((double)latencies.Count / plan.Keys, clock.Elapsed / plan.Duration);
            progress.Show($"{Math.Min(1, fractionDone):0%}: {latencies.Count} keys in {clock.Elapsed.TotalSeconds:0} s");
        }

        progress.End();
        await clients;
        return new CheckResult(latencies, clock.Elapsed, errors);
    }

    private async Task WriteAsync(BenchChannels channels, int client, CancellationToken cancellationToken)
    {
        byte[] key = [.. prefix.Span, .. new byte[plan.KeyBytes]];
        var failures = 0;
        while (failures < ErrorsPerClientMax && ScheduleNext() is { } wait)
        {
            await Task.Delay(wait, cancellationToken);
            Random.Shared.NextBytes(key.AsSpan(prefix.Length, RandomKeyBytes));
            var channel = channels.ChannelFor(client, failures);
            var started = clock.Elapsed;
            try
            {
                var request = new PutRequest { Key = ByteString.CopyFrom(key), Value = value };
                await channel.RunAsync(
                    (target, options) => target.Etcd.Keys.PutAsync(request, options).ResponseAsync,
                    new CallOptions(deadline: DateTime.UtcNow + context.Timeout));
                latencies.Record(clock.Elapsed - started);
            }
            catch (RpcException exception)
            {
                errors.AddOrUpdate(channel.ToCallFailure(exception).Reason, 1, (_, count) => count + 1);
                failures++;
            }
        }
    }

    // Returns the delay until the next write; null when the check is over. After a stall, the catch-up burst is limited to one write per
    // client, as in etcdctl.
    private TimeSpan? ScheduleNext()
    {
        lock (scheduleLock)
        {
            var now = clock.Elapsed;
            var earliestDue = now - (plan.Interval * plan.Clients);
            var due = nextDue > earliestDue ? nextDue : earliestDue;
            nextDue = due + plan.Interval;
            if (due >= plan.Duration || startedWrites++ >= plan.Keys)
            {
                return null;
            }

            return due > now ? due - now : TimeSpan.Zero;
        }
    }
}
