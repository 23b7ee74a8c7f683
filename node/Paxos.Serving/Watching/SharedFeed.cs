using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Reads the store's changes once for all synced watches, so that thousands cost a learner no more than one. It long-polls the smallest
/// range that covers them. A new watch outside that range starts another poll, while the earlier poll keeps serving the watches that it
/// covers. So new watches cannot delay existing ones.
/// </summary>
/// <remarks>
/// As in etcd, a synced watch is one that has caught up with the store. A position is the first revision not yet received. The feed polls a
/// learner (a replica of the store) from its position, queues the events on each watch's stream, and moves on to the result's <c>Next</c>
/// revision. A watch whose events do not fit into memory is handed to <c>CatchUp</c>, which reads for it separately until it can rejoin. A
/// reporter is a stream that waits for the feed to reach a revision, to send a progress notification.
/// </remarks>
internal sealed class SharedFeed(WatchHub hub)
{
    // A response costs far more than an extra event in it. So after a large fan-out the feed pauses, to batch more changes.
    private const int UnpacedRepliesMax = 50;
    private const int PauseMicrosecondsPerReply = 60;
    private const int PauseMillisecondsMax = 25;

    private readonly FeedWindow window = new(hub.Limits);
    private readonly WatchSet watches = new();
    private readonly List<ChangesOperation> polls = [];
    private readonly List<(long Revision, ProgressReporter Reporter)> waitingReporters = [];
    private bool isReadingForProgress;
    private bool isPaused;

    // Every synced watch has received all its events below this revision.
    private long position;

    // The position that a learner reported as compacted; 0 for none.
    private long compactedPosition;

    /// <summary>The lowest position with which a watch can join.</summary>
    public long JoinsFrom => watches.Count > 0 ? position : 0;

    public long PositionOf(Watch watch) => watch.IsSynced ? Math.Max(watch.Position, position) : watch.Position;

    /// <summary>
    /// Whether a watch that has received a result can join. One that is far behind must not start an idle feed, or all watches that join
    /// it would have to wait.
    /// </summary>
    public bool IsReachedBy(ChangesResult result) => result.Next >= JoinsFrom && (JoinsFrom > 0 || result.Next > result.Revision);

    public void Join(Watch watch)
    {
        if (watches.Count == 0)
        {
            position = watch.Position;
            compactedPosition = 0;
        }

        watches.Add(watch);
        watch.IsSynced = true;
        hub.SetLagging(watch, false);
    }

    public void Leave(Watch watch)
    {
        watch.Position = PositionOf(watch);
        watches.Remove(watch);
        watch.IsSynced = false;
    }

    /// <summary>
    /// Reads up to a revision without waiting for changes. Resumes the reporter when the feed reaches it or has no watches.
    /// </summary>
    public void Await(long revision, ProgressReporter reporter) => waitingReporters.Add((revision, reporter));

    public void Forget(ProgressReporter reporter) => waitingReporters.RemoveAll(each => each.Reporter == reporter);

    /// <summary>Resumes progress reporters, and starts the reads that are needed.</summary>
    public void Advance()
    {
        if (compactedPosition == position && polls.Count == 0 && watches.Count > 0)
        {
            // The feed's position is the lowest of all, so each watch must check whether its own position is compacted.
            MoveToCatchUp([.. watches.All]);
        }

        ResumeReporters();
        if (watches.Count == 0 || isPaused || compactedPosition == position)
        {
            return;
        }

        if (waitingReporters.Count > 0 && !isReadingForProgress)
        {
            isReadingForProgress = true;
            Read(watches.Keys, RequestKind.SerializableRead);
        }

        if (!IsPolling())
        {
            polls.Add(Read(polls.Count < hub.Limits.NarrowPollsMax ? watches.Keys : KeyRanges.All, RequestKind.Watch));
        }
    }

    private static bool Covers(ChangesOperation read, KeyRange keys, bool needsPrevious, long from) =>
        read.From <= from && (read.ReturnsPrevious || !needsPrevious) && new KeyRange(read.Key, read.RangeEnd).Covers(keys);

    private bool ServesAll(ChangesOperation read) => Covers(read, watches.Keys, watches.NeedsPrevious, position);

    private bool Serves(ChangesOperation read, Watch watch) =>
        Covers(read, watch.Request.Keys, watch.Request.Options.HasFlag(EventOptions.Previous), PositionOf(watch));

