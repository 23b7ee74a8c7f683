using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Cli.Bench;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Checks;

/// <summary>The workload of <c>paxosctl check</c>, which writes new keys.</summary>
/// <param name="KeyBytes">The length of a key without the prefix.</param>
internal sealed record CheckPlan(int Clients, int KeyBytes, int ValueBytes)
{
    public long Keys { get; init; } = long.MaxValue;

    public TimeSpan Duration { get; init; } = TimeSpan.MaxValue;

    /// <inheritdoc cref="LoadPlan.Interval"/>
    public TimeSpan Interval { get; init; }
}

/// <param name="Errors">The number of failed writes for each reason.</param>
internal sealed record CheckResult(LatencyHistogram Latencies, TimeSpan Elapsed, IReadOnlyDictionary<string, long> Errors);

/// <summary>Runs the writes of a check, once.</summary>
internal sealed class CheckLoad(CommandContext context, ByteString prefix, CheckPlan plan)
{
    // One error already fails the check, and the remaining writes might each wait for a timeout.
    private const int FailuresPerWorkerMax = 10;
    private const int RandomKeyBytes = 10;

    /// <summary>No write is in flight on return, also after a cancellation, so that all keys can be deleted.</summary>
    public async Task<CheckResult> RunAsync(IReadOnlyList<Endpoint> endpoints, CancellationToken cancellationToken)
    {
        using var channels = new BenchChannels(endpoints, plan.Clients, context.Timeout);
        var value = ByteString.CopyFrom(new byte[plan.ValueBytes]);

        // Connecting is not measured. An endpoint that fails here has its writes counted as errors.
        var probe = new RangeRequest { Key = prefix, Serializable = true };
        var options = new CallOptions(deadline: DateTime.UtcNow + context.Timeout, cancellationToken: cancellationToken);
        await Task.WhenAny(Task.WhenAll(channels.All.Select(channel => channel.Etcd.Keys.RangeAsync(probe, options).ResponseAsync)));
        var limits = new LoadPlan(plan.Clients) { Requests = plan.Keys, Duration = plan.Duration, Interval = plan.Interval };
        var loop = new ClosedLoop(channels, limits with { FailuresPerWorkerMax = FailuresPerWorkerMax })
        {
            NameError = (channel, failure) => channel.ToCallFailure(failure).Reason,
            Progress = context.Environment,
        };
        var result = await loop.RunAsync((_, channel) => PutAsync(channel), cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        return new CheckResult(result.Latencies, result.Elapsed, result.Errors);

        Task PutAsync(EndpointChannel channel)
        {
            byte[] key = [.. prefix.Span, .. new byte[plan.KeyBytes]];
            Random.Shared.NextBytes(key.AsSpan(prefix.Length, RandomKeyBytes));
            var request = new PutRequest { Key = UnsafeByteOperations.UnsafeWrap(key), Value = value };
            return channel.RunAsync(
                (target, call) => target.Etcd.Keys.PutAsync(request, call).ResponseAsync,
                new CallOptions(deadline: DateTime.UtcNow + context.Timeout));
        }
    }
}
