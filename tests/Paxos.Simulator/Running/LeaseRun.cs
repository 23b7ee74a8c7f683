using Paxos.Primitives;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Checkers;
using Paxos.Simulator.Faults;
using Paxos.Simulator.Features;
using Paxos.Store;

namespace Paxos.Simulator.Running;

/// <summary>
/// An old and mostly quiet cluster with the default timings, in which holders keep leases and abandon them. Outages come one at a time, and
/// <see cref="LeaseJudge"/> compares each lease's life with true time.
/// </summary>
internal sealed class LeaseRun : Simulation
{
    private readonly LeaseJudge judge;
    private readonly LeaseHolders holders;
    private readonly Outages outages;

    public LeaseRun(Scenario scenario)
        : base(scenario)
    {
        Book = new RequestBook(World) { HasUrgentWrites = true };
        judge = new LeaseJudge(World, Plan.Faults.ClockDrift, Step);
        holders = new LeaseHolders(World, Book, judge, deadlineMilliseconds: 1_000 + (8 * Step));
        outages = new Outages(World);
    }

    public override RequestBook Book { get; }

    public override void Run()
    {
        Phase($"forming: {World.Topology}; {Plan.Faults}");
        World.StartAll();
        AwaitCommit(faultMilliseconds: 0);
        RestartStandbyProposers();
        if (World.Random.Chance(0.3))
        {
            LeaveOrphans();
        }

        for (var count = World.Random.Next(1, 3); count > 0; count--)
        {
            holders.AddSome();
            World.Agenda.Run(World.Random.Chance(0.03) ? World.Random.Next(25_000, 70_000) : World.Random.Next(100, 4_000));
            Suffer(outages.StrikeAny);
        }

        Phase("ending");
        holders.AddSome();
        holders.AreLeaving = true;
        RunUntil("lease-late", 60_000, () => holders.Count == 0 && judge.AliveCount == 0, () => "some lease does not end");
        judge.CheckEnds();
    }

    // In an old cluster, what they heard of its time at their start is long outdated.
    private void RestartStandbyProposers()
    {
        foreach (var process in World.Processes.Where(process => process.Plan.Has(Role.Proposer)).Except(Leaders).ToArray())
        {
            process.Crash(isPowerLost: false);
            process.Start();
            World.Agenda.Run(1_000 + (5 * Step));
        }

        AwaitCommit(faultMilliseconds: 0);
    }

    // A leader's last slots, with a late time, reach one acceptor. The next leader does not find them, and the one after that does.
    private void LeaveOrphans()
    {
        World.Agenda.Run(World.Random.Next(4_000, 12_000));
        var keeper = World.Find(World.Topology.Acceptors[0])!;
        Suffer(() => outages.OrphanSlots(ref keeper), isOverAtCommit: true);
        holders.Add(timeToLiveSeconds: 15, renewals: 0);
        RunUntil("progress", 10_000, () => holders.Count == 0, () => "no lease is granted");
        Suffer(() => outages.RevealOrphans(keeper));
    }

    private void Suffer(Func<long> strike, bool isOverAtCommit = false)
    {
        Phase("outage");
        judge.BeginOutage();
        var milliseconds = strike();
        var overAt = World.Agenda.Now + milliseconds;

        // The first answer may be of a slot that was chosen before the leader stepped down.
        AwaitCommit(milliseconds);
        AwaitCommit(milliseconds);
        judge.EndOutage();
        if (!isOverAtCommit)
        {
            World.Agenda.Run(Math.Max(0, overAt + 1 - World.Agenda.Now));
            AwaitClientNodes();
        }
    }

    private void AwaitCommit(long faultMilliseconds)
    {
        var isDone = false;
        holders.Send(new PutOperation("probe"u8.ToArray(), default), (_, _) => isDone = true);
        RunUntil("progress", faultMilliseconds + 15_000 + (30 * Step), () => isDone, () => "no write is answered");
    }

    private void AwaitClientNodes() => RunUntil(
        "progress",
        5_000 + (10 * Step),
        () => World.Processes.All(process => process.NodeOf(Role.Client) is null or { NotReadyReason: "" }),
        () => "a client node is not ready although others are served");
}
