using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Serving.Routing;

/// <summary>
/// Finds out whether calls through a client node work (rule J1 in protocol.md). Applications' calls show that for nothing. Without them, a
/// small linearizable read and the probes of the <see cref="LeaderRoute"/> do, which need no disk. Only while a commit is missing are
/// extra keep-alives sent, because a node that says it fails gets no more calls that could show its recovery.
/// </summary>
public sealed class CallMonitor(ServingNode node, ClientRoutes routes, ClientSessions sessions)
{
    /// <summary>Hosts count their requests from 1.</summary>
    public const ulong ProbeId = ulong.MaxValue;

    // With the patience of three elections, a failure shows within 5 s.
    private const long ProbeMilliseconds = 1_500;
    private const long RetryMilliseconds = 500;

    private static readonly ClientRequest Probe = new(
        ProbeId, OperationCodec.Encode(new CalledOperation(Caller.Node, new StatisticsOperation())), RequestKind.LinearizableRead, 0);

    private (string Leader, string FirstHop, string Learner) route = ("", "", "");
    private (string Leader, string FirstHop, string Learner) writeRoute = ("", "", "");
    private Instant? routeConfirmedAt;
    private Instant? learnerHeardAt;
    private Instant probedAt;
    private Instant renewedAt;
    private long readsSeen;
    private long commandsSeen;

    internal ResponseWait Reads { get; } = new(3L * node.Options.ElectionMaximumMilliseconds);

    internal ResponseWait Writes { get; } = new(3L * node.Options.ElectionMaximumMilliseconds);

    public CallEvidence Evidence => new(
        FindOutcome(Reads),
        MillisecondsSince(routeConfirmedAt) >= ProbeMilliseconds + Reads.PatienceMilliseconds ? CallOutcome.Fails : FindOutcome(Writes),
        MillisecondsSince(learnerHeardAt) >= Reads.PatienceMilliseconds);

    /// <summary>Writes fail unless something is committed soon.</summary>
    public void ExpectCommit() => Writes.Begin(node.Now);

    /// <summary>The same on a suspicion. A keep-alive follows if nothing is committed.</summary>
    public void ExpectCommitWithoutCall() => Writes.BeginWithoutCall(node.Now);

    public void OnCommit()
    {
        Writes.Succeed(node.Now);
        routeConfirmedAt = node.Now;
    }

    public void OnLearnerHeard() => learnerHeardAt = node.Now;

    /// <summary>Called last in a tick, so that it sees the sessions' commands before their responses.</summary>
    public void Tick(bool hasPendingWrites)
    {
        var present = (routes.Leader, routes.LeaderRoute.FirstHop, routes.Learner);
        var isNewRoute = present != route;
        route = present;
        learnerHeardAt ??= node.Now;
        if (isNewRoute)
        {
            Reads.OnRouteChanged(node.Now);
            OnWriteRouteChanged();
        }

        // Every learner has to apply the same long batch, so callers would gain nothing by leaving (rule J2).
        if (IsLearnerBusy())
        {
            Reads.Extend(node.Now);
            Writes.Extend(node.Now);
        }

        ProbeReads(isNewRoute);
        FollowRoute();
        ProbeCommits(isDue: isNewRoute && !hasPendingWrites);
        if (hasPendingWrites || sessions.SubmittedCount != commandsSeen)
        {
            commandsSeen = sessions.SubmittedCount;
            ExpectCommit();
        }
    }

    private long MillisecondsSince(Instant? instant) => node.Now.Since(instant ?? node.Now);

    private bool IsLearnerBusy() => node.Context.LocalRoles.IsLearnerBusy
        || ((Reads.IsWaiting || Writes.IsWaiting) && MillisecondsSince(learnerHeardAt) < node.Options.LearnerSwitchMilliseconds
            && node.Membership.Find(routes.Learner) is { Health.IsLearnerBusy: true });

    private CallOutcome FindOutcome(ResponseWait wait)
    {
        if (wait.IsOverdue(node.Now))
        {
            return CallOutcome.Fails;
        }

        var isFresh = wait.SucceededAt is { } last && node.Now.Since(last) < ProbeMilliseconds + RetryMilliseconds;
        return isFresh && routes.Leader.Length > 0 ? CallOutcome.Succeeds : CallOutcome.Unknown;
    }

    // On a slow cluster a leader is often missed for a moment. That must not shorten the few waits for a write that an idle node measures.
    private void OnWriteRouteChanged()
    {
        var present = route.Leader.Length > 0 ? route : route with { Leader = writeRoute.Leader };
        if (present != writeRoute || Writes.IsOverdue(node.Now))
        {
            Writes.OnRouteChanged(node.Now);
        }

        writeRoute = present;
    }

    private void ProbeReads(bool isNewRoute)
    {
        if (routes.LinearizableReads != readsSeen)
        {
            readsSeen = routes.LinearizableReads;
            Reads.Succeed(node.Now);
        }

        var isDue = Reads.IsWaiting
            ? isNewRoute || node.Now.Since(probedAt) >= RetryMilliseconds
            : Reads.SucceededAt is null || MillisecondsSince(Reads.SucceededAt) >= ProbeMilliseconds;
        if (routes.Leader.Length == 0 || routes.Learner.Length == 0)
        {
            Reads.Begin(node.Now);
        }
        else if (isDue)
        {
            // The learner's gossip may explain the wait, and its next regular probe may come too late.
            if (Reads.MillisecondsAt(node.Now) >= RetryMilliseconds && routes.Learner != node.Context.Name)
            {
                node.Membership.RequestPing(routes.Learner);
            }

            probedAt = node.Now;
            Reads.Begin(node.Now);
            routes.Query(routes.Learner, Probe, Probe.Kind);
        }
    }

    private void FollowRoute()
    {
        routeConfirmedAt ??= node.Now;
        if (routes.LeaderRoute.ConfirmedAt is { } confirmed)
        {
            routeConfirmedAt = confirmed.HasReached(routeConfirmedAt.Value) ? confirmed : routeConfirmedAt;
        }
    }

    private void ProbeCommits(bool isDue)
    {
        var silence = Math.Min(Writes.MillisecondsAt(node.Now), node.Now.Since(renewedAt));
        if (Writes.IsWaiting && routes.Leader.Length > 0 && (isDue || silence >= Writes.PatienceMilliseconds / 2))
        {
            renewedAt = node.Now;
            sessions.RenewOne();
        }
    }
}
