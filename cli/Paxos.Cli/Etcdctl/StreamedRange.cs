using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

/// <summary><c>get --stream</c>. With <c>-w simple</c>, keys are printed as they arrive, so any range takes little memory.</summary>
internal sealed class StreamedRange(CommandContext context, EtcdctlPrinter printer, bool valueOnly)
{
    private long keyCount;

    /// <returns>The chunks merged, without the keys that are printed already.</returns>
    /// <exception cref="CommandFailure">The range was not read, or not all of it.</exception>
    public Task<RangeResponse> ReadAsync(RangeRequest request, CancellationToken cancellationToken) =>
        context.RunAsync(Effect.None, (channel, _) => ReadAsync(channel, request, cancellationToken), cancellationToken);

    private async Task<RangeResponse> ReadAsync(EndpointChannel channel, RangeRequest request, CancellationToken cancellationToken)
    {
        var merged = new RangeResponse();
        using var call = channel.Etcd.Keys.RangeStream(request, cancellationToken: cancellationToken);
        try
        {
            while (await MoveNextAsync(call.ResponseStream, cancellationToken))
            {
                merged.MergeFrom(call.ResponseStream.Current.RangeResponse);
                if (printer.Format == OutputFormat.Simple)
                {
                    KeyResponseOutput.WritePairs(printer, merged.Kvs, valueOnly);
                    keyCount += merged.Kvs.Count;
                    merged.Kvs.Clear();
                }
            }
        }
        catch (RpcException failure) when (keyCount > 0 && !cancellationToken.IsCancellationRequested)
        {
            // Do not retry at another endpoint, because that would print the same keys again.
            throw CommandFailure.Unreachable(
                $"{channel.ToCallFailure(failure).Reason}. The list ends after {keyCount} keys and is incomplete: run the command again.");
        }

        return merged;
    }

    private async Task<bool> MoveNextAsync(IAsyncStreamReader<RangeStreamResponse> chunks, CancellationToken cancellationToken)
    {
        try
        {
            return await chunks.MoveNext(cancellationToken).WaitAsync(context.Timeout, cancellationToken);
        }
        catch (TimeoutException)
        {
            throw new RpcException(new Status(StatusCode.DeadlineExceeded, string.Empty));
        }
    }
}
