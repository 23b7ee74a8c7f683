using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Answers;
using Paxos.Node.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Users;
using Paxos.Protocol.Store;
using Lock = System.Threading.Lock;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// The responses that wait to be sent to one stream. It is bounded, so a caller that does not read stops only its own watches. May be used
/// from any thread.
/// </summary>
/// <param name="budget">Bounds all outboxes together. A response counts until the caller has taken it.</param>
/// <param name="ended">Cancelled when the stream has ended.</param>
internal sealed class WatchOutbox(ByteBudget budget, CancellationToken ended) : IDisposable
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
    private long charged;
    private bool isDisposed;

    /// <summary>Cancelled when the stream has ended.</summary>
    public CancellationToken Ended => ended;

    public bool IsMemoryShort => budget.IsShort;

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

            // A caller that has taken everything gets a small response whatever others hold.
            var item = new Item(response, watcher.Options.AllowsFragments);
            if (!HasRoom || (budget.IsShort && (charged > 0 || item.Size > AnswerBudget.SmallBytesMax)))
            {
                return false;
            }

            Add(watcher, item);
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
                Add(watcher, new Item(response, watcher.Options.AllowsFragments));
            }
        }
    }

    /// <summary>Lets the events of a large revision flow in their turn, and waits for that; returns false if they did not.</summary>
    /// <param name="response">With a marker for the events.</param>
    public Task<bool> TrySendLargeAsync(Watcher watcher, WatchResponse response, ChangesOperation events)
    {
        var large = new LargeRevision(events, watcher.Options.Credentials, new(TaskCreationOptions.RunContinuationsAsynchronously));
        lock (gate)
        {
            if (watcher.IsClosed || isDisposed)
            {
                return Task.FromResult(false);
            }

            Add(watcher, new Item(response, watcher.Options.AllowsFragments) { Large = large });
        }

        return large.WasSent.Task.WaitAsync(ended);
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

    /// <summary>Ends a watch, and with it the stream when all that waits is sent.</summary>
    public void Break(Watcher watcher, Status status)
    {
        lock (gate)
        {
            if (!watcher.IsClosed)
            {
                watcher.IsClosed = true;
                Enqueue(new Item(new WatchResponse(), MaySplit: false) { Failure = status });
            }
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

    /// <summary>Waits for the next response and removes it. <see cref="OnSent"/> must follow.</summary>
    public async ValueTask<Item> TakeAsync()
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

                    return item;
                }

                filled ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                waiter = filled.Task;
            }

            await waiter.WaitAsync(ended);
        }
    }

    /// <summary>Gives the memory of a response back that the caller has taken.</summary>
    public void OnSent(Item item) => Release(item.Size);

    public void Dispose()
    {
        lock (gate)
        {
            Release(charged);
            isDisposed = true;
            while (waiting.TryDequeue(out var item))
            {
                item.Large?.WasSent.SetResult(false);
            }
        }
    }

    private void Release(long size)
    {
        lock (gate)
        {
            if (!isDisposed)
            {
                charged -= size;
                budget.Release(size);
            }
        }
    }

    private void Add(Watcher watcher, Item item)
    {
        watcher.HasSentEvents |= item.Response.Events.Count > 0;
        Enqueue(item);
    }

    private void Enqueue(Item item)
    {
        if (isDisposed)
        {
            return;
        }

        waiting.Enqueue(item);
        bytes += item.Size;
        charged += item.Size;
        budget.Charge(item.Size);
        filled?.TrySetResult();
        filled = null;
    }

    /// <param name="MaySplit">Whether a large response may be sent in fragments.</param>
    internal readonly record struct Item(WatchResponse Response, bool MaySplit)
    {
        public int Size { get; } = Response.CalculateSize();

        /// <summary>What the marker in the response stands for, if it has one.</summary>
        public LargeRevision? Large { get; init; }

        /// <summary>The status that ends the stream, in the place of the response.</summary>
        public Status? Failure { get; init; }
    }

    internal sealed record LargeRevision(ChangesOperation Events, Credentials Credentials, TaskCompletionSource<bool> WasSent);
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
