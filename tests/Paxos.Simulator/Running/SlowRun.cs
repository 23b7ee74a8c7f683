using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Checkers;
using Paxos.Simulator.Faults;
using Paxos.Simulator.Features;
using Paxos.Simulator.History;
using Paxos.Store;

namespace Paxos.Simulator.Running;

/// <summary>
/// A cluster with the default timings whose links, disks or processors are slow for good. It must form, serve under one leader, get over a
/// kill or a restart, fill an empty learner and change its acceptors, each within a bound that grows with the slowness (rules Q1 to Q3).
/// </summary>
internal sealed class SlowRun : Simulation
{
    // A proposer adapts its quorum timeout only to the stalls that it meets while it leads.
    private const long StallLearningMilliseconds = 20_000;

    // That timeout doubles with each leadership that it ends, up to four times its setting.
    private const int LostLeadershipsPerProposerMax = 2;

    // A far leader that has given way before, and was elected again, holds on for a minute.
    private const long PlacementMilliseconds = 75_000;

    private readonly Traffic traffic;
    private readonly Workload workload;
    private readonly DiskDamage damage;
    private readonly PlacementJudge placement;
    private SimulatedProcess? unreliable;

    public SlowRun(Scenario scenario)
        : base(scenario)
    {
        traffic = new Traffic(World, scenario);
        workload = traffic.Workload;
        workload.DeadlineMilliseconds = RequestMilliseconds;
        workload.IsUnbounded = true;
        damage = new DiskDamage(World, Plan.Faults, crash: _ => { });
        placement = new PlacementJudge(World);
        World.Checkers.Add(placement);
    }

    public override RequestBook Book => traffic.Book;

    /// <summary>The bound on one request under a leader: it may wait for a batch before its own, and each for several syncs.</summary>
    private long RequestMilliseconds => 1_000 + (8 * Step);

    /// <summary>The bound on everything that needs an election, a snapshot or a change of the acceptors.</summary>
    private long RecoveryMilliseconds => 8_000 + (30 * Step);

    public override void Run()
    {
        Phase($"forming: {World.Topology}; {Plan.Faults}");
        World.StartAll();
        World.Conditions!.BeginStalls();
        traffic.Begin();
        Settle("the start");
        if (World.Random.Chance(0.3))
        {
            LoseMinority();
        }

        Action[] events = [ServeSteadily, KillLeader, Restart, EmptyLearner];
        events = World.Topology.Spares > 0 ? [.. events, ChangeAcceptors] : events;
        events[World.Random.Next(0, events.Length - 1)]();
        ServeSteadily();

        Phase("ending");
        traffic.StopWriting();
        RunUntil("progress", RecoveryMilliseconds, () => workload.Waiting == 0 && LearnersHaveEverything(), DescribeLearners);
        traffic.CheckHistory();
    }

    private void Settle(string cause)
    {
        workload.ResetDone();
        RunUntil(
            "progress",
            RecoveryMilliseconds,
            () => workload.FewestDone >= 3 && ClientNodesAreReady(),
            () => $"some application has no answers since {cause}; {Book.DescribeOutstanding()}");
    }

    private bool ClientNodesAreReady() => World.Processes.All(process => process.NodeOf(Role.Client) is null or { NotReadyReason: "" });

    private void ServeSteadily()
    {
        Phase("steady");
        if (Plan.Faults.StallMilliseconds > 0)
        {
            AwaitAdaptedLeader();
        }
        else
        {
            World.Agenda.Run(Step);
            AwaitNearLeader();
        }

        var first = Book.Entries.Count;
        var changes = World.Counters.LeaderChanges;
        RunAndWatchGossip(3_000 + RequestMilliseconds);
        if (placement.TakeTransfer())
        {
            // Whether a leader near the threshold gives way is a matter of chance. Each transfer is a gain, so they come to an end.
            SettleTransfer();
            ServeSteadily();
            return;
        }

        if (World.Counters.LeaderChanges > changes)
        {
            throw new ViolationException("stability", $"Q2: a settled cluster had {World.Counters.LeaderChanges - changes} elections");
        }

        if (Book.Entries.Skip(first).FirstOrDefault(IsLate) is { } late)
        {
            throw new ViolationException("progress", $"Q1: {late} took more than {RequestMilliseconds} ms under one leader");
        }

        World.Counters.SlowRequests += Book.Entries.Count - first;
    }

    // Watchers and administrators have deadlines of their own, which may be shorter than the bound.
    private bool IsLate(HistoryEntry entry) =>
        entry is { Outcome: not null, IsDone: false, Operation: not (ChangesOperation or AccessOperation or SetQuotaOperation) }
        && !HasLostRight(entry);

    // A large result is read after its write, with the rights of that moment.
    private bool HasLostRight(HistoryEntry entry) => entry.IsResultDenied && Book.Entries.Any(change =>
        change.Operation is AccessOperation && change.InvokedAt < entry.RepliedAt
        && !(change.IsDone && change.RepliedAt < entry.InvokedAt));

