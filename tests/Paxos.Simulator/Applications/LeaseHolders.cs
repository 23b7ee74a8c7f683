using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Simulator.Checkers;
using Paxos.Store;

namespace Paxos.Simulator.Applications;

/// <summary>
/// Applications that take a lease, renew it after each third of its life as etcd's clients do, and then go away. They repeat a request at
/// any client node until it is answered.
/// </summary>
internal sealed class LeaseHolders(World world, RequestBook book, LeaseJudge judge, long deadlineMilliseconds)
{
    // A lease as long as this outlasts the time that a cluster needs to notice an outage, and to serve again after it.
    private const long SurvivingSeconds = 12;

    private long lastLease;

    /// <summary>How many have not gone away yet.</summary>
    public int Count { get; private set; }

    /// <summary>Whether each goes away after its next answer.</summary>
    public bool AreLeaving { get; set; }

    /// <summary>Lets one to three holders begin soon.</summary>
    public void AddSome()
    {
        for (var count = world.Random.Next(1, 3); count > 0; count--)
        {
            var seconds = world.Random.Chance(0.25) ? SurvivingSeconds : world.Random.Next(2, 6);
            Add(seconds, seconds == SurvivingSeconds ? 10 : (int)world.Random.Next(0, 2), after: world.Random.Next(0, 1_000));
        }
    }

    /// <summary>Lets one holder begin.</summary>
    public void Add(long timeToLiveSeconds, int renewals, long after = 0)
    {
        Count++;
        var holder = new Holder(++lastLease, timeToLiveSeconds, renewals);
        world.Agenda.After(after, () => Grant(holder));
    }

    /// <summary>Sends a write until it is answered.</summary>
    /// <param name="operation">The write.</param>
    /// <param name="whenDone">Gets the result, and when the request that brought it was sent.</param>
    public void Send(Operation operation, Action<OperationResult, long> whenDone)
    {
        var clients = world.Processes.Where(process => process.IsUp && process.PauseLeft == 0 && process.Plan.Has(Role.Client)).ToArray();
        if (clients.Length == 0)
        {
            world.Agenda.After(50, () => Send(operation, whenDone));
            return;
        }

        var sentAt = world.Agenda.Now;
        book.Send(clients[world.Random.Next(0, clients.Length - 1)], null, operation, RequestKind.Write, deadlineMilliseconds, entry =>
        {
            if (entry.Result is { } result)
            {
                whenDone(result, sentAt);
            }
            else
            {
                world.Agenda.After(1, () => Send(operation, whenDone));
            }
        });
    }

    private void Grant(Holder holder) => Send(new GrantLeaseOperation(holder.Lease, holder.TimeToLiveSeconds), (result, sentAt) =>
    {
        // An attempt without an answer has granted it, at a time that nobody knows.
        if (result is FailedResult { Error: StoreError.LeaseExists })
        {
            Grant(holder with { Lease = ++lastLease });
        }
        else
        {
            OnAnswer(holder, result, sentAt);
        }
    });

    private void OnAnswer(Holder holder, OperationResult result, long sentAt)
    {
        var isHeld = result is LeaseResult { TimeToLiveSeconds: > 0 };
        if (isHeld)
        {
            judge.OnRenewed(holder.Lease, holder.TimeToLiveSeconds * 1_000, sentAt);
        }
        else if (holder.TimeToLiveSeconds == SurvivingSeconds)
        {
            throw new ViolationException("lease-kept", $"C4: lease {holder.Lease} expired while its holder tried to renew it: {result}");
        }

        if (!isHeld || holder.Renewals == 0 || AreLeaving)
        {
            Count--;
            return;
        }

        world.Agenda.After(Math.Max(0, sentAt + (holder.TimeToLiveSeconds * 1_000 / 3) - world.Agenda.Now), () =>
        {
            judge.OnRenewing(holder.Lease);
            Send(new RenewLeaseOperation(holder.Lease), (next, at) => OnAnswer(holder with { Renewals = holder.Renewals - 1 }, next, at));
        });
    }

    private sealed record Holder(long Lease, long TimeToLiveSeconds, int Renewals);
}
