using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Watching;

/// <summary>
/// Rechecks the permissions of watches after users or roles change. The node reads changes with its own identity, so it delays delivery
/// until every watch's caller is authorized at the auth version of the result (rule U1 in protocol.md).
/// </summary>
internal sealed class WatchRights(WatchHub hub)
{
    // Concurrent checks share a read index. The limit leaves capacity for other requests.
    private const int PendingQueriesMax = 500;

    private readonly HashSet<Watch> unconfirmed = [];
    private readonly Queue<Watch> checkQueue = new();
    private readonly Queue<Action> delayedDeliveries = new();
    private int pendingQueries;

    /// <summary>The newest version of users and roles that a result has had; 0 while authentication is disabled.</summary>
    public long Version { get; private set; }

    public bool HasWork =>
        (checkQueue.Count > 0 && pendingQueries < PendingQueriesMax) || (delayedDeliveries.Count > 0 && unconfirmed.Count == 0);

    /// <summary>The result if it is an authentication or permission error; otherwise null.</summary>
    public static FailedResult? FindRefusal(OperationResult? result) =>
        result is FailedResult { Error: StoreError.NoCaller or StoreError.InvalidToken or StoreError.PermissionDenied } refusal
            ? refusal
            : null;

    public void Query(CreateWatch watch, Action<OperationResult?> then) =>
        hub.Query(new(new AuthorizeOperation(Right.Read, watch.Keys), RequestKind.LinearizableRead) { Caller = watch.Caller }, then);

    /// <summary>Schedules a permission check, unless the watch is verified at the current version.</summary>
    public void Check(Watch watch)
    {
        // ConfirmedAt is the auth version at which the watch's permission was last verified.
        if (watch.ConfirmedAt < Version && unconfirmed.Add(watch))
        {
            checkQueue.Enqueue(watch);
        }
    }

    public void Forget(Watch watch) => unconfirmed.Remove(watch);

    /// <summary>Delivers a result as soon as all watches may get it.</summary>
    public void WhenConfirmed(long version, Action deliver)
    {
        if (version > Version)
        {
            Version = version;
            foreach (var watch in hub.Watches)
            {
                Check(watch);
            }
        }

        if (unconfirmed.Count > 0)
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
        while (pendingQueries < PendingQueriesMax && checkQueue.TryDequeue(out var watch))
        {
            if (!watch.IsClosed)
            {
                SendCheck(watch);
            }
        }

        while (unconfirmed.Count == 0 && delayedDeliveries.TryDequeue(out var deliver))
        {
            deliver();
        }
    }

    private void SendCheck(Watch watch)
    {
        pendingQueries++;
        Query(watch.Request, result =>
        {
            pendingQueries--;
            if (!watch.IsClosed)
            {
                OnResult(watch, result);
            }
        });
    }

    private void OnResult(Watch watch, OperationResult? result)
    {
        if (FindRefusal(result) is { } refusal)
        {
            hub.End(watch, new WatchReply(WatchReplyKind.Denied, watch.Id, revision: 0) { Refusal = refusal });
        }
        else if (result is AccessResult allowed)
        {
            watch.ConfirmedAt = allowed.State.Version;
            unconfirmed.Remove(watch);
            Check(watch);
        }
        else
        {
            hub.Timers.After(WatchLimits.RetryMilliseconds, () => checkQueue.Enqueue(watch));
        }
    }
}