    private bool IsPolling()
    {
        foreach (var poll in polls)
        {
            if (ServesAll(poll))
            {
                return true;
            }
        }

        return false;
    }

    private void ResumeReporters()
    {
        while (waitingReporters.Count > 0 && waitingReporters.FindAll(IsReached) is [_, ..] reached)
        {
            waitingReporters.RemoveAll(IsReached);
            reached.ForEach(each => each.Reporter.OnFeedArrived());
        }

        bool IsReached((long Revision, ProgressReporter Reporter) each) => each.Revision < position || watches.Count == 0;
    }

    private ChangesOperation Read(KeyRange keys, RequestKind kind)
    {
        var read = new ChangesOperation(keys.From, keys.RangeEnd, position)
        {
            ReturnsPrevious = watches.NeedsPrevious,
            KnownAccessVersion = hub.Rights.Version,
            SizeDoublings = kind == RequestKind.Watch ? window.Doublings : 0,
        };
        var sentAt = hub.Timers.Now;
        var joiner = new RevisionJoiner(hub, read, (result, omitted) => OnRead(read, kind, sentAt, result, omitted));
        hub.ReadChanges(read, kind, joiner.OnResult);
        return read;
    }

    // omitted covers the keys of a revision that was too large to buffer. Watches on those keys must read it separately.
    private void OnRead(ChangesOperation read, RequestKind kind, Instant sentAt, OperationResult? result, KeyRange? omitted)
    {
        if (kind == RequestKind.Watch)
        {
            polls.Remove(read);
            window.OnResult(read, result, sentAt, hub.Timers.Now);
        }
        else
        {
            isReadingForProgress = false;
        }

        if (result is FailedResult { Error: StoreError.Compacted })
        {
            compactedPosition = read.From >= position ? position : compactedPosition;
        }
        else if (result is not ChangesResult changes || (changes.Next <= read.From && kind != RequestKind.Watch))
        {
            Pause(WatchLimits.RetryMilliseconds);
        }
        else if (watches.Count > 0 && changes.Next > position)
        {
            var buffer = hub.Memory.BufferOf(changes);
            var replies = 0L;
            foreach (var part in read.SizeDoublings > 0 ? window.Split(changes) : [changes])
            {
                replies += watches.Count > 0 && part.Next > position ? Deliver(read, part, buffer, omitted) : 0;
            }

            if (replies > UnpacedRepliesMax && changes.Next > changes.Revision)
            {
                Pause(Math.Min(PauseMillisecondsMax, replies * PauseMicrosecondsPerReply / 1_000));
            }
        }
    }

    /// <returns>How many watches have got events.</returns>
    private long Deliver(ChangesOperation read, ChangesResult result, ResultBuffer buffer, KeyRange? omitted)
    {
        var servesAll = ServesAll(read);
        var lagging = watches.FindOverlapping(omitted);
        var replies = 0L;
        foreach (var (watchers, changes) in watches.Distribute(result.Changes.Where(change => change.Current.ModRevision >= position)))
        {
            var selector = new EventSelector(changes, buffer);
            foreach (var watch in watchers)
            {
                if ((servesAll || Serves(read, watch)) && selector.For(watch) is { } batch)
                {
                    replies++;
                    if (!watch.Session.Replies.TryAdd(watch, batch, batch.Changes[^1].Current.ModRevision, isReserved: false))
                    {
                        lagging.Add(watch);
                    }
                }
            }
        }

        MoveToCatchUp(lagging);
        position = servesAll ? result.Next : AdvanceServedWatches(read, result.Next);
        return replies;
    }

    /// <returns>The lowest position afterwards.</returns>
    private long AdvanceServedWatches(ChangesOperation read, long next)
    {
        var lowest = next;
        foreach (var watch in watches.All)
        {
            watch.Position = Serves(read, watch) ? Math.Max(watch.Position, next) : watch.Position;
            lowest = Math.Min(lowest, PositionOf(watch));
        }

        return lowest;
    }

    private void MoveToCatchUp(List<Watch> lagging)
    {
        foreach (var watch in lagging)
        {
            Leave(watch);
            hub.CatchUp.Add(watch);
        }
    }

    private void Pause(long milliseconds)
    {
        if (!isPaused)
        {
            isPaused = true;
            hub.Timers.After(milliseconds, () => isPaused = false);
        }
    }
}
