using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Runs the commands of one watch stream (create, cancel, progress) in order. The store's revision is read after they have arrived, so a
/// watch starts after every write that was acknowledged before it was requested.
/// </summary>
/// <remarks>
/// It works in rounds: read the revision once for all queued commands, check the permissions of the new watches among them, and run them.
/// The read and the checks are sent together, so that they can share a read index. Commands that arrive meanwhile wait for the next round.
/// A session is the stream's state, the hub holds all watches of this node, and the host is the server code that submits commands and
/// sends replies.
/// </remarks>
internal sealed class SessionCommands(WatchHub hub, WatchSession session)
{
    private readonly Queue<Pending> queue = new();

    // The result of the last revision lookup. IsConfirmed means that the read was linearizable.
    private (StatisticsResult Statistics, bool IsConfirmed) lookup;

    // How many commands at the front of the queue the last lookup was for.
    private int readyCount;
    private int pendingQueries;
    private bool isHostWaiting;
    private bool hasFailed;
    private long nextId;

    // Backpressure: run no commands for a caller that is not reading its replies.
    private bool IsBlocked => hasFailed || hub.Memory.IsFull(session.Account);

    private bool AcceptsCommands => queue.Count == 0 || (queue.Count < WatchLimits.CommandsMax && !IsBlocked);

    /// <returns>Whether another one may follow before <see cref="SessionSignal.TakesCommands"/>.</returns>
    public bool Submit(WatchCommand command)
    {
        Add(command);
        isHostWaiting = !AcceptsCommands;
        return !isHostWaiting;
    }

    public void Add(WatchCommand command)
    {
        queue.Enqueue(new Pending(command));
        Advance();
    }

    public void Advance()
    {
        while (queue.Count > 0 && pendingQueries == 0 && !session.Progress.IsWaiting)
        {
            if (readyCount == 0)
            {
                readyCount = queue.Count;
                pendingQueries = 1;

                // The end or refusal of a watch has a revision only in its header.
                var needsLeader = queue.Any(pending => pending.Command is not (CancelWatch or RejectWatch));
                new RevisionLookup(hub, session, needsLeader, OnRevision).Query();
                CheckPermissions();
            }
            else if (IsBlocked)
            {
                break;
            }
            else
            {
                readyCount--;
                Run(queue.Dequeue());
            }
        }

        if (isHostWaiting && AcceptsCommands)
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
        lookup = (statistics, isConfirmed);
        pendingQueries--;

        // The node may have learnt only from this read that authentication is enabled.
        CheckPermissions();
        Advance();
    }

    // If authentication is enabled (KnowsUsers), checks the read permission of each new watch, once.
    private void CheckPermissions()
    {
        foreach (var pending in queue.Take(hub.Host.KnowsUsers ? readyCount : 0))
        {
            if (pending is { Command: CreateWatch create, IsChecked: false })
            {
                pending.IsChecked = true;
                pendingQueries++;
                hub.Rights.Query(create, sharedKeys: null, result => OnPermissionResult(pending, result));
            }
        }
    }

    private void OnPermissionResult(Pending pending, OperationResult? result)
    {
        pending.Permission = result;
        if (result is null && !hasFailed && !session.IsClosed)
        {
            hasFailed = true;
            session.Replies.Add(new WatchReply(WatchReplyKind.Unavailable, WatchReply.NoWatch, revision: 0));
        }

        pendingQueries--;
        Advance();
    }

    private void Run(Pending pending)
    {
        var revision = lookup.Statistics.Revision;
        switch (pending.Command)
        {
            case CreateWatch create:
                Create(create, pending.Permission);
                break;
            case RejectWatch reject:
                Reject(reject.Reason, refusal: null);
                break;
            case CancelWatch cancel when session.Watches.TryGetValue(cancel.Id, out var watch):
                hub.End(watch, new WatchReply(WatchReplyKind.Cancelled, watch.Id, revision));
                break;
            case RequestProgress when lookup.IsConfirmed:
                session.Progress.Request(revision);
                break;
            case NotifyProgress when session.Watches.Values.Any(each => each.Request.NotifiesProgress):
                session.Progress.Notify(lookup.IsConfirmed ? revision : 0);
                session.Progress.Schedule();
                break;
        }
    }

    private void Reject(string reason, FailedResult? refusal) => session.Replies.Add(
        new WatchReply(WatchReplyKind.Rejected, WatchReply.NoWatch, lookup.Statistics.Revision) { Reason = reason, Refusal = refusal });

    private void Create(CreateWatch request, OperationResult? permission)
    {
        var refusal = WatchRights.FindRefusal(permission);
        var reason = Validate(request);
        if (refusal is not null || reason.Length > 0)
        {
            Reject(reason, refusal);
            hub.Host.OnEnded(request);
            return;
        }

        // The feed (the shared read of changes for all synced watches) may have advanced since the lookup. Starting at its position saves a
        // catch-up read.
        var revision = Math.Max(lookup.Statistics.Revision, hub.Feed.JoinsFrom - 1);
        var watch = new Watch(request.Id != 0 ? request.Id : TakeFreeId(), request, session)
        {
            Position = request.StartRevision > 0 ? Math.Min(request.StartRevision, revision + 1) : revision + 1,
            ConfirmedAt = (permission as AccessResult)?.State.Version ?? 0,
        };
        session.Watches.Add(watch.Id, watch);
        session.Replies.Add(new WatchReply(WatchReplyKind.Created, watch.Id, revision));
        Start(watch, revision);
    }

    // Returns etcd's error text, or an empty string for a valid request.
    private string Validate(CreateWatch request)
    {
        if (!request.Keys.Contains(request.Keys.From.Span))
        {
            return "mvcc: watcher range is empty";
        }

        var isDuplicate = request.Id != 0 && session.Watches.ContainsKey(request.Id);
        return isDuplicate ? "mvcc: duplicate watch ID provided on the WatchStream" : string.Empty;
    }

    private void Start(Watch watch, long revision)
    {
        // A learner may retain compacted history, but only for watches that existed before the compaction (rule M2 in protocol.md).
        if (watch.Position < lookup.Statistics.CompactRevision)
        {
            hub.End(watch, new WatchReply(WatchReplyKind.Compacted, watch.Id, lookup.Statistics.CompactRevision));
            return;
        }

        hub.Rights.Add(watch);
        if (watch.Request.NotifiesProgress)
        {
            session.Progress.Schedule();
        }

        if (watch.Position <= revision)
        {
            hub.CatchUp.Start(watch, revision);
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

        /// <summary>Whether the query for <see cref="Permission"/> was sent.</summary>
        public bool IsChecked { get; set; }

        /// <summary>Whether the caller of a new watch may read its keys; null if the store was not asked.</summary>
        public OperationResult? Permission { get; set; }
    }
}
