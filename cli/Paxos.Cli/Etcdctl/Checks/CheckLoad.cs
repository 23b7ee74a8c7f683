using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Cli.Bench;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Checks;

/// <summary>The workload of <c>paxosctl check</c>, which writes new keys.</summary>
/// <param name="KeyBytes">The length of a key without the prefix.</param>
internal sealed record CheckLoad(LoadPlan Plan, int KeyBytes, int ValueBytes)
{
    // One error already fails the check, and the remaining writes might each wait for a timeout.
    private const int FailuresPerWorkerMax = 10;
    private const int RandomKeyBytes = 10;

    /// <summary>No write is in flight on return, also after a cancellation, so that all keys can be deleted.</summary>
    public async Task<LoadResult> RunAsync(
        CommandContext context, ByteString prefix, IReadOnlyList<Endpoint> endpoints, CancellationToken cancellationToken)
    {
        using var channels = new BenchChannels(endpoints, Plan.Workers, context.Timeout);
        var value = ByteString.CopyFrom(new byte[ValueBytes]);

        // Connecting is not measured. An endpoint that fails here has its writes counted as errors.
        var probe = new RangeRequest { Key = prefix, Serializable = true };
        var options = new CallOptions(deadline: DateTime.UtcNow + context.Timeout, cancellationToken: cancellationToken);
        await Task.WhenAny(Task.WhenAll(channels.All.Select(channel => channel.Etcd.Keys.RangeAsync(probe, options).ResponseAsync)));
        var loop = new ClosedLoop(channels, Plan with { FailuresPerWorkerMax = FailuresPerWorkerMax })
        {
            NameError = (channel, failure) => channel.ToCallFailure(failure).Reason,
            Progress = context.Environment,
        };
        var result = await loop.RunAsync((_, channel) => PutAsync(channel), cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        return result;

        Task PutAsync(EndpointChannel channel)
        {
            byte[] key = [.. prefix.Span, .. new byte[KeyBytes]];
            Random.Shared.NextBytes(key.AsSpan(prefix.Length, RandomKeyBytes));
            var request = new PutRequest { Key = UnsafeByteOperations.UnsafeWrap(key), Value = value };
            return channel.RunAsync(
                (target, call) => target.Etcd.Keys.PutAsync(request, call).ResponseAsync,
                new CallOptions(deadline: DateTime.UtcNow + context.Timeout));
        }
    }
}
