using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Implements etcd's Watch service on a client node, which has no store and reads changes from a learner (a replica). Each watch gets every
/// event once, in order and in whole revisions, whatever other watches do (rule X1 in protocol.md).
/// </summary>
/// <remarks>
/// It is a state machine without clock, thread or lock, driven by its host, the server code around it. The host opens a session for each
/// watch stream, submits its commands, runs the hub's queries, and takes the replies, which it may encode and send on any thread.
/// <c>Feed</c> reads changes once for all synced (caught-up) watches, and <c>CatchUp</c> reads for the lagging ones.
/// </remarks>
public sealed class WatchHub
{
    private readonly LinkedList<WatchSession> sessions = [];
    private bool isCheckingStalls;

    /// <summary>A hub without streams.</summary>
    public WatchHub(IWatchHost host, WatchLimits limits, Prng random)
    {
        Host = host;
        Limits = limits;
        Random = random;
        Memory = new(limits);
        Feed = new(this);
        CatchUp = new(this);
        Rights = new(this);
    }

    /// <summary>When <see cref="Tick"/> is due; null if it is not. Any call may change it.</summary>
    public Instant? NextTick => Timers.Next;

    /// <summary>The memory that replies hold, and that is reserved for reads.</summary>
    public long HeldBytes => Memory.Total.Bytes;

    internal IWatchHost Host { get; }

    internal WatchLimits Limits { get; }

    internal Prng Random { get; }

    internal WatchTimers Timers { get; } = new();

    internal EventMemory Memory { get; }

    internal SharedFeed Feed { get; }

    internal CatchUp CatchUp { get; }

    /// <summary>Rechecks the watches' permissions after users or roles change.</summary>
    internal WatchRights Rights { get; }

    /// <summary>Records that the caller has read part of the replies being sent, so it is not stalled.</summary>
    public static void OnBytesTaken(WatchSession session) => session.Replies.StalledSeconds = 0;

    /// <summary>Opens a stream.</summary>
    /// <param name="owner">See <see cref="WatchSession.Owner"/>.</param>
    /// <param name="connection">Streams with the same number share the limits of one caller.</param>
    public WatchSession Open(object owner, ulong connection)
    {
        var session = new WatchSession(this, owner, connection, Memory.OpenStream(connection));
        sessions.AddLast(session.Place);
        return session;
    }

    /// <summary>Handles a command of a stream that is open.</summary>
    /// <returns>Whether another one may follow before <see cref="SessionSignal.TakesCommands"/>.</returns>
    public bool Submit(WatchSession session, WatchCommand command, Instant now)
    {
        Timers.Now = now;
        var acceptsMore = session.Commands.Submit(command);
        Advance();
        return acceptsMore;
    }

    /// <summary>Releases the replies of the previous call, which the caller has read, and returns the next ones.</summary>
    /// <returns>They are valid until the next call. If there are none, <see cref="SessionSignal.HasReplies"/> follows.</returns>
    public IReadOnlyList<WatchReply> Take(WatchSession session, Instant now)
    {
        if (session.Replies.IsSending)
        {
            Timers.Now = now;
            session.Replies.OnSent();

            // Commands come first, or a caller could not cancel the watch that keeps its stream full.
            session.Commands.Advance();
            CatchUp.OnReleased(session.Account);
            CatchUp.OnReleased(session.Account.Parent!);
            Advance();
        }

        return session.Replies.Take();
    }

    /// <summary>Closes a stream. The host must no longer use its replies.</summary>
    public void Close(WatchSession session, Instant now)
    {
        Timers.Now = now;
        sessions.Remove(session.Place);
        session.Commands.Close();
        session.Progress.Close();
        Array.ForEach([.. session.Watches.Values], Remove);
        session.Replies.Close();
        Memory.CloseStream(session.Connection);
        CatchUp.OnReleased(session.Account.Parent!);
        Advance();
    }

    /// <summary>Handles the result of a query.</summary>
    /// <param name="result">Null if no learner responded in time.</param>
    public void OnResult(WatchQuery query, OperationResult? result, Instant now)
    {
        Timers.Now = now;
        query.OnResult!(result);
        Advance();
    }

    /// <summary>Advances time, and runs the timers that are due.</summary>
    public void Tick(Instant now)
    {
        Timers.Now = now;
        Timers.RunDue();
        Advance();
    }

    internal void Query(WatchQuery query, Action<OperationResult?> then) => Host.Send(query with { OnResult = then });

    /// <summary>
    /// Reads changes, from a learner's retained history if they are compacted. Delivery waits until all watches are authorized.
    /// </summary>
    internal void ReadChanges(ChangesOperation read, RequestKind kind, Action<OperationResult?> then)
    {
        Query(new(read, kind), result =>
        {
            if (result is not FailedResult { Error: StoreError.Compacted })
            {
                Deliver(result);
                return;
            }

            Query(new WatchQuery(new RetainedChangesOperation(read), RequestKind.SerializableRead), Deliver);
        });

        void Deliver(OperationResult? result)
        {
            if (result is ChangesResult changes)
            {
                Rights.WhenConfirmed(changes.AccessVersion, () => then(changes));
            }
            else
            {
                then(result);
            }
        }
    }

    /// <summary>Cancels a watch with a final reply.</summary>
    internal void End(Watch watch, WatchReply last)
    {
        watch.Session.Replies.Add(last);
        Remove(watch);
    }

    internal void SetLagging(Watch watch, bool isLagging)
    {
        if (watch.IsLagging == isLagging)
        {
            return;
        }

        watch.IsLagging = isLagging;
        watch.Session.LaggingCount += isLagging ? 1 : -1;
        Host.OnLagging(watch.Request, isLagging);
        if (!isLagging)
        {
            watch.Session.Progress.Resume();
        }
    }

    private void Remove(Watch watch)
    {
        watch.IsClosed = true;
        watch.Session.Watches.Remove(watch.Id);
        if (watch.IsSynced)
        {
            Feed.Leave(watch);
        }
        else
        {
            CatchUp.Remove(watch);
        }

        Rights.Forget(watch);
        SetLagging(watch, false);
        Host.OnEnded(watch.Request);
    }

    private void Advance()
    {
        // The feed resumes commands, which may create or cancel watches whose permission check is pending.
        do
        {
            Rights.Advance();
            Feed.Advance();
        }
        while (Rights.HasWork);
        CatchUp.Advance();
        if (!isCheckingStalls && HeldBytes > 0)
        {
            isCheckingStalls = true;
            Timers.After(1_000, EvictStalled);
        }
    }

    // A caller that does not read is evicted only if others need its memory. Checks are counted instead of elapsed time, so that a pause of
    // this node does not count against callers.
    private void EvictStalled()
    {
        isCheckingStalls = false;
        foreach (var session in sessions.Where(session => session.Replies.IsSending))
        {
            if (++session.Replies.StalledSeconds > WatchLimits.StallSeconds && HoldsOthersBack(session))
            {
                Host.Signal(session, SessionSignal.Evicted);
            }
        }
    }

    // Whether others wait for memory: streamed responses, lagging watches, or other streams of the connection (the parent account).
    private bool HoldsOthersBack(WatchSession session) =>
        (session.Replies.IsSendingLarge && Host.IsStreamingMemoryShort)
        || CatchUp.IsStarved
        || session.Account.Parent!.Waiting.Any(watch => watch.Session != session);
}
