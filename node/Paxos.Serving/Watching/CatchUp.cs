using Paxos.Primitives.Scheduling;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Serves lagging watches (etcd's unsynced watchers) until the <see cref="SharedFeed"/>, the single read of changes for all synced watches,
/// can take over: those that start in the past, whose events did not fit into memory, or that hit a very large revision. Identical reads
/// are shared, and connections are queued fairly.
/// </summary>
/// <remarks>
/// Watches with the same range, options and position (next revision) form a group, which waits in a queue. <c>Advance</c> reads one page of
/// changes per group. Each watch then joins the feed if it has caught up, and is queued again otherwise. A watch is parked, outside the
/// queues, while the buffered replies of its stream or connection are at their memory limit. That memory is tracked in accounts: a stream's
/// <c>Account</c> has its connection's as <c>Parent</c>.
/// </remarks>
internal sealed class CatchUp(WatchHub hub)
{
    private static readonly Comparer<GroupKey> Order = Comparer<GroupKey>.Create(static (one, other) =>
        (one.Position, one.Options, one.NeedsMemory).CompareTo((other.Position, other.Options, other.NeedsMemory)) is not 0 and var order
            ? order
            : KeyRanges.Order.Compare(one.Keys, other.Keys));

    // A scan of so few revisions costs less than waiting for other watches would.
    private const long ShortLagMax = 64;
    private const int LongScansMax = 3;

    // Each pass takes the watches that lag by up to this many revisions, so that a short way does not wait for a long one.
    private static readonly long[] PassLags = [ShortLagMax, 4_096, 65_536, long.MaxValue];

    private readonly SortedDictionary<GroupKey, (LinkedList<Watch> Watches, FairQueue<GroupKey>.Place Place)> groups = new(Order);

    // A group of watches that need the same read awaits memory if its events did not fit before. Untried groups are read even while memory
    // is low, because their events may fit into each stream's guaranteed memory.
    private readonly FairQueue<GroupKey> untried = new();
    private readonly FairQueue<GroupKey> awaitingMemory = new();
    private readonly SharedPass[] passes = [.. PassLags.Select(lag => new SharedPass(hub, gathers: lag > ShortLagMax))];
    private int recentLongScans;
    private int readsInFlight;
    private bool lastReadAwaitedMemory;

    /// <summary>Whether a watch with a responsive caller is waiting for the node's memory.</summary>
    public bool IsStarved => awaitingMemory.Count > 0 && hub.Memory.IsShort;

    /// <summary>
    /// Serves a watch that starts in the past. Each separate read of a range scans all changes, so when many wait, ranges share a pass. A
    /// single key needs none, because the learner reads only its history.
    /// </summary>
    public void Start(Watch watch, long revision)
    {
        var pass = passes[Array.FindIndex(PassLags, lag => revision - watch.Position <= lag)];
        var isCrowded = pass.IsBusy || untried.Count >= hub.Limits.CatchUpReadsMax;
        if (watch.Request.Keys.IsSingle || !(isCrowded || (revision - watch.Position > ShortLagMax && !TryBeginLongScan())))
        {
            Add(watch);
            return;
        }

        hub.SetLagging(watch, true);
        pass.Add(watch);
    }

    /// <summary>Serves a watch from its position on, with reads of its own range.</summary>
    public void Add(Watch watch)
    {
        hub.SetLagging(watch, true);
        if (TryPark(watch))
        {
            return;
        }

        var key = KeyOf(watch);
        if (!groups.TryGetValue(key, out var group))
        {
            group = ([], QueueOf(key).Enqueue(new FlowId(string.Empty, watch.Session.Connection), key, bytes: 1));
            groups.Add(key, group);
        }

        watch.MoveTo(group.Watches);
    }

    public void Remove(Watch watch)
    {
        watch.Pass?.Remove(watch);
        var key = KeyOf(watch);
        watch.MoveTo(null);
        if (groups.TryGetValue(key, out var group) && group.Watches.Count == 0)
        {
            groups.Remove(key);
            QueueOf(key).Remove(group.Place);
        }
    }

    /// <summary>Resumes waiting watches after a stream or a connection has released memory.</summary>
    public void OnReleased(EventAccount account)
    {
        if (account.Waiting.Count > 0 && !hub.Memory.IsFull(account))
        {
            AddAll(account.Waiting);
        }
    }

    public void OnLargeRevisionEnded(WatchReply reply)
    {
        if (reply.Watch is not { IsClosed: false } watch)
        {
            return;
        }

        if (reply.HasFailed)
        {
            var retried = new LinkedList<Watch>();
            watch.MoveTo(retried);
            RetryLater(retried);
            return;
        }

        watch.Position = reply.Revision + 1;
        watch.HasEvents = true;
        Add(watch);
    }

    /// <summary>Starts the reads that are due.</summary>
    public void Advance()
    {
        foreach (var pass in passes)
        {
            pass.Advance();
        }

        while (readsInFlight < hub.Limits.CatchUpReadsMax && ChooseQueue() is { } queue)
        {
            lastReadAwaitedMemory = queue == awaitingMemory;
            groups.Remove(queue.Dequeue(), out var group);
            foreach (var watch in group.Watches.ToArray())
            {
                TryPark(watch);
            }

            if (group.Watches.Count > 0)
            {
                Read(group.Watches);
            }
        }
    }

    private static GroupKey KeyOf(Watch watch) => new(watch.Request.Keys, watch.Request.Options, watch.Position, watch.NeedsMemory);

    // Watches that arrive one by one never queue up, so their rate counts too.
    private bool TryBeginLongScan()
    {
        if (recentLongScans == 0)
        {
            hub.Timers.After(SharedPass.GatherMilliseconds, () => recentLongScans = 0);
        }

        return ++recentLongScans <= LongScansMax;
    }

    private FairQueue<GroupKey> QueueOf(GroupKey key) => key.NeedsMemory ? awaitingMemory : untried;

    private FairQueue<GroupKey>? ChooseQueue()
    {
        if (awaitingMemory.Count > 0 && !hub.Memory.IsShort && (untried.Count == 0 || !lastReadAwaitedMemory))
        {
            return awaitingMemory;
        }

        return untried.Count > 0 ? untried : null;
    }

    // Backpressure: read nothing more for a caller that has not consumed its pending replies.
    private bool TryPark(Watch watch)
    {
        var stream = watch.Session.Account;
        if (hub.Memory.IsFull(stream))
        {
            watch.MoveTo(stream.Waiting);
            return true;
        }

        if (watch.NeedsMemory && hub.Memory.IsFull(stream.Parent!))
        {
            watch.MoveTo(stream.Parent!.Waiting);
            return true;
        }

        return false;
    }

    private void AddAll(LinkedList<Watch> watches) => Array.ForEach([.. watches], Add);

    private void RetryLater(LinkedList<Watch> watches)
    {
        if (watches.Count > 0)
        {
            hub.Timers.After(WatchLimits.RetryMilliseconds, () => AddAll(watches));
        }
    }

    private void Read(LinkedList<Watch> watches)
    {
        var first = watches.First!.Value;
        var reservedBytes = hub.Memory.IsShort ? 0 : Math.Max(hub.Limits.ResultBytes, first.LastBytes);
        hub.Memory.Total.Charge(reservedBytes);
        readsInFlight++;
        hub.ReadChanges(first.ReadFrom(first.Position), RequestKind.SerializableRead, result =>
        {
            hub.Memory.Total.Charge(-reservedBytes);
            if (result is FailedResult { Error: StoreError.Compacted })
            {
                hub.Query(new(new StatisticsOperation(), RequestKind.SerializableRead), statistics => OnCompacted(watches, statistics));
                return;
            }

            if (result is ChangesResult changes)
            {
                Deliver(watches, changes, isReserved: reservedBytes > 0);
            }

            EndRead(watches);
        });
    }

    // Watches that made no progress are still in the list.
    private void EndRead(LinkedList<Watch> watches)
    {
        readsInFlight--;
        RetryLater(watches);
    }

    private void Deliver(LinkedList<Watch> watches, ChangesResult result, bool isReserved)
    {
        var selector = new EventSelector(result.Changes, hub.Memory.BufferOf(result));
        foreach (var watch in watches.ToArray())
        {
            // Next is the next revision to read. NextOrder > 0 means that the result ended inside it, so it must be streamed separately.
            if (result.NextOrder > 0)
            {
                BeginLargeRevision(watch, result.Next);
            }
            else if (selector.For(watch) is { } batch && !watch.Session.Replies.TryAdd(watch, batch, result.Next - 1, isReserved))
            {
                Add(watch);
            }
            else if (hub.Feed.IsReachedBy(result))
            {
                watch.Position = result.Next;
                hub.Feed.Join(watch);
            }
            else if (result.Next > watch.Position)
            {
                watch.Position = result.Next;
                Add(watch);
            }
        }
    }

    private void BeginLargeRevision(Watch watch, long revision)
    {
        if (revision < watch.Request.StartRevision)
        {
            watch.Position = revision + 1;
            Add(watch);
            return;
        }

        watch.Position = revision;
        watch.MoveTo(null);
        watch.Session.Replies.Add(new WatchReply(WatchReplyKind.LargeRevision, watch.Id, revision) { Watch = watch });
    }

    // The response may come from another learner, which has not compacted yet. And a watch loses nothing by a compaction before its start.
    private void OnCompacted(LinkedList<Watch> watches, OperationResult? statistics)
    {
        var compactRevision = (statistics as StatisticsResult)?.CompactRevision ?? 0;
        foreach (var watch in watches.Where(watch => watch.Position < compactRevision).ToArray())
        {
            if (compactRevision <= watch.Request.StartRevision)
            {
                watch.Position = compactRevision;
                Add(watch);
            }
            else
            {
                hub.End(watch, new WatchReply(WatchReplyKind.Compacted, watch.Id, compactRevision));
            }
        }

        EndRead(watches);
    }

    private readonly record struct GroupKey(KeyRange Keys, EventOptions Options, long Position, bool NeedsMemory);
}
