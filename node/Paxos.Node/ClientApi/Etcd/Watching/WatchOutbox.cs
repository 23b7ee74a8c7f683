using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Answers;
using Paxos.Node.Protos.Etcd;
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
    /// <summary>Responses without shared events after which nothing more is added.</summary>
    public const int ResponsesMax = 1_000;

    /// <summary>
    /// Bytes after which nothing more is added: enough for a few large values, and little even for thousands of callers that do not read.
    /// </summary>
    public const int BytesMax = 1 << 20;

    // The same while half of the budget is free, so that a caller that reads does not fall behind by one burst of large values.
    private const int SpareBytesMax = 4 << 20;

    // A response grows to this size while it waits. That is far below what clients take.
    private const int JoinedBytesMax = 256 << 10;

    // The memory of a response with shared events, and of each further reference to some.
    private const int ItemBytes = 256;
    private const int ReferenceBytes = 16;

    private readonly Lock gate = new();
    private readonly Queue<OutboxItem> waiting = [];
    private readonly Dictionary<SharedEvents, int> held = [];

    // The responses that events may still join: they wait, and no other kind of response waits behind them.
    private readonly Dictionary<long, OutboxItem> open = [];
    private TaskCompletionSource? filled;
    private TaskCompletionSource? emptied;
    private int unsharedCount;
    private long bytes;
    private long sharedBytes;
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
                return unsharedCount < ResponsesMax && bytes + sharedBytes < (2 * budget.Used < budget.Capacity ? SpareBytesMax : BytesMax);
            }
        }
    }

    public bool IsEmpty
    {
        get
        {
            lock (gate)
            {
                return waiting.Count == 0;
            }
        }
    }

    /// <summary>
    /// Adds events to the watch's response that waits, or else in a new one. So a caller that is slower than the store gets fewer and
    /// larger responses, which cost it less.
    /// </summary>
    /// <returns>False when there is no room.</returns>
    public bool TryAdd(Watcher watcher, SharedEvents events, WatchResponses responses)
    {
        lock (gate)
        {
            if (watcher.IsClosed || isDisposed)
            {
                return true;
            }

            if (held.TryGetValue(events, out var holds) ? bytes >= SpareBytesMax : !Admits(events.Size))
            {
                return false;
            }

            var revision = events.Events[^1].Kv.ModRevision;
            if (!open.TryGetValue(watcher.Id, out var item) || item.SharedSize + events.Size > JoinedBytesMax)
            {
                item = new(responses.Progress(watcher.Id, revision), watcher.Options.AllowsFragments) { OwnBytes = ItemBytes };
                open[watcher.Id] = item;
                Append(item);
            }

            item.Shared.Add(events);
            (item.Response.Header.Revision, item.SharedSize, watcher.HasSentEvents) = (revision, item.SharedSize + events.Size, true);
            item.OwnBytes += ReferenceBytes;
            Charge(ReferenceBytes);
            held[events] = holds + 1;
            if (holds == 0)
            {
                sharedBytes += events.HeldBytes;
                events.Hold(budget);
            }

            return true;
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

            var item = new OutboxItem(response, watcher.Options.AllowsFragments);
            if (!Admits(item.OwnBytes))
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
                Add(watcher, new OutboxItem(response, watcher.Options.AllowsFragments));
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

            Add(watcher, new OutboxItem(response, watcher.Options.AllowsFragments) { Large = large });
        }

        return large.WasSent.Task.WaitAsync(ended);
    }

    /// <summary>Adds the response to a request; the stream waits for room before it handles further requests.</summary>
    public void AddResponse(WatchResponse response)
    {
        lock (gate)
        {
            Enqueue(new OutboxItem(response, maySplit: false));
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
            Enqueue(new OutboxItem(last, maySplit: false));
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
                Enqueue(new OutboxItem(new WatchResponse(), maySplit: false) { Failure = status });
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
    /// <returns>Null when the stream has ended.</returns>
    public async ValueTask<OutboxItem?> TakeAsync()
    {
        while (!ended.IsCancellationRequested)
        {
            Task waiter;
            lock (gate)
            {
                if (waiting.TryDequeue(out var item))
                {
                    (bytes, unsharedCount) = (bytes - item.OwnBytes, unsharedCount - (item.Shared.Count == 0 ? 1 : 0));
                    if (open.GetValueOrDefault(item.Response.WatchId) == item)
                    {
                        open.Remove(item.Response.WatchId);
                    }

                    AnnounceRoom();
                    return item;
                }

                filled ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                waiter = filled.Task;
            }

            await waiter.WaitAsync(ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return null;
    }

    /// <summary>Gives the memory of a response back that the caller has taken.</summary>
    public void OnSent(OutboxItem item)
    {
        lock (gate)
        {
            if (isDisposed)
            {
                return;
            }

            charged -= item.OwnBytes;
            budget.Release(item.OwnBytes);
            foreach (var events in item.Shared)
            {
                if (--held[events] == 0)
                {
                    held.Remove(events);
                    sharedBytes -= events.HeldBytes;
                    events.Release(budget);
                }
            }

            AnnounceRoom();
        }
    }

    public void Dispose()
    {
        lock (gate)
        {
            budget.Release(charged);
            (isDisposed, charged) = (true, 0);
            foreach (var events in held.Keys)
            {
                events.Release(budget);
            }

            held.Clear();
            open.Clear();
            while (waiting.TryDequeue(out var item))
            {
                item.Large?.WasSent.SetResult(false);
            }
        }
    }

    // A caller that has taken everything gets a small response whatever others hold.
    private bool Admits(int size) => HasRoom && !(budget.IsShort && (charged > 0 || size > AnswerBudget.SmallBytesMax));

    private void AnnounceRoom()
    {
        if (emptied is not null && HasRoom)
        {
            emptied.SetResult();
            emptied = null;
        }
    }

    private void Add(Watcher watcher, OutboxItem item)
    {
        watcher.HasSentEvents |= item.Response.Events.Count > 0;
        Enqueue(item);
    }

    private void Enqueue(OutboxItem item)
    {
        if (isDisposed)
        {
            return;
        }

        // Later events must not overtake it: it may be a report of progress.
        open.Clear();
        unsharedCount++;
        Append(item);
    }

    private void Append(OutboxItem item)
    {
        waiting.Enqueue(item);
        Charge(item.OwnBytes);
        filled?.TrySetResult();
        filled = null;
    }

    private void Charge(int size)
    {
        (bytes, charged) = (bytes + size, charged + size);
        budget.Charge(size);
    }
}
