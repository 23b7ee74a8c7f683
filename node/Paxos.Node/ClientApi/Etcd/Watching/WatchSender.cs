using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Watching;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Sends the responses of one etcd Watch stream. A revision too large to buffer is streamed from a view (a read snapshot on a learner).
/// </summary>
/// <remarks>
/// A response is written as its head (the <c>WatchResponse</c> without events) and then the encoded events, so that streams can share one
/// encoding of the same events. <c>framing</c> wraps both in a gRPC message or a JSON line, and needs the events' total length first. If
/// the watch set etcd's <c>fragment</c> option, a large response is split into several.
/// </remarks>
internal sealed class WatchSender(WatchStream stream, PieceWriter writer, ServerCallContext context, EtcdStore store, ViewOpener views)
{
    private readonly WatchFraming framing = new(context.GetHttpContext(), writer);

    /// <summary>Sends until the stream ends. Responses that are ready together are flushed together.</summary>
    public async Task SendAsync(CancellationToken cancellation)
    {
        try
        {
            while (await stream.TakeAsync() is { Count: > 0 } replies)
            {
                for (var index = 0; index < replies.Count; index++)
                {
                    await SendAsync(replies[index], cancellation);
                }

                await writer.FlushAsync();
            }
        }
        catch when (framing.IsInResponse)
        {
            // No error status can follow a half-written response, so the stream is reset.
            SlowCallers.Reset(context.GetHttpContext());
            throw;
        }
    }

    private async ValueTask SendAsync(WatchReply reply, CancellationToken cancellation)
    {
        if (WatchResponses.FindFailure(reply) is { } failure)
        {
            await writer.FlushAsync();
            throw new RpcException(failure);
        }

        var head = WatchResponses.ToHead(reply, store);
        var length = 0L;
        for (var index = 0; index < reply.Batches.Count; index++)
        {
            length += EncodedEvents.Of(reply.Batches[index], framing.IsJson).Length + (index > 0 ? framing.SeparatorBytes : 0);
        }

        if (reply.Kind == WatchReplyKind.LargeRevision)
        {
            reply.HasFailed = !await TryStreamAsync(reply, head, cancellation);
        }
        else if (length >= WatchFragments.BytesMax && reply.Request.AllowsFragments)
        {
            await SendFragmentsAsync(reply, head);
        }
        else
        {
            await framing.BeginAsync(head, length);
            for (var index = 0; index < reply.Batches.Count; index++)
            {
                await framing.WriteAsync(EncodedEvents.Of(reply.Batches[index], framing.IsJson));
            }

            await framing.EndAsync();
        }
    }

    private async Task SendFragmentsAsync(WatchReply reply, WatchResponse head)
    {
        var parts = WatchFragments.Split(reply.Batches.SelectMany(batch => batch.Changes));
        foreach (var part in parts)
        {
            head.Fragment = part != parts[^1];
            await EncodeAndSendAsync(head, part.ToAsyncEnumerable);
        }
    }

    // No other stream shares these events, so their encoding is not cached. A first pass computes the response's length.
    private async Task EncodeAndSendAsync(WatchResponse head, Func<IAsyncEnumerable<Change>> readChanges)
    {
        long length = -framing.SeparatorBytes;
        await foreach (var change in readChanges())
        {
            length += framing.SeparatorBytes + EncodedEvents.Of([change], framing.IsJson).Length;

            // Reports progress, so that the stream is not evicted as stalled.
            stream.OnBytesTaken();
        }

        await framing.BeginAsync(head, length);
        await foreach (var change in readChanges())
        {
            await framing.WriteAsync(EncodedEvents.Of([change], framing.IsJson));
        }

        await framing.EndAsync();
    }

    /// <returns>False if nothing was sent, because the revision cannot be read now. The watch's next read reports why.</returns>
    private async Task<bool> TryStreamAsync(WatchReply reply, WatchResponse head, CancellationToken cancellation)
    {
        var credentials = ((WatchOwner)reply.Request.Caller).Credentials;
        var isViewOpen = false;
        try
        {
            using var source =
                await views.OpenAsync(context, credentials, [new(reply.Source, Scan.EventsField)], opened: null, cancellation);
            isViewOpen = true;
            source.FlushBeforeWait = writer.FlushAsync;
            for (var remainingBytes = source.Sizes[0].Bytes; remainingBytes > 0;)
            {
                var length = reply.Request.AllowsFragments ? await source.PeekEntriesAsync() : remainingBytes;
                remainingBytes -= length;
                head.Fragment = remainingBytes > 0;
                await (framing.IsJson ? SendAsJsonAsync(head, source, length) : SendAsProtobufAsync(head, source, length));
            }
        }
        catch (RpcException) when (!isViewOpen)
        {
            return false;
        }
        catch (RpcException compacted) when (compacted.StatusCode == StatusCode.OutOfRange)
        {
            // Closes the stream so that the client resumes its watches. The affected watch then gets the compaction error.
            throw new RpcException(new Status(StatusCode.Unavailable, "etcdserver: a revision was compacted while it was being sent"));
        }

        return true;
    }

    private async Task SendAsProtobufAsync(WatchResponse head, StreamedResponse source, long length)
    {
        await framing.BeginAsync(head, length);
        while (length > 0)
        {
            var piece = await source.ReadAsync(length);
            length -= piece.Length;
            await writer.WriteAsync(new(piece));
        }

        await framing.EndAsync();
    }

    // The source holds protobuf, and converting it to JSON takes two passes. A fragment is buffered for that; a whole revision is too
    // large, so it is read twice.
    private async Task SendAsJsonAsync(WatchResponse head, StreamedResponse source, long length)
    {
        if (length < source.Sizes[0].Bytes)
        {
            var fragment = await Read().ToListAsync();
            await EncodeAndSendAsync(head, fragment.ToAsyncEnumerable);
            return;
        }

        await EncodeAndSendAsync(head, () =>
        {
            source.Rewind();
            return Read();
        });

        IAsyncEnumerable<Change> Read() => source.ReadEntriesAsync(length).Select(entry => ProtobufEvents.Parse(entry.Span));
    }
}
