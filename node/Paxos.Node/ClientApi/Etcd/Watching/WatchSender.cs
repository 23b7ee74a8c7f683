using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Answers;
using Paxos.Node.Protos.Etcd;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Sends what waits in the outbox of one stream to its caller.</summary>
internal sealed class WatchSender(
    WatchOutbox outbox, IServerStreamWriter<WatchResponse> target, ServerCallContext context, ViewOpener views, SlowCallers callers)
{
    /// <summary>How long a caller may take nothing while the memory of watches is short.</summary>
    public static readonly TimeSpan StallTime = TimeSpan.FromSeconds(10);

    /// <summary>Sends until the stream ends.</summary>
    public async Task SendAsync()
    {
        while (true)
        {
            var item = await outbox.TakeAsync();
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
                foreach (var response in item.MaySplit ? WatchFragments.Split(item.Response) : [item.Response])
                {
                    await WriteAsync(response);
                }
            }

            outbox.OnSent(item);
        }
    }

    // A caller that does not read loses nothing and may stay, unless others lack the memory that it holds.
    private async ValueTask WriteAsync(WatchResponse response)
    {
        var write = target.WriteAsync(response, outbox.Ended);
        while (!write.IsCompleted)
        {
            await write.WaitAsync(StallTime, callers.Clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!write.IsCompleted && outbox.IsMemoryShort)
            {
                var reason = $"its caller took no events for {StallTime.TotalSeconds} s while the memory for watches was used up";
                throw await callers.EndAsync(context.GetHttpContext(), write, reason);
            }
        }

        await write;
    }

    /// <returns>False if nothing was sent, because the revision cannot be read now. The watch finds out why with its next read.</returns>
    private async Task<bool> TrySendAsync(WatchOutbox.Item item, WatchOutbox.LargeRevision large)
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
