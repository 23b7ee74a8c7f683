using Paxos.Node.Connections;
using Paxos.Node.Protos.Etcd;
using Lock = System.Threading.Lock;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// The responses that wait to be sent to one stream. It is bounded, so a caller that does not read stops only its own watches. May be used
/// from any thread.
/// </summary>
/// <param name="ended">Cancelled when the stream has ended.</param>
internal sealed class WatchOutbox(CancellationToken ended)
{
    public const int ResponsesMax = 1_000;

    /// <summary>
    /// Bytes after which nothing more is added: enough for a few large values, and little even for thousands of callers that do not read.
    /// </summary>
    public const int BytesMax = 1 << 20;

    private readonly Lock gate = new();
    private readonly Queue<Item> waiting = [];
    private TaskCompletionSource? filled;
    private TaskCompletionSource? emptied;
    private long bytes;

    /// <summary>Cancelled when the stream has ended.</summary>
    public CancellationToken Ended => ended;

    public bool HasRoom
    {
        get
        {
            lock (gate)
            {
                return waiting.Count < ResponsesMax && bytes < BytesMax;
            }
        }
    }

    /// <summary>Adds a watch's response; returns false when there is no room. A response for a watch that has ended is dropped.</summary>
    public bool TryAdd(Watcher watcher, WatchResponse response)
    {
        lock (gate)
        {
            if (watcher.IsClosed)
            {
                return true;
            }

            if (!HasRoom)
            {
                return false;
            }

            Add(watcher, response);
            return true;
        }
    }

    /// <summary>Adds a watch's response even without room: for a sender that waited for room and adds one response at a time.</summary>
    public void AddAfterWait(Watcher watcher, WatchResponse response)
    {
        lock (gate)
        {
            if (!watcher.IsClosed)
            {
                Add(watcher, response);
            }
        }
    }

    /// <summary>Adds the response to a request; the stream waits for room before it handles further requests.</summary>
    public void AddResponse(WatchResponse response)
    {
        lock (gate)
        {
            Enqueue(new Item(response, MaySplit: false));
        }
    }

    /// <summary>Ends a watch with its last response; returns false if it had ended before.</summary>
    public bool TryClose(Watcher watcher, WatchResponse last)
    {
        lock (gate)
        {
            if (watcher.IsClosed)
            {
                return false;
            }

            watcher.IsClosed = true;
            Enqueue(new Item(last, MaySplit: false));
            return true;
        }
    }

    /// <summary>Whether no events were added for a watch since the last check.</summary>
    public bool CheckIdle(Watcher watcher)
    {
        lock (gate)
        {
            var wasIdle = !watcher.HasSentEvents && !watcher.IsClosed;
            watcher.HasSentEvents = false;
            return wasIdle;
        }
    }

    public Task WaitForRoomAsync()
    {
        lock (gate)
        {
            if (HasRoom)
            {
                return Task.CompletedTask;
            }

            emptied ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return emptied.Task.WaitAsync(ended);
        }
    }

    /// <summary>Waits for the next response and removes it; returns it in parts if it is large and the watch allows that.</summary>
    public async Task<IEnumerable<WatchResponse>> TakeAsync()
    {
        while (true)
        {
            Task waiter;
            lock (gate)
            {
                if (waiting.TryDequeue(out var item))
                {
                    bytes -= item.Size;
                    if (HasRoom)
                    {
                        emptied?.TrySetResult();
                        emptied = null;
                    }

                    return item.MaySplit ? WatchFragments.Split(item.Response) : [item.Response];
                }

                filled ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                waiter = filled.Task;
            }

            await waiter.WaitAsync(ended);
        }
    }

    private void Add(Watcher watcher, WatchResponse response)
    {
        watcher.HasSentEvents |= response.Events.Count > 0;
        Enqueue(new Item(response, watcher.Options.AllowsFragments));
    }

    private void Enqueue(Item item)
    {
        waiting.Enqueue(item);
        bytes += item.Size;
        filled?.TrySetResult();
        filled = null;
    }

    private readonly record struct Item(WatchResponse Response, bool MaySplit)
    {
        public int Size { get; } = Response.CalculateSize();
    }
}

/// <summary>Splits large responses for callers that cannot receive them as a whole.</summary>
internal static class WatchFragments
{
    /// <summary>Bytes of a part, unless it is a single event. As in etcd, this is the limit for requests.</summary>
    public const int BytesMax = NodePorts.RequestBytesMax;

    /// <summary>The parts in order; all but the last are marked as fragments.</summary>
    public static IEnumerable<WatchResponse> Split(WatchResponse response)
    {
        if (response.CalculateSize() < BytesMax || response.Events.Count < 2)
        {
            yield return response;
            yield break;
        }

        var part = Begin(response);
        var bytes = 0;
        foreach (var change in response.Events)
        {
            var size = change.CalculateSize();
            if (part.Events.Count > 0 && bytes + size >= BytesMax)
            {
                part.Fragment = true;
                yield return part;
                part = Begin(response);
                bytes = 0;
            }

            part.Events.Add(change);
            bytes += size;
        }

        yield return part;
    }

    private static WatchResponse Begin(WatchResponse whole) => new() { Header = whole.Header, WatchId = whole.WatchId };
}
