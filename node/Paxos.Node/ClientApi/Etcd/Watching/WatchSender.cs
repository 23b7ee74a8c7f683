using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Answers;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.Protos.Etcd;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Sends what waits in the outbox of one stream to its caller.</summary>
internal sealed class WatchSender(
    WatchOutbox outbox, IServerStreamWriter<WatchResponse> target, ServerCallContext context, ViewOpener views, SlowCallers callers)
{
    /// <summary>How long a caller may take nothing while the memory of watches is short.</summary>
    public static readonly TimeSpan StallTime = TimeSpan.FromSeconds(10);

    // As much as the web server takes before it lets a writer wait.
    private const int FlushBytes = 64 << 10;

    private readonly HttpContext http = context.GetHttpContext();
    private readonly List<OutboxItem> unflushed = [];
    private long unflushedBytes;

    /// <summary>Sends until the stream ends. Responses that wait together leave together.</summary>
    public async Task SendAsync()
    {
        var isGrpc = AnswerWriter.IsGrpc(http);
        while (await outbox.TakeAsync() is { } item)
        {
            var size = item.Response.CalculateSize() + item.SharedSize;
            if (!isGrpc || item is not { Failure: null, Large: null } || (item.MaySplit && size >= WatchFragments.BytesMax))
            {
                await FlushAsync();
                await SendAloneAsync(item);
                continue;
            }

            await (http.Response.HasStarted ? Task.CompletedTask : http.Response.StartAsync());
            Write(item, size);
            if (unflushedBytes >= FlushBytes || outbox.IsEmpty)
            {
                await FlushAsync();
            }
        }
    }

    // gRPC's own writer would encode the shared events again.
    private void Write(OutboxItem item, int size)
    {
        var body = http.Response.BodyWriter;
        GrpcHeaders.WritePrefix(body, (uint)size);
        item.Response.WriteTo(body);
        foreach (var events in item.Shared)
        {
            events.WriteTo(body);
        }

        unflushed.Add(item);
        unflushedBytes += size;
    }

    private async ValueTask FlushAsync()
    {
        if (unflushed.Count > 0)
        {
            await WaitAsync(http.Response.BodyWriter.FlushAsync(outbox.Ended).AsTask());
            unflushed.ForEach(outbox.OnSent);
            unflushed.Clear();
            unflushedBytes = 0;
        }
    }

    private async Task SendAloneAsync(OutboxItem item)
    {
        if (item.Failure is { } failure)
        {
            throw new RpcException(failure);
        }

        if (item.Large is { } large)
        {
            large.WasSent.SetResult(await TrySendAsync(item, large));
        }
        else
        {
            foreach (var response in item.MaySplit ? WatchFragments.Split(item.Join()) : [item.Join()])
            {
                await WaitAsync(target.WriteAsync(response, outbox.Ended));
            }
        }

        outbox.OnSent(item);
    }

    // A caller that does not read loses nothing and may stay, unless others lack the memory that it holds.
    private async ValueTask WaitAsync(Task write)
    {
        while (!write.IsCompleted)
        {
            await write.WaitAsync(StallTime, callers.Clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!write.IsCompleted && outbox.IsMemoryShort)
            {
                var reason = $"its caller took no events for {StallTime.TotalSeconds} s while the memory for watches was used up";
                throw await callers.EndAsync(http, write, reason);
            }
        }

        await write;
    }

    /// <returns>False if nothing was sent, because the revision cannot be read now. The watch finds out why with its next read.</returns>
    private async Task<bool> TrySendAsync(OutboxItem item, LargeRevision large)
    {
        AnswerFlow flow;
        try
        {
            Scan[] scans = [new(large.Events, Scan.EventsField)];
            flow = await views.OpenAsync(context, large.Credentials, scans, opened: null, outbox.Ended);
        }
        catch (RpcException)
        {
            return false;
        }

        using (flow)
        {
            var writer = new AnswerWriter(context, callers, outbox.Ended);
            for (var left = flow.Sizes[0].Bytes; left > 0;)
            {
                var length = item.MaySplit ? await flow.PeekEntriesAsync() : left;
                left -= length;
                item.Response.Fragment = left > 0;
                await writer.WriteEventsAsync(item.Response, flow, length);
            }
        }

        return true;
    }
}
