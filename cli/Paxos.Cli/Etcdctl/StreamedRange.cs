using Grpc.Core;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

/// <summary><c>get --stream</c>. The simple format prints keys as they come, so a range of any size takes little memory.</summary>
internal sealed class StreamedRange(CommandContext context, EtcdctlPrinter printer, bool valueOnly)
{
    private long printed;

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
                    printed += merged.Kvs.Count;
                    merged.Kvs.Clear();
                }
            }
        }
        catch (RpcException failure) when (printed > 0 && !cancellationToken.IsCancellationRequested)
        {
            // Another endpoint would print the same keys again.
            throw CommandFailure.Unreachable(
                $"{channel.ToCallFailure(failure).Reason}. The list ends after {printed} keys and is incomplete: run the command again.");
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
