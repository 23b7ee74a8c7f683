namespace Paxos.Serving.Watching;

/// <summary>
/// Sends a stream's progress notifications (rule X2 in protocol.md). A client resumes after the reported revision, so that must be neither
/// below a watch's start or last event, nor above what any of the stream's watches has received.
/// </summary>
/// <remarks>
/// As in etcd there are two kinds: the answer to a progress request, which covers the whole stream (session), and periodic notifications
/// for idle watches with <c>progress_notify</c>. Both start from the store's current revision, wait until the watches have received all
/// events up to it, and are then queued behind those events.
/// </remarks>
internal sealed class ProgressReporter(WatchHub hub, WatchSession session)
{
    // The revisions that a requested report and the periodic notifications must reach; 0 while none is due.
    private long requested;
    private long periodicRevision;
    private WatchTimer? timer;

    /// <summary>
    /// Whether a report waits for the feed (the shared read of changes for all synced watches) to reach its revision. That wait is short,
    /// so the stream's later requests (create, cancel, progress) queue behind it.
    /// </summary>
    public bool IsWaiting { get; private set; }

    /// <param name="revision">The store's revision after the request arrived.</param>
    public void Request(long revision)
    {
        requested = Math.Max(requested, revision);
        Resume();
    }

    /// <summary>Sends the periodic notifications once the idle watches have reached a revision.</summary>
    public void Notify(long revision)
    {
        periodicRevision = revision;
        Resume();
    }

    /// <summary>Schedules the next notifications, with jitter so that streams do not report at the same time.</summary>
    public void Schedule()
    {
        var interval = hub.Limits.NotifyMilliseconds;
        timer ??= hub.Timers.After(interval + hub.Random.Next(0, interval / 10), () =>
        {
            timer = null;
            session.Commands.Add(new NotifyProgress());
        });
    }

    /// <summary>
    /// Sends the reports whose revision is reached. A progress request first waits for lagging watches to catch up. That can take
    /// long, so unlike the wait for the feed it does not block the stream's later requests.
    /// </summary>
    public void Resume()
    {
        if (IsWaiting || session.IsClosed)
        {
            return;
        }

        if (requested > 0 && session.LaggingCount == 0)
        {
            RespondToRequest();
        }

        if (periodicRevision > 0 && !IsWaiting)
        {
            SendNotifications();
        }
    }

    /// <summary>Called when the feed has reached the awaited revision.</summary>
    public void OnFeedArrived()
    {
        IsWaiting = false;
        Resume();
        session.Commands.Advance();
    }

    public void Close()
    {
        hub.Timers.Cancel(timer);
        if (IsWaiting)
        {
            hub.Feed.Forget(this);
        }
    }

    private void RespondToRequest()
    {
        var watches = session.Watches.Values;

        // A watch's position is the first revision that it has not received.
        var revision = Math.Max(requested, watches.Select(hub.Feed.PositionOf).DefaultIfEmpty().Max() - 1);
        if (!HaveReached(watches, revision))
        {
            return;
        }

        requested = 0;

        // As in etcd, there is no response while a watch waits for a future revision.
        if (watches.Count > 0 && watches.All(watch => watch.Request.StartRevision <= revision))
        {
            session.Replies.Add(new WatchReply(WatchReplyKind.Progress, WatchReply.NoWatch, revision));
        }
    }

    private void SendNotifications()
    {
        var watches = session.Watches.Values.Where(watch => watch.Request.NotifiesProgress && watch.IsSynced).ToList();
        if (!HaveReached(watches.Where(watch => !watch.HasEvents), periodicRevision))
        {
            return;
        }

        periodicRevision = 0;
        foreach (var watch in watches)
        {
            var revision = hub.Feed.PositionOf(watch) - 1;
            if (!watch.HasEvents && watch.Request.StartRevision <= revision)
            {
                session.Replies.Add(new WatchReply(WatchReplyKind.Progress, watch.Id, revision));
            }

            watch.HasEvents = false;
        }
    }

    private bool HaveReached(IEnumerable<Watch> watches, long revision)
    {
        IsWaiting = watches.Any(watch => hub.Feed.PositionOf(watch) <= revision);
        if (IsWaiting)
        {
            hub.Feed.Await(revision, this);
        }

        return !IsWaiting;
    }
}
