using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.Protos.Etcd;
using Paxos.Protocol.Store;
using Paxos.Protocol.Watching;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Sends the responses of one etcd Watch stream. A revision too large to buffer is streamed from a view (a read snapshot on a learner).
/// </summary>
internal sealed class WatchSender(WatchStream stream, PieceWriter writer, ServerCallContext context, EtcdStore store, ViewOpener views)
{
    private readonly WatchFraming framing = new(context.GetHttpContext(), writer);

    /// <summary>Sends until the stream ends. Responses that are ready together are flushed together.</summary>
    public async Task SendAsync(CancellationToken ended)
    {
        try
        {
            while (await stream.TakeAsync() is { Count: > 0 } replies)
            {
                for (var index = 0; index < replies.Count; index++)
                {
                    await SendAsync(replies[index], ended);
                }

                await writer.FlushAsync();
            }
        }
        catch when (framing.IsInResponse)
        {
            SlowCallers.Reset(context.GetHttpContext());
            throw;
        }
    }

    private async ValueTask SendAsync(WatchReply reply, CancellationToken ended)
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
            reply.HasFailed = !await TryStreamAsync(reply, head, ended);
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
            await SendEachAsync(head, part.ToAsyncEnumerable);
        }
    }

    // These events are not shared, so each is encoded only when it is sent. A first pass computes the response's length.
    private async Task SendEachAsync(WatchResponse head, Func<IAsyncEnumerable<Change>> read)
    {
        long length = -framing.SeparatorBytes;
        await foreach (var change in read())
        {
            length += framing.SeparatorBytes + EncodedEvents.Of([change], framing.IsJson).Length;
            stream.OnBytesTaken();
        }

        await framing.BeginAsync(head, length);
        await foreach (var change in read())
        {
            await framing.WriteAsync(EncodedEvents.Of([change], framing.IsJson));
        }

        await framing.EndAsync();
    }

    /// <returns>False if nothing was sent, because the revision cannot be read now. The watch's next read reports why.</returns>
    private async Task<bool> TryStreamAsync(WatchReply reply, WatchResponse head, CancellationToken ended)
    {
        var credentials = ((WatchOwner)reply.Request.Caller).Credentials;
        var hasBegun = false;
        try
        {
            using var source = await views.OpenAsync(context, credentials, [new(reply.Source, Scan.EventsField)], opened: null, ended);
            hasBegun = true;
            for (var left = source.Sizes[0].Bytes; left > 0;)
            {
                var length = reply.Request.AllowsFragments ? await source.PeekEntriesAsync() : left;
                left -= length;
                head.Fragment = left > 0;
                await (framing.IsJson ? ConvertAsync(head, source, length) : CopyAsync(head, source, length));
            }
        }
        catch (RpcException) when (!hasBegun)
        {
            return false;
        }
        catch (RpcException lost) when (lost.StatusCode == StatusCode.OutOfRange)
        {
            // Closes the stream so that the client resumes its watches. This one then gets the compaction error.
            throw new RpcException(new Status(StatusCode.Unavailable, "etcdserver: a revision was compacted while it was being sent"));
        }

        return true;
    }

    private async Task CopyAsync(WatchResponse head, StreamedResponse source, long length)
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

    private async Task ConvertAsync(WatchResponse head, StreamedResponse source, long length)
    {
        if (length < source.Sizes[0].Bytes)
        {
            var fragment = await Read().ToListAsync();
            await SendEachAsync(head, fragment.ToAsyncEnumerable);
            return;
        }

        await SendEachAsync(head, () =>
        {
            source.Rewind();
            return Read();
        });

        IAsyncEnumerable<Change> Read() => source.ReadEntriesAsync(length).Select(entry => ProtobufEvents.Parse(entry.Span));
    }
}
