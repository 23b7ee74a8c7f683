using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Features;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Health;

/// <summary>
/// A cluster with the default timings whose nodes assess their health (rules J1 to J4). It is idle apart from the checker's calls, because
/// an idle node has the least evidence.
/// </summary>
internal sealed class HealthRun : Simulation
{
    private const long DetectionMilliseconds = 5_000;

    private readonly Claims claims;
    private readonly LastingFaults faults;
    private readonly ClaimChecker checker;

    private HealthRun(Scenario scenario)
        : base(scenario, hasTwoVersions: scenario.Seed % 3 == 0)
    {
        Book = new RequestBook(World);
        claims = new Claims(World, Plan.Faults.LastingSyncMilliseconds + Plan.Faults.StallMilliseconds);
        faults = new LastingFaults(World);
        checker = new ClaimChecker(World, Book, claims, faults);
    }

    public override RequestBook Book { get; }

    // Gossip probes one member at a time, so it takes longer to find a dead node or link among many.
    private long SettleMilliseconds => World.Processes.Count > 3 ? 20_000 : 10_000;

    /// <summary>Sets a run up. Every fourth is slow for good, and has no fault.</summary>
    public static HealthRun Of(Scenario scenario) => new(scenario.Seed % 4 == 0 ? scenario with { Features = Feature.Slowness } : scenario);

    public override void Run()
    {
        Phase($"forming: {World.Topology}; {Plan.Faults}");
        World.StartAll();
        World.Conditions!.BeginStalls();
        AwaitReady(10_000 + (30 * Step));
        World.Agenda.Run(World.Random.Next(2_000, 4_000));
        if (Plan.Features == Feature.Slowness)
        {
            StayReady();
        }
        else if (World.Random.Chance(0.1))
        {
            UpdateWithEmptyDisk();
        }
        else if (World.Random.Chance(0.1))
        {
            FillAndFreeDisks();
        }
        else
        {
            FailAndRecover();
        }
    }

    private void FailAndRecover()
    {
        var leader = Leaders.First();
        for (var count = World.Random.Next(1, 2); count > 0; count--)
        {
            Phase(faults.Strike(leader));
        }

        foreach (var client in faults.NeedsWrite ? checker.Clients : [])
        {
            checker.Call(client, RequestKind.Write);
        }

        World.Agenda.Run(DetectionMilliseconds);
        var early = checker.ReadClaims();

        // After a transfer of the leadership, the calls no longer show whether these claims were true when they were made.
        var hasTransferred = false;
        World.Sending += envelope => hasTransferred |= envelope.Message is NominateSuccessor;

        // Some faults outlast the sessions.
        World.Agenda.Run(SettleMilliseconds - DetectionMilliseconds + (World.Random.Chance(0.2) ? 30_000 : 0));
        checker.CheckBlame();
        checker.CheckService(hasTransferred ? null : early);
        checker.CheckTolerance();

        Phase("healing");
        faults.Heal();
        World.Agenda.Run(10_000);
        AwaitReady(milliseconds: 0);
        checker.CheckBlame();
        checker.CheckService();
        checker.CheckTolerance();
    }

    // Watches that require a leader must survive that, even if it outlasts the sessions.
    private void FillAndFreeDisks()
    {
        var before = claims.CutOffs;
        Phase(faults.BreakDisks(isFull: true));
        World.Agenda.Run(World.Random.Next(20_000, 45_000));
        checker.CheckService();
        faults.Heal();
        World.Agenda.Run(10_000);
        if (claims.CutOffs > before)
        {
            throw new ViolationException(ClaimChecker.Name, "J2: a node sent its callers away, although the disks were only full");
        }
    }

    // A rolling update stops the next node as soon as the last one says that it is ready.
    private void UpdateWithEmptyDisk()
    {
        var emptied = faults.Draw(process => process.Plan.Has(Role.Acceptor));
        Phase($"{emptied.Name} returns with an empty disk");
        emptied.Crash();
        emptied.DiskOf(Role.Acceptor).Wipe();
        World.Checkers.Wiped(new NodeId(emptied.Name, Role.Acceptor));
        emptied.Start();
        World.Agenda.Run(SettleMilliseconds);
        checker.CheckService();

        // The old disks are slow to promise, which draws out the time between the admission and the start of the new epoch.
        World.Sending += envelope => DelayPromise(envelope, emptied);
        RunUntil(ClaimChecker.Name, 60_000, () => claims.Of(emptied).IsReady, () => $"J4: {emptied.Name}: {claims.Of(emptied).Reason}");
        var next = faults.Draw(process => process != emptied && process.Plan.Has(Role.Acceptor));
        next.Crash();
        World.Counters.Readmissions++;
        if (!checker.TakesWrites())
        {
            throw new ViolationException(ClaimChecker.Name, $"J4: {emptied.Name} is ready, but without {next.Name} no write succeeds");
        }
    }

    private void DelayPromise(Envelope envelope, SimulatedProcess emptied)
    {
        if (envelope.Message is Prepare && envelope.To.Name != emptied.Name && !claims.Of(emptied).IsReady)
        {
            World.Conditions!.StallDisk(envelope.To.Name, 400);
        }
    }

    private void StayReady()
    {
        // Timeouts adapt first, and a far leader gives way.
        World.Agenda.Run(20_000);
        AwaitReady(30 * Step);
        Phase("steady");
        var changes = World.Counters.LeaderChanges;
        var load = World.Random.Chance(0.5) ? 0.5 : 0.01;
        for (var round = 0; round < 100; round++)
        {
            foreach (var client in checker.Clients.Where(_ => World.Random.Chance(load)))
            {
                checker.Call(client, round % 2 == 0 ? RequestKind.Write : RequestKind.LinearizableRead, milliseconds: 30_000);
            }

            World.Agenda.Run(250);
            if (DescribeUnready() is { } unready)
            {
                // An election on such a cluster is a real outage. Whether it was needed is checked by the slow runs.
                AwaitReady(10_000 + (30 * Step));
                if (World.Counters.LeaderChanges == changes)
                {
                    throw new ViolationException(ClaimChecker.Name, $"J2: the cluster is only slow, but {unready}");
                }

                return;
            }
        }

        World.Counters.SteadyProbes++;
    }

    private void AwaitReady(long milliseconds)
    {
        for (var passed = 0; DescribeUnready() is { } unready; passed += 250)
        {
            if (passed >= milliseconds)
            {
                throw new ViolationException(ClaimChecker.Name, $"J1: there is no fault, but {unready}");
            }

            World.Agenda.Run(250);
        }
    }

    private string? DescribeUnready() => checker.Running
        .Where(process => claims.Of(process) is not { IsReady: true, Failure: CallFailure.None })
        .Select(process => $"{process.Name} is {claims.Of(process).Condition}: {claims.Of(process).Reason}")
        .FirstOrDefault();
}
