using Paxos.Protocol.Store;

namespace Paxos.Protocol.Watching;

/// <summary>
/// Runs the commands of one stream in their order. The store's revision is read after they have arrived, so a watch begins after every
/// write that was answered before it was requested.
/// </summary>
internal sealed class SessionCommands(WatchHub hub, WatchSession session)
{
    private readonly Queue<Pending> queue = new();
    private (StatisticsResult Statistics, bool IsConfirmed) store;

    // How many commands at the front of the queue the last lookup was for.
    private int prepared;
    private int questions;
    private bool isHostWaiting;
    private bool hasFailed;
    private long nextId;

    // A caller that does not take its replies gets no more of them.
    private bool IsBlocked => hasFailed || hub.Memory.IsFull(session.Account);

    private bool TakesMore => queue.Count == 0 || (queue.Count < WatchLimits.CommandsMax && !IsBlocked);

    /// <returns>Whether another one may follow before <see cref="SessionSignal.TakesCommands"/>.</returns>
    public bool Submit(WatchCommand command)
    {
        Add(command);
        isHostWaiting = !TakesMore;
        return !isHostWaiting;
    }

    public void Add(WatchCommand command)
    {
        queue.Enqueue(new Pending(command));
        Advance();
    }

    public void Advance()
    {
        while (queue.Count > 0 && questions == 0 && !session.Progress.IsWaiting)
        {
            if (prepared == 0)
            {
                prepared = queue.Count;
                questions = 1;
                new RevisionLookup(hub, session, OnRevision).Ask();
            }
            else if (IsBlocked)
            {
                break;
            }
            else
            {
                prepared--;
                Run(queue.Dequeue());
            }
        }

        if (isHostWaiting && TakesMore)
        {
            isHostWaiting = false;
            hub.Host.Signal(session, SessionSignal.TakesCommands);
        }
    }

    public void Close()
    {
        while (queue.TryDequeue(out var pending))
        {
            if (pending.Command is CreateWatch create)
            {
                hub.Host.OnEnded(create);
            }
        }
    }

    private void OnRevision(StatisticsResult statistics, bool isConfirmed)
    {
        store = (statistics, isConfirmed);
        questions = 0;
        foreach (var pending in queue.Take(hub.Host.KnowsUsers ? prepared : 0))
        {
            if (pending.Command is CreateWatch create)
            {
                questions++;
                hub.Rights.Ask(create, answer => OnRight(pending, answer));
            }
        }

        Advance();
    }

    private void OnRight(Pending pending, OperationResult? answer)
    {
        pending.Right = answer;
        if (answer is null && !hasFailed && !session.IsClosed)
        {
            hasFailed = true;
            session.Replies.Add(new WatchReply(WatchReplyKind.Unavailable, WatchReply.NoWatch, revision: 0));
        }

        questions--;
        Advance();
    }

    private void Run(Pending pending)
    {
        var revision = store.Statistics.Revision;
        switch (pending.Command)
        {
            case CreateWatch create:
                Create(create, pending.Right);
                break;
            case RejectWatch reject:
                Reject(reject.Reason, refusal: null);
                break;
            case CancelWatch cancel when session.Watches.TryGetValue(cancel.Id, out var watch):
                hub.End(watch, new WatchReply(WatchReplyKind.Cancelled, watch.Id, revision));
                break;
            case RequestProgress when store.IsConfirmed:
                session.Progress.Request(revision);
                break;
            case NotifyProgress when session.Watches.Values.Any(each => each.Request.NotifiesProgress):
                session.Progress.Notify(store.IsConfirmed ? revision : 0);
                session.Progress.Schedule();
                break;
        }
    }

    private void Reject(string reason, FailedResult? refusal) => session.Replies.Add(
        new WatchReply(WatchReplyKind.Rejected, WatchReply.NoWatch, store.Statistics.Revision) { Reason = reason, Refusal = refusal });

    private void Create(CreateWatch request, OperationResult? right)
    {
        var refusal = WatchRights.FindRefusal(right);
        var reason = !request.Keys.Contains(request.Keys.From.Span) ? "mvcc: watcher range is empty"
            : request.Id != 0 && session.Watches.ContainsKey(request.Id) ? "mvcc: duplicate watch ID provided on the WatchStream"
            : string.Empty;
        if (refusal is not null || reason.Length > 0)
        {
            Reject(reason, refusal);
            hub.Host.OnEnded(request);
            return;
        }

        // The feed may have gone further since the lookup. Beginning there spares the watch a read of its own.
        var revision = Math.Max(store.Statistics.Revision, hub.Feed.JoinsFrom - 1);
        var watch = new Watch(request.Id != 0 ? request.Id : TakeFreeId(), request, session)
        {
            Position = request.StartRevision > 0 ? Math.Min(request.StartRevision, revision + 1) : revision + 1,
            ConfirmedAt = (right as AccessResult)?.State.Version ?? 0,
        };
        session.Watches.Add(watch.Id, watch);
        session.Replies.Add(new WatchReply(WatchReplyKind.Created, watch.Id, revision));
        Start(watch, isPast: watch.Position <= revision);
    }

    private void Start(Watch watch, bool isPast)
    {
        // A learner may still have such history, but only for watches that had begun (rule M2).
        if (watch.Position < store.Statistics.CompactRevision)
        {
            hub.End(watch, new WatchReply(WatchReplyKind.Compacted, watch.Id, store.Statistics.CompactRevision));
            return;
        }

        hub.Rights.Check(watch);
        if (watch.Request.NotifiesProgress)
        {
            session.Progress.Schedule();
        }

        if (isPast)
        {
            hub.CatchUp.Add(watch);
        }
        else
        {
            hub.Feed.Join(watch);
        }
    }

    private long TakeFreeId()
    {
        while (session.Watches.ContainsKey(nextId))
        {
            nextId++;
        }

        return nextId++;
    }

    private sealed class Pending(WatchCommand command)
    {
        public WatchCommand Command => command;

        /// <summary>Whether the caller of a new watch may read its keys; null if the store was not asked.</summary>
        public OperationResult? Right { get; set; }
    }
}
