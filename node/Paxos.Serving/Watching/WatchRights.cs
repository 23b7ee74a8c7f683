using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Rechecks the permissions of watches after users or roles change. The node reads changes with its own identity, so it delays delivery
/// until every watch's caller is authorized at the auth version of the result (rule U1 in protocol.md).
/// </summary>
/// <remarks>
/// One check covers all watches of a caller, by the smallest range that contains them. If that is refused, they are checked in ever
/// smaller groups of neighbours. Only the refusal of its own range ends a watch.
/// </remarks>
internal sealed class WatchRights(WatchHub hub)
{
    // Concurrent checks share a read index. The limit leaves capacity for other requests.
    private const int PendingQueriesMax = 500;

    // Each division costs a round trip to the leader, so a group is divided into many at once.
    private const int Divisions = 16;

    private readonly Dictionary<object, LinkedListNode<CallerWatches>> callersByIdentity = [];
    private readonly LinkedList<CallerWatches> callers = [];
    private readonly Queue<Check> checkQueue = new();
    private readonly Queue<Action> delayedDeliveries = new();
    private int pendingQueries;

    // Those that are queued, in flight or waiting for a retry.
    private int openChecks;

    /// <summary>The newest version of users and roles that a result has had; 0 while authentication is disabled.</summary>
    public long Version { get; private set; }

    public bool HasWork => (checkQueue.Count > 0 && pendingQueries < PendingQueriesMax) || (delayedDeliveries.Count > 0 && openChecks == 0);

    /// <summary>The result if it is an authentication or permission error; otherwise null.</summary>
    public static FailedResult? FindRefusal(OperationResult? result) =>
        result is FailedResult { Error: StoreError.NoCaller or StoreError.InvalidToken or StoreError.PermissionDenied } refusal
            ? refusal
            : null;

    /// <param name="sharedKeys">A range that spans several watches of the caller; null for the watch's own.</param>
    public void Query(CreateWatch watch, KeyRange? sharedKeys, Action<OperationResult?> then)
    {
        var operation = new AuthorizeOperation(Right.Read, sharedKeys ?? watch.Keys);
        hub.Query(new(operation, RequestKind.LinearizableRead) { Caller = watch.Caller, IsProbe = sharedKeys is not null }, then);
    }

    /// <summary>Registers a new watch, and checks it unless it was verified at the current version.</summary>
    public void Add(Watch watch)
    {
        var identity = (watch.Request.Caller as IWatchCaller)?.User ?? watch.Request.Caller;
        if (!callersByIdentity.TryGetValue(identity, out var entry))
        {
            entry = callers.AddLast(new CallerWatches(identity) { Keys = watch.Request.Keys });
            callersByIdentity.Add(identity, entry);
        }

        var caller = entry.Value;
        caller.Keys = caller.Keys.With(watch.Request.Keys);
        caller.ConfirmedAt = Math.Min(caller.ConfirmedAt, watch.ConfirmedAt);
        watch.Caller = (caller, caller.Watches.AddLast(watch));
        if (watch.ConfirmedAt < Version)
        {
            Open([watch]);
        }
    }

    public void Forget(Watch watch)
    {
        if (watch.Caller is var (caller, place))
        {
            caller.Watches.Remove(place);
            if (caller.Watches.Count == 0 && callersByIdentity.Remove(caller.Identity, out var entry))
            {
                callers.Remove(entry);
            }
        }
    }

    /// <summary>Delivers a result as soon as all watches may get it.</summary>
    public void WhenConfirmed(long version, Action deliver)
    {
        if (version > Version)
        {
            Version = version;
            foreach (var caller in callers.Where(caller => caller.ConfirmedAt < Version))
            {
                Open(caller.Watches.Count == 1 ? new Check([.. caller.Watches], SharedKeys: null) : new Check(caller.Watches, caller.Keys));
            }
        }

        if (openChecks > 0)
        {
            delayedDeliveries.Enqueue(deliver);
            return;
        }

        // Reset the version if both the result and the node (KnowsUsers) say that authentication is disabled.
        Version = version == 0 && !hub.Host.KnowsUsers ? 0 : Version;
        deliver();
    }

    /// <summary>Sends the pending checks, and delivers the delayed results once all have completed.</summary>
    public void Advance()
    {
        while (pendingQueries < PendingQueriesMax && checkQueue.TryDequeue(out var check))
        {
            Send(check);
        }

        while (openChecks == 0 && delayedDeliveries.TryDequeue(out var deliver))
        {
            deliver();
        }
    }

    private void Open(Watch[] watches) =>
        Open(new Check(watches, watches.Length == 1 ? null : watches.Select(watch => watch.Request.Keys).Aggregate(KeyRanges.With)));

    private void Open(Check check)
    {
        openChecks++;
        checkQueue.Enqueue(check);
    }

    private void Send(Check check)
    {
        if (check.OpenWatches.FirstOrDefault() is not { } first)
        {
            openChecks--;
            return;
        }

        pendingQueries++;
        Query(first.Request, check.SharedKeys, result => OnResult(check, result));
    }

    // A check is linearizable, so it sees at least the version that it was opened for. A later version opens checks of its own.
    private void OnResult(Check check, OperationResult? result)
    {
        pendingQueries--;
        if (result is FailedResult && check.SharedKeys is not null)
        {
            var sorted = check.OpenWatches.OrderBy(watch => watch.Request.Keys, KeyRanges.Order).ToList();
            sorted.Chunk((sorted.Count / Divisions) + 1).ToList().ForEach(Open);
        }
        else if (FindRefusal(result) is { } refusal && check.OpenWatches.SingleOrDefault() is { } watch)
        {
            hub.End(watch, new WatchReply(WatchReplyKind.Denied, watch.Id, revision: 0) { Refusal = refusal });
        }
        else if (result is not AccessResult)
        {
            hub.Timers.After(WatchLimits.RetryMilliseconds, () => checkQueue.Enqueue(check));
            return;
        }

        openChecks--;
    }

    private sealed record Check(IEnumerable<Watch> Watches, KeyRange? SharedKeys)
    {
        public IEnumerable<Watch> OpenWatches => Watches.Where(watch => !watch.IsClosed);
    }
}

/// <summary>The watches of one user.</summary>
internal sealed class CallerWatches(object identity)
{
    public object Identity => identity;

    public LinkedList<Watch> Watches { get; } = [];

    /// <summary>A range that contains the keys of all its watches, and of former ones.</summary>
    public KeyRange Keys { get; set; }

    /// <summary>The oldest auth version at which one of them was created.</summary>
    public long ConfirmedAt { get; set; } = long.MaxValue;
}
