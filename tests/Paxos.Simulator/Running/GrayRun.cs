using System.Text;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Faults;
using Paxos.Simulator.Features;
using Paxos.Store;

namespace Paxos.Simulator.Running;

/// <summary>
/// A cluster with the default timings in which nothing dies, but one part works badly. Every client node must serve again in time (rules
/// Q5 to Q7), and the history must be right.
/// </summary>
internal sealed class GrayRun : Simulation
{
    private const long DetourMilliseconds = 3_000;
    private const long ReplacementMilliseconds = 5_000;
    private const long RequestMilliseconds = 1_000;

    private const Feature Combinable = Feature.Users | Feature.Quotas | Feature.ValueFiles | Feature.Distance | Feature.Leases
        | Feature.Watches | Feature.Compaction;

    private readonly Traffic traffic;
    private readonly GrayFaults faults;

    private GrayRun(Scenario scenario)
        : base(scenario)
    {
        traffic = new Traffic(World, scenario);
        traffic.Workload.IsUnbounded = true;
        faults = new GrayFaults(World);
    }

    public override RequestBook Book => traffic.Book;

    private SimulatedProcess Leader => Leaders.MaxBy(process => ((Proposer)process.NodeOf(Role.Proposer)!).HighestBallot)!;

    private IEnumerable<SimulatedProcess> Clients => World.Processes.Where(process => process.Plan.Has(Role.Client));

    private bool HaveAllValues => World.Learners().All(learner => learner.Store.Values.MissingCount == 0);

    /// <summary>Sets a run up with the features that its seed draws.</summary>
    public static GrayRun Of(Scenario scenario)
    {
        var features = FeatureDraw.Of(scenario.Seed) & Combinable;
        return new GrayRun(scenario with { Features = features, Options = scenario.Options with { Features = features } });
    }

    public override void Run()
    {
        Phase($"forming: {World.Topology}; {Plan.Faults}");
        World.StartAll();
        Serve("the start", Clients, 10_000);
        World.Agenda.Run(World.Random.Next(1_000, 2_000));
        Action[] cases = [CutLink, CutLink, CutLink, SickenLeader, SickenLeader, SickenFollower, StallDisks];
        cases[World.Random.Next(0, cases.Length - 1)]();

        Phase("ending");
        faults.Heal();
        traffic.StopWriting();
        Serve("the repair", Clients, 10_000);
        RunUntil("progress", 10_000, () => traffic.Workload.Waiting == 0 && LearnersHaveEverything(), DescribeLearners);
        RunUntil("progress", 10_000, () => HaveAllValues, () => "a learner lacks values");
        traffic.CheckHistory();
    }

    // A cluster with one learner has no way around that learner's links.
    private void CutLink()
    {
        var hasOneLearner = World.Topology.NamesOf(Role.Learner).Count == 1;
        var ends = World.Processes.Where(process => !hasOneLearner || !process.Plan.Has(Role.Learner)).ToList();
        var one = World.Random.Chance(0.7) ? Leader : Draw(ends);
        var other = Draw([.. ends.Where(process => process != one)]);
        traffic.Begin();
        Phase(faults.Cut(one, other));
        World.Counters.CutLinks++;
        var elections = World.Counters.LeaderChanges;
        var detourEnd = World.Agenda.Now + DetourMilliseconds + (8 * Step);
        Serve("Q6: a link was cut", Clients, DetourMilliseconds);
        World.Agenda.Run(Math.Max(0, detourEnd - World.Agenda.Now));
        ServeSteadily("Q6: a link stays cut", Clients);
        RequireNoElectionSince(elections, "one link was cut");
    }

    private void SickenLeader()
    {
        var sick = Leader;
        traffic.Begin();
        Phase(faults.Sicken(sick));
        RunUntil("progress", ReplacementMilliseconds, () => Leaders.Any(leader => leader != sick), () => $"Q5: {sick.Name} still leads");
        World.Counters.SickLeaders++;
        Serve("Q5: the leader was replaced", Clients.Except([sick]), DetourMilliseconds);
        var elections = World.Counters.LeaderChanges;
        ServeSteadily("Q5: the former leader stays sick", Clients.Except([sick]));
        RequireNoElectionSince(elections, "a healthy proposer had taken over");
    }

    private void SickenFollower()
    {
        var sick = Draw([.. World.Processes.Where(process => process != Leader && process.Plan.Has(Role.Proposer))]);
        var elections = World.Counters.LeaderChanges;
        traffic.Begin();
        Phase(faults.Sicken(sick));
        ServeSteadily("Q5: a follower is sick", Clients.Except([sick]));
        RequireNoElectionSince(elections, "only a follower is sick");
    }

    private void StallDisks()
    {
        var others = World.Topology.Acceptors.Where(name => name != Leader.Name).ToList();
        Phase($"the disks of {others[0]} and then {others[1]} stall");
        World.Counters.StalledDisks++;
        World.Conditions!.StallDisk(others[0], 8_000);
        Serve("one disk stalled", Clients, RequestMilliseconds);
        World.Agenda.Run(2_000);
        World.Conditions.StallDisk(others[1], 5_000);
        Send(Clients.First(), RequestKind.Write, _ => { });
        World.Agenda.Run(RequestMilliseconds);
        Serve("Q7: two disks stalled", Clients, RequestMilliseconds, [RequestKind.LinearizableRead]);
    }

    private void ServeSteadily(string cause, IEnumerable<SimulatedProcess> clients)
    {
        for (var round = 0; round < 5; round++)
        {
            Serve(cause, clients, RequestMilliseconds);
            World.Agenda.Run(World.Random.Next(200, 1_000));
        }
    }

    private void RequireNoElectionSince(long elections, string fact)
    {
        if (World.Counters.LeaderChanges > elections + World.Counters.FarLeaders)
        {
            throw new ViolationException("stability", $"Q5: the leader changed although {fact}");
        }
    }

    private void Serve(string cause, IEnumerable<SimulatedProcess> clients, long milliseconds, RequestKind[]? kinds = null)
    {
        var waiting = new List<string>();
        foreach (var client in clients)
        {
            foreach (var kind in kinds ?? [RequestKind.Write, RequestKind.LinearizableRead])
            {
                var name = $"{kind} at {client.Name}";
                waiting.Add(name);
                Send(client, kind, isDone => waiting.RemoveAll(each => isDone && each == name));
            }
        }

        RunUntil("progress", milliseconds + (8 * Step), () => waiting.Count == 0, () => $"{cause}; no {string.Join(", no ", waiting)}");
    }

    private void Send(SimulatedProcess client, RequestKind kind, Action<bool> whenOver)
    {
        var key = "key1"u8.ToArray();
        Operation operation = kind == RequestKind.Write
            ? new PutOperation(key, Encoding.Latin1.GetBytes($"request{Book.Entries.Count + 1}"))
            : new RangeOperation(key, default, Limit: 0, Revision: 0, MinModRevision: 0);
        Book.Send(client, traffic.Workload.Users?.DrawCaller(), operation, kind, 20_000, entry => whenOver(entry.IsDone));
    }

    private SimulatedProcess Draw(List<SimulatedProcess> processes) => processes[(int)World.Random.Next(0, processes.Count - 1)];
}