    // Every new leader needs its own warm-up, so the cluster is settled only when one has led through a complete one.
    private void AwaitAdaptedLeader()
    {
        var warmUpsMax = 1 + (LostLeadershipsPerProposerMax * World.Topology.NamesOf(Role.Proposer).Count);
        for (var warmUp = 0; warmUp < warmUpsMax; warmUp++)
        {
            var changes = World.Counters.LeaderChanges;
            World.Agenda.Run(StallLearningMilliseconds);
            AwaitNearLeader();
            if (World.Counters.LeaderChanges == changes && Leaders.Any())
            {
                return;
            }

            Settle("an election during the warm-up");
        }

        throw new ViolationException("stability", $"Q2: no leader lasted {StallLearningMilliseconds} ms in {warmUpsMax} attempts");
    }

    private void AwaitNearLeader()
    {
        for (var passed = 0; Leaders.FirstOrDefault(placement.MustGiveWay) is { } far; passed += 200)
        {
            if (passed > PlacementMilliseconds + RecoveryMilliseconds)
            {
                throw new ViolationException("placement", $"Q3: {far.Name} still leads after {passed} ms, although another is much nearer");
            }

            World.Agenda.Run(200);
        }

        if (placement.TakeTransfer())
        {
            SettleTransfer();
        }
    }

    private void SettleTransfer()
    {
        World.Agenda.Run(World.Options.LeadershipTransferMilliseconds + (2 * Step));
        Settle("a far leader gave way");
    }

    // A process that stalls or comes and goes is rightly suspected. One that is only far away is not.
    private void RunAndWatchGossip(long milliseconds)
    {
        var hasAgreed = false;
        for (var passed = 0; passed < milliseconds; passed += 200)
        {
            World.Agenda.Run(200);
            var disagreement = GossipChecker.Disagreement(World);
            if (hasAgreed && disagreement is not null && Plan.Faults.StallMilliseconds == 0 && unreliable is null)
            {
                throw new ViolationException("stability", $"Q2: in a settled cluster {disagreement}");
            }

            hasAgreed = disagreement is null;
        }
    }

    // One acceptor of three stays away for good. If it has no other role, it may also come and go.
    private void LoseMinority()
    {
        unreliable = World.Find(World.Topology.Acceptors[(int)World.Random.Next(0, 2)])!;
        Phase($"{unreliable.Name} fails");
        World.Counters.LeftDead++;
        unreliable.IsLeftDead = true;
        unreliable.Crash();
        if (unreliable.Plan.Roles is [Role.Acceptor] && World.Random.Chance(0.5))
        {
            Flap(unreliable);
        }

        Settle("the loss of an acceptor");
    }

    private void Flap(SimulatedProcess process) => World.Agenda.After(World.Random.Next(200, 4_000), () =>
    {
        if (process.IsUp)
        {
            process.Crash();
        }
        else
        {
            process.Start();
        }

        Flap(process);
    });

    private void KillLeader()
    {
        Phase("the leader is killed");
        foreach (var leader in Leaders.ToArray())
        {
            leader.Crash();
            World.Agenda.Run(World.Random.Next(100, 3_000));
            leader.Start();
        }

        Settle("the kill of the leader");
    }

    private void Restart()
    {
        Phase("all processes restart");
        World.Counters.SlowRestarts++;
        foreach (var process in World.Processes.Where(process => process.IsUp))
        {
            process.Crash();
        }

        World.StartAll();
        Settle("the restart");
    }

    private void EmptyLearner()
    {
        var process = World.Processes.Last(process => process.IsUp && process.Plan.Has(Role.Learner));
        Phase($"the learner of {process.Name} is emptied");
        process.Crash();
        World.Counters.SlowCatchUps += damage.TryLoseLearner(process) ? 1 : 0;
        process.Start();
        var chosen = World.Checkers.Log.Prefix;
        RunUntil("progress", RecoveryMilliseconds, () => World.Learners().All(learner => learner.AppliedTo >= chosen), DescribeLearners);
        Settle("a learner was emptied");
    }

    private void ChangeAcceptors()
    {
        var leaving = unreliable?.Name ?? World.Topology.Acceptors[0];
        string[] names = [.. World.Topology.NamesOf(Role.Acceptor).Where(name => name != leaving)];
        Phase($"the acceptors change to {string.Join(", ", names)}");
        RequestChange(names);
        RunUntil(
            "progress",
            RecoveryMilliseconds,
            () => World.Checkers.Configurations.Count > 1 && World.Checkers.IsComplete(1),
            () => $"the change of the acceptors is not complete: {World.Checkers.Configurations[^1]}");
        World.Counters.SlowChanges++;
        Settle("the change of the acceptors");
    }

    private void RequestChange(string[] names)
    {
        if (World.Checkers.Configurations.Count > 1)
        {
            return;
        }

        foreach (var leader in Leaders)
        {
            leader.Tell(Role.Proposer, new AcceptorChangeRequest(0, 0, names, []));
        }

        World.Agenda.After(500, () => RequestChange(names));
    }
}
