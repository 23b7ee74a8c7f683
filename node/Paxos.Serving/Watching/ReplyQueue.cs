namespace Paxos.Serving.Watching;

/// <summary>
/// Buffers the replies of one watch stream (session) until its caller has read them, and charges their memory to the stream's account.
/// </summary>
/// <remarks>
/// The host (the server code that writes to the stream) gets replies from <c>Take</c>, which moves them from <c>waiting</c> to
/// <c>sending</c>; <c>OnSent</c> frees them. If there were none, the next <c>Add</c> wakes the host. While a watch's last reply with events
/// (<c>OpenReply</c>) is still waiting, further events are merged into it. <c>completeTo</c> is the revision up to which the watch then has
/// all its events.
/// </remarks>
internal sealed class ReplyQueue(WatchHub hub, WatchSession session)
{
    // The memory of a reply, and of each reference to events.
    private const int ReplyBytes = 256;
    private const int ReferenceBytes = 16;

    private readonly Queue<WatchReply> waiting = new();
    private readonly List<WatchReply> sending = [];
    private bool isHostWaiting;
    private long lastReplyNumber;

    // The number of the last reply without events. Later events must not be merged into a reply before it, because it may report progress.
    private long lastBarrier;

    /// <summary>How long the caller has read nothing of the replies being sent.</summary>
    public int StalledSeconds { get; set; }

    public bool IsSending => sending.Count > 0;

    /// <summary>Whether a revision that is too large to buffer is being streamed.</summary>
    public bool IsSendingLarge => sending is [{ Kind: WatchReplyKind.LargeRevision }];

    public void Add(WatchReply reply)
    {
        reply.Number = ++lastReplyNumber;
        lastBarrier = reply.Kind == WatchReplyKind.Events ? lastBarrier : lastReplyNumber;
        waiting.Enqueue(reply);
        session.Account.Charge(ReplyBytes);
        if (isHostWaiting)
        {
            isHostWaiting = false;
            hub.Host.Signal(session, SessionSignal.HasReplies);
        }
    }

    /// <summary>
    /// Appends events to the watch's queued reply, or queues a new one. So a slow caller gets fewer and larger responses, which are cheaper
    /// to process.
    /// </summary>
    /// <returns>False if there is no memory for them.</returns>
    public bool TryAdd(Watch watch, EventBatch batch, long completeTo, bool isReserved)
    {
        watch.LastBytes = batch.HeldBytes;
        watch.NeedsMemory = !hub.Memory.Admits(session.Account, batch, isReserved);
        if (watch.NeedsMemory)
        {
            return false;
        }

        if (watch.OpenReply is not { } reply || reply.Number < lastBarrier || reply.EventBytes + batch.Bytes > hub.Limits.ResultBytes)
        {
            reply = new WatchReply(WatchReplyKind.Events, watch.Id, completeTo) { Watch = watch };
            watch.OpenReply = reply;
            Add(reply);
        }

        batch.Detach();
        reply.Add(batch, completeTo);
        watch.HasEvents = true;
        session.Account.Charge(ReferenceBytes);
        session.Account.Hold(batch);
        return true;
    }

    /// <summary>The next replies to send together. A large revision is returned alone.</summary>
    public IReadOnlyList<WatchReply> Take()
    {
        var bytes = 0L;
        while (bytes < hub.Limits.ResultBytes && !IsSendingLarge && waiting.TryPeek(out var next)
            && (sending.Count == 0 || next.Kind != WatchReplyKind.LargeRevision))
        {
            sending.Add(waiting.Dequeue());
            bytes += ReplyBytes + next.EventBytes;
            if (next.Watch?.OpenReply == next)
            {
                next.Watch.OpenReply = null;
            }
        }

        isHostWaiting = sending.Count == 0;
        return sending;
    }

    /// <summary>Frees the replies that were last taken.</summary>
    public void OnSent()
    {
        foreach (var reply in sending)
        {
            Release(reply);
        }

        if (IsSendingLarge)
        {
            hub.CatchUp.OnLargeRevisionEnded(sending[0]);
        }

        sending.Clear();
        StalledSeconds = 0;
    }

    public void Close()
    {
        OnSent();
        while (waiting.TryDequeue(out var reply))
        {
            Release(reply);
        }
    }

    private void Release(WatchReply reply)
    {
        session.Account.Charge(-ReplyBytes - (ReferenceBytes * reply.Batches.Count));
        for (var index = 0; index < reply.Batches.Count; index++)
        {
            session.Account.Release(reply.Batches[index]);
        }
    }
}
