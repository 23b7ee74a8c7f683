using Paxos.Consensus.Log;
using Paxos.Consensus.Reports;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Serving.Routing;

/// <summary>
/// Chooses the learner that serves a client node, subscribes to it, and replaces it when it falls silent: by the next one in the order of
/// names, so that the client nodes of a lost learner do not all move to the same one. It returns to the learner of its own process, whose
/// responses need no network, as soon as that can serve. Otherwise it moves to the <see cref="NearestLearner"/>. It leaves a learner that
/// lags for one that does not.
/// </summary>
internal sealed class LearnerChoice(ServingNode node, ClientRoutes routes, ClientSessions sessions, LearnerQueries queries)
{
    private const long RebalanceMilliseconds = 2_000;

    private readonly NearestLearner nearest = new(node.Context);
    private ulong subscriptionGeneration;
    private Instant lastContact;
    private Instant nextSubscribe;
    private Instant nextRebalance;

    /// <summary>The lag of the present learner, by its last response.</summary>
    public long LagMilliseconds { get; private set; }

    private long TimeoutMilliseconds => node.Options.LearnerSwitchMilliseconds + (2 * node.Membership.RoundTripTo(routes.Learner));

    /// <summary>Replaces a silent or distant learner, and repeats the subscription when that is due.</summary>
    public void Tick()
    {
        if (routes.Learner.Length == 0 || node.Now.Since(lastContact) >= TimeoutMilliseconds)
        {
            Choose();
        }
        else if (nearest.FindNearer(routes.Learner, node.Now) is [_, ..] nearer && !IsCutOff(PickPreferred(nearer)))
        {
            SwitchTo(PickPreferred(nearer));
        }
        else if (node.Now.HasReached(nextRebalance))
        {
            Rebalance();
        }

        if (routes.Learner.Length > 0 && node.Now.HasReached(nextSubscribe))
        {
            Subscribe();
        }
    }

    /// <summary>Handles the response to a subscription; returns false if it belongs to an outdated subscription.</summary>
    public bool TryAcceptResponse(NodeId from, SubscribeResponse response)
    {
        if (!string.Equals(from.Name, routes.Learner, StringComparison.Ordinal) || response.Generation != subscriptionGeneration)
        {
            return false;
        }

        // A learner without a leader can serve neither writes nor linearizable reads, so it counts as silent if there is another learner.
        if (response.Leader.Length > 0 || ListCandidates().Count < 2)
        {
            lastContact = node.Now;
        }

        var isLocal = string.Equals(from.Name, node.Context.Name, StringComparison.Ordinal);
        node.Context.Lag.Observe(node.Now, response.AppliedTo, node.Membership.Members);
        LagMilliseconds = node.Context.Lag.MillisecondsBehind(node.Now, response.AppliedTo, isLocal);

        // Return to the local learner once it has caught up with the remote one.
        if (!isLocal && node.Context.LocalRoles.IsLearnerReadyAt(response.AppliedTo))
        {
            SwitchTo(node.Context.Name);
        }
        else if (LagMilliseconds >= TimeoutMilliseconds && ListAheadOf(response.AppliedTo) is [_, ..] ahead)
        {
            nearest.OnFailed(routes.Learner, node.Now);
            SwitchTo(PickPreferred(ahead));
        }

        return true;
    }

    /// <summary>Fails over to the next live learner. The initial choice is the learner in this process, if there is one.</summary>
    public void Choose()
    {
        nearest.OnFailed(routes.Learner, node.Now);
        var alive = node.Membership.AliveWith(Role.Learner);
        if (alive.Count > 0)
        {
            SwitchTo(routes.Learner.Length == 0 ? PickPreferred(alive) : PickNext(ListCandidates()));
        }
    }

    // The first choice is made before all nodes are known, and a failover leaves a learner idle when it returns.
    private void Rebalance()
    {
        nextRebalance = node.Now.Plus(RebalanceMilliseconds);
        if (nearest.FindEquallyNear(routes.Learner) is [_, ..] equal && PickPreferred(equal) is var own
            && own != routes.Learner && !IsCutOff(own) && !nearest.HasWorseLink(own, routes.Learner))
        {
            SwitchTo(own);
        }
    }

    private void SwitchTo(string learner)
    {
        routes.Learner = learner;
        lastContact = node.Now;
        LagMilliseconds = 0;
        subscriptionGeneration++;
        node.Report(new LearnerChosen(routes.Learner));
        queries.ResendAll();
        Subscribe();
    }

    // A learner with an empty disk answers nothing, and stays empty while there is no majority.
    private IReadOnlyList<string> ListCandidates()
    {
        var alive = node.Membership.AliveWith(Role.Learner);
        var withStore = alive.Where(name => node.Membership.Find(name)?.Hints.Applied > Slot.None).ToList();
        return withStore.Count > 0 && routes.Leader.Length == 0 ? withStore : alive;
    }

    // The others' slots come from gossip and are old, so no learner is left for one that is no better.
    private List<string> ListAheadOf(Slot applied) =>
    [
        .. from name in node.Membership.AliveWith(Role.Learner)
           let member = node.Membership.Find(name)!
           where name != routes.Learner && !IsCutOff(name) && !node.Membership.Unreached.Contains(name)
           where !member.Health.Has(NodeCondition.Diverged) && !member.Health.Has(NodeCondition.NoLeader)
           where member.Hints.Applied > applied
           select name,
    ];

    private bool IsCutOff(string learner) => routes.LeaderRoute.IsCutOff(learner);

    private string PickNext(IReadOnlyList<string> alive)
    {
        var next = IndexOf(alive, routes.Learner) + 1;
        var isSkipped = alive.Count > 2 && IsCutOff(alive[next % alive.Count]);
        return alive[(isSkipped ? next + 1 : next) % alive.Count];
    }

    // Client nodes without a learner of their own are spread over all learners.
    private string PickPreferred(IReadOnlyList<string> names)
    {
        var name = node.Context.Name;
        return names.Contains(name) ? name : names[Math.Max(0, IndexOf(node.Membership.AliveWith(Role.Client), name)) % names.Count];
    }

    private static int IndexOf(IReadOnlyList<string> names, string name) => names.ToList().IndexOf(name);

    private void Subscribe()
    {
        nextSubscribe = node.Now.Plus(node.Options.SubscribeMilliseconds);
        var request = new SubscribeRequest(subscriptionGeneration, node.Context.IncarnationId, sessions.ToSubscribed());
        node.SendAtOnce(new NodeId(routes.Learner, Role.Learner), request);
    }
}
