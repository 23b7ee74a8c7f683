using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Cli.Etcdctl.Watching;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Mirroring;

/// <summary>Copies the keys of one revision to another cluster, and then each later revision as a transaction.</summary>
internal sealed class Mirror(
    CommandContext source, StoreConnection destination, ByteString prefix, ByteString destinationPrefix, int operationsMax)
{
    // A request may have 1.5 MiB; the rest is reserved for its framing.
    private const int TransactionBytesMax = 1_500_000;

    // A range request can limit only the number of keys, not bytes, so each page's limit is estimated from the previous page's size.
    private const int FirstPageKeys = 16;
    private const int PageKeysMax = 1_000;
    private const long PageBytes = 8 << 20;

    private readonly ByteString rangeStart = prefix.IsEmpty ? StoreKey.Smallest : prefix;
    private readonly ByteString rangeEnd = StoreKey.EndOfPrefix(prefix);
    private long written;

    // The first revision that the destination may lack; 0 until the copy is complete.
    private long nextRevision;

    /// <summary>The number of puts and deletions so far.</summary>
    public long Written => Interlocked.Read(ref written);

    private string ResumeHint =>
        nextRevision == 0 ? "The initial copy is incomplete; run make-mirror again." : $"Continue with --rev {nextRevision}.";

    /// <param name="revision">The first revision to mirror; 0 or 1: all keys are copied first.</param>
    /// <exception cref="CommandFailure">A request was refused, a write got no response, or needed revisions are compacted.</exception>
    public async Task RunAsync(long revision, CancellationToken cancellationToken)
    {
        // A wrong address fails here. Later on, the mirror waits for an unavailable cluster.
        var probe = new RangeRequest { Key = rangeStart, CountOnly = true };
        var sourceHeader = (await ReadAsync(source.Connection, probe, cancellationToken)).Header;
        var destinationHeader = (await ReadAsync(destination, probe, cancellationToken)).Header;
        if (sourceHeader.ClusterId == destinationHeader.ClusterId && destinationPrefix.Span.StartsWith(prefix.Span))
        {
            // Only a warning, because two separate etcd clusters with the same settings have the same ID.
            source.WriteWarning($"Both clusters have the id {sourceHeader.ClusterId:x}. If they are the same cluster, stop now: "
                + "keys would be copied in a loop.");
        }

        try
        {
            nextRevision = revision > 1 ? revision : await CopyAsync(sourceHeader.Revision, cancellationToken);
            var watch = new ResumingWatch(
                new() { Key = rangeStart, RangeEnd = rangeEnd, StartRevision = nextRevision, ProgressNotify = true });
            var lastResponse = await source.RetryAsync(
                () => watch.FollowAsync(source, response => ApplyAsync(response, cancellationToken), cancellationToken), cancellationToken);
            throw new EtcdctlFailure(
                EtcdctlExitCode.Error,
                $"{ResumingWatch.CancelReason(lastResponse)}. Delete the mirrored keys, and start again without --rev.");
        }
        catch (OperationCanceledException)
        {
            source.WriteWarning($"Stopped. {ResumeHint}");
            throw;
        }
    }

    private static Task<RangeResponse> ReadAsync(StoreConnection connection, RangeRequest request, CancellationToken cancellationToken) =>
        connection.CallAsync(Effect.None, (channel, options) => channel.Etcd.Keys.RangeAsync(request, options), cancellationToken);

    // Returns the next revision.
    private async Task<long> CopyAsync(long revision, CancellationToken cancellationToken)
    {
        var request = new RangeRequest { Key = rangeStart, RangeEnd = rangeEnd, Revision = revision, Limit = FirstPageKeys };
        while (true)
        {
            var page = await source.RetryAsync(() => ReadAsync(source.Connection, request, cancellationToken), cancellationToken);
            await WriteAsync(page.Kvs.Select(pair => new Event { Kv = pair }), cancellationToken);
            if (!page.More)
            {
                source.WriteWarning($"Copied revision {revision} (keys: {Written}). Now mirroring later changes.");
                return revision + 1;
            }

            request.Key = StoreKey.After(page.Kvs[^1].Key);
            request.Limit = Math.Clamp(PageBytes * page.Kvs.Count / page.CalculateSize(), 1, Math.Min(PageKeysMax, request.Limit * 2));
        }
    }

    private async Task<bool> ApplyAsync(WatchResponse response, CancellationToken cancellationToken)
    {
        foreach (var changes in response.Events.GroupBy(change => change.Kv.ModRevision))
        {
            await WriteAsync(changes, cancellationToken);
            nextRevision = changes.Key + 1;
        }

        return true;
    }

    private async Task WriteAsync(IEnumerable<Event> changes, CancellationToken cancellationToken)
    {
        var batch = new TxnRequest();
        var bytes = 0;
        foreach (var change in changes)
        {
            var key = ByteString.CopyFrom([.. destinationPrefix.Span, .. change.Kv.Key.Span[prefix.Length..]]);
            if (key.IsEmpty)
            {
                source.WriteWarning($"Skipped {GoText.Quote(prefix.Span)}: this key equals --prefix, so removing the prefix "
                    + "would leave an empty key.");
                continue;
            }

            var operation = change.Type == Event.Types.EventType.Put
                ? new RequestOp { RequestPut = new PutRequest { Key = key, Value = change.Kv.Value } }
                : new RequestOp { RequestDeleteRange = new DeleteRangeRequest { Key = key } };
            var size = 1 + CodedOutputStream.ComputeMessageSize(operation);
            if (batch.Success.Count == operationsMax || bytes + size > TransactionBytesMax)
            {
                await CommitAsync(batch, cancellationToken);
                batch = new TxnRequest();
                bytes = 0;
            }

            batch.Success.Add(operation);
            bytes += size;
        }

        await CommitAsync(batch, cancellationToken);
    }

    // A write with an unknown outcome stops the mirror: it could still be applied after later writes, and leave a stale value.
    private async Task CommitAsync(TxnRequest batch, CancellationToken cancellationToken)
    {
        if (batch.Success.Count == 0)
        {
            return;
        }

        try
        {
            await source.RetryAsync(() => destination.RunAsync(Effect.Changes, SendAsync, cancellationToken), cancellationToken);
            Interlocked.Add(ref written, batch.Success.Count);
        }
        catch (CommandFailure failure)
        {
            throw new EtcdctlFailure(EtcdctlExitCode.Error, $"{failure.Message} {ResumeHint}");
        }

        // Send a single put without a transaction, whose overhead would push a maximum-size value over the request limit.
        async Task<IMessage> SendAsync(EndpointChannel channel, CallOptions options) => batch.Success is [{ RequestPut: { } put }]
            ? await channel.Etcd.Keys.PutAsync(put, options)
            : await channel.Etcd.Keys.TxnAsync(batch, options);
    }
}
