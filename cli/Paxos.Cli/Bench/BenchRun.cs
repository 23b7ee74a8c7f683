using Google.Protobuf;
using Grpc.Core;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Node.Protos;

namespace Paxos.Cli.Bench;

/// <summary>
/// One run of <c>paxosctl bench</c>: finds the endpoints that respond, writes the keys that reads need, measures, and deletes the keys.
/// </summary>
internal sealed class BenchRun(CommandContext context, BenchOptions options)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(1);

    /// <summary>Runs the benchmark. Ctrl-C ends it early, and the report covers the time until then.</summary>
    /// <exception cref="CommandFailure">No endpoint is available, or every operation failed.</exception>
    public async Task<BenchReport> RunAsync(CancellationToken cancellationToken)
    {
        var endpoints = await FindAvailableEndpointsAsync(cancellationToken);
        using var channels = new BenchChannels(endpoints, options.Workers, context.Timeout);
        var keys = BenchKeys.ForNewRun(options.Keys);
        var value = BenchKeys.RandomValue(options.ValueBytes);
        var workers = Enumerable.Range(0, options.Workers)
            .Select(number => new BenchWorker(number, options, keys, value, channels, context.Timeout))
            .ToArray();
        try
        {
            if (options.Operation != BenchOperation.Write)
            {
                await FillAsync(workers, cancellationToken);
            }

            return await MeasureAsync(workers, cancellationToken);
        }
        finally
        {
            await DeleteKeysAsync(keys);
        }
    }

    // A linearizable read shows that an endpoint reaches a leader, and so prevents a useless run.
    private async Task<IReadOnlyList<Endpoint>> FindAvailableEndpointsAsync(CancellationToken cancellationToken)
    {
        var request = new RangeRequest { Key = ByteString.CopyFromUtf8(BenchKeys.Folder) };
        var endpoints = await context.FindEndpointsAsync(cancellationToken);
        var checks = await Task.WhenAll(endpoints.Select(endpoint =>
            context.TryCallAsync(endpoint, (channel, call) => channel.Store.RangeAsync(request, call), cancellationToken)));
        var failures = checks.Select(check => check.Failure).OfType<CommandFailure>().ToArray();
        if (failures.Length == checks.Length)
        {
            throw new CommandFailure(
                failures[0].ExitCode, string.Join(' ', failures.Select(failure => failure.Message)));
        }

        foreach (var failure in failures)
        {
            context.WriteWarning($"{failure.Message} Continuing without it.");
        }

        return [.. endpoints.Where((_, index) => checks[index].Failure is null)];
    }

    private static async Task FillAsync(BenchWorker[] workers, CancellationToken cancellationToken)
    {
        try
        {
            await Task.WhenAll(workers.Select(worker => worker.FillAsync(cancellationToken)));
        }
        catch (RpcException exception)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw CommandFailure.Unreachable(
                $"The keys to read could not be written ({exception.StatusCode}): {exception.Status.Detail}");
        }
    }

    private async Task<BenchReport> MeasureAsync(BenchWorker[] workers, CancellationToken cancellationToken)
    {
        var counters = new BenchCounters();
        var window = new BenchWindow(options.Warmup, options.Duration);
        var work = Task.WhenAll(workers.Select(worker => worker.RunAsync(window, counters, cancellationToken)));
        await ShowProgressAsync(window, counters, work, cancellationToken);
        window.Close();
        await work;
        if (counters.Latencies.Count == 0)
        {
            var reasons = string.Join(", ", counters.Failures.Select(failure => $"{failure.Value} {failure.Key}"));
            throw CommandFailure.Unreachable(
                $"No operation succeeded{(reasons.Length == 0 ? " in the time measured" : $": {reasons}")}.");
        }

        return new BenchReport(options, window.Elapsed, counters);
    }

    private async Task ShowProgressAsync(
        BenchWindow window, BenchCounters counters, Task work, CancellationToken cancellationToken)
    {
        while (!window.IsOver && !cancellationToken.IsCancellationRequested)
        {
            await Task.WhenAny(work, Task.Delay(ProgressInterval, cancellationToken));
            if (context.Environment.ErrorIsTerminal)
            {
                var elapsed = window.Elapsed.TotalSeconds;
                var totalSeconds = options.Duration.TotalSeconds;
                var rate = elapsed > 0 ? counters.Latencies.Count / elapsed : 0;
                var line = $"\r{elapsed:F0}s of {totalSeconds:F0}s  {rate:F0} operations/s  {counters.Failed} failed ";
                await context.Environment.Error.WriteAsync(line);
            }
        }

        if (context.Environment.ErrorIsTerminal)
        {
            await context.Environment.Error.WriteLineAsync();
        }
    }

    private async Task DeleteKeysAsync(BenchKeys keys)
    {
        var prefix = ByteString.CopyFromUtf8(keys.Prefix);
        var request = new DeleteRangeRequest { Key = prefix, RangeEnd = StoreKey.EndOfPrefix(prefix) };
        try
        {
            await context.CallAsync(
                Effect.Changes,
                (channel, call) => channel.Store.DeleteRangeAsync(request, call),
                CancellationToken.None);
        }
        catch (CommandFailure failure)
        {
            context.WriteWarning(keys.DescribeLeftovers(failure.Message));
        }
    }
}
