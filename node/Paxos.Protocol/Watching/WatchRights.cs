using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Watching;

/// <summary>
/// Changes are read in the node's name. So they wait until every watch's caller is confirmed in the users and roles of the state that they
/// were read from (rule U1).
/// </summary>
internal sealed class WatchRights(WatchHub hub)
{
    // They share a read index, and leave places for other requests.
    private const int QuestionsMax = 500;

    private readonly HashSet<Watch> unconfirmed = [];
    private readonly Queue<Watch> unasked = new();
    private readonly Queue<Action> held = new();
    private int questions;

    /// <summary>The newest version of users and roles that a result has had; 0 while authentication is disabled.</summary>
    public long Version { get; private set; }

    public bool HasWork => (unasked.Count > 0 && questions < QuestionsMax) || (held.Count > 0 && unconfirmed.Count == 0);

    /// <summary>Null for a result that is no refusal of the caller.</summary>
    public static FailedResult? FindRefusal(OperationResult? answer) =>
        answer is FailedResult { Error: StoreError.NoCaller or StoreError.InvalidToken or StoreError.PermissionDenied } refusal
            ? refusal
            : null;

    public void Ask(CreateWatch watch, Action<OperationResult?> then) =>
        hub.Ask(new(new AuthorizeOperation(Right.Read, watch.Keys), RequestKind.LinearizableRead) { Caller = watch.Caller }, then);

    /// <summary>Has a watch confirmed, unless it is.</summary>
    public void Check(Watch watch)
    {
        if (watch.ConfirmedAt < Version && unconfirmed.Add(watch))
        {
            unasked.Enqueue(watch);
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
            held.Enqueue(deliver);
            return;
        }

        Version = version == 0 && !hub.Host.KnowsUsers ? 0 : Version;
        deliver();
    }

    /// <summary>Asks the questions that are due, and delivers what has waited for the last answer.</summary>
    public void Advance()
    {
        while (questions < QuestionsMax && unasked.TryDequeue(out var watch))
        {
            if (!watch.IsClosed)
            {
                Confirm(watch);
            }
        }

        while (unconfirmed.Count == 0 && held.TryDequeue(out var deliver))
        {
            deliver();
        }
    }

    private void Confirm(Watch watch)
    {
        questions++;
        Ask(watch.Request, answer =>
        {
            questions--;
            if (!watch.IsClosed)
            {
                OnAnswer(watch, answer);
            }
        });
    }

    private void OnAnswer(Watch watch, OperationResult? answer)
    {
        if (FindRefusal(answer) is { } refusal)
        {
            hub.End(watch, new WatchReply(WatchReplyKind.Denied, watch.Id, revision: 0) { Refusal = refusal });
        }
        else if (answer is AccessResult allowed)
        {
            watch.ConfirmedAt = allowed.State.Version;
            unconfirmed.Remove(watch);
            Check(watch);
        }
        else
        {
            hub.Timers.After(WatchLimits.RetryMilliseconds, () => unasked.Enqueue(watch));
        }
    }
}
