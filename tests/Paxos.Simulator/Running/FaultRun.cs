using Paxos.Primitives.Encoding;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Checkers;
using Paxos.Simulator.Faults;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Running;

/// <summary>
/// A run under faults. First safety: faults strike while applications work. Then liveness: a quorum and one of every other role at
/// least are healed and started, the others may stay dead, and within a bound of virtual time every application must get new answers and
/// every learner must have applied everything. Last, the history is judged.
/// </summary>
internal sealed class FaultRun : Simulation
{
    private const long FewestDone = 3;

    private readonly Traffic traffic;
    private readonly ValueFaults? values;
    private readonly Nemesis nemesis;
    private readonly bool isDistant;

    public FaultRun(Scenario scenario)
        : base(scenario)
    {
        isDistant = scenario.Has(Feature.Distance);
        values = World.HasValueFiles ? new ValueFaults(World) : null;
        traffic = new Traffic(World, scenario);

        // Where sessions are short, a request outlives them.
        var shortestDeadline = World.Options.SessionTimeToLiveMilliseconds < 10_000 ? 5_000 : 1_000;
        traffic.Workload.DeadlineMilliseconds = World.Random.Next(shortestDeadline, 10_000);
        nemesis = new Nemesis(World, Plan.Faults);
    }

    public override RequestBook Book => traffic.Book;

    private long LivenessMilliseconds => 20_000 + (300 * Step);

    public override void Run()
    {
        Phase($"safety for {Plan.FaultMilliseconds} ms: {World.Topology}; {World.Faults}");
        values?.Begin();
        World.StartAll();
        traffic.Begin();
        nemesis.Begin();
        World.Agenda.Run(Plan.FaultMilliseconds);
        CheckLiveness();
        if (World.Counters.Chosen == 0)
        {
            throw new ViolationException("vacuous", "nothing was chosen");
        }

        traffic.CheckHistory();
    }

    private void CheckLiveness()
    {
        Phase("liveness");
        var workload = traffic.Workload;
        var watchers = traffic.Watchers;
        values?.IsOver = true;
        World.Faults = FaultRates.None with { DelayMilliseconds = 3, SyncMilliseconds = 3, AgeMilliseconds = Plan.Faults.AgeMilliseconds };
        var ending = new Ending(World, nemesis);
        ending.Begin();
        workload.ResetDone();
        workload.IsUnbounded = true;
        workload.DeadlineMilliseconds = LivenessMilliseconds;
        RunUntil(() => workload.FewestDone >= FewestDone, () => $"some application gets no answers; {Book.DescribeOutstanding()}");
        traffic.StopWriting();
        RunUntil(() => workload.Waiting == 0, () => $"these get no reply: {Book.DescribeOutstanding()}");
        ending.HealRest();
        RunUntil(() => World.Topology.Spares == 0 || nemesis.Administrator.IsDone, nemesis.Administrator.Describe);
        FinishUpgrade();
        RunUntil(() => World.Learners().All(learner => learner.Store.FirstLeaseEnd is null), () => "some lease does not end");
        watchers.DeadlineMax = 800;
        RunUntil(() => watchers.HaveEverything, watchers.Describe);
        watchers.IsOver = true;
        RunUntil(() => Book.Outstanding == 0, () => $"these watches get no reply: {Book.DescribeOutstanding()}");
        RunUntil(LearnersHaveEverything, DescribeLearners);
        RunUntil(() => GossipChecker.Disagreement(World) is null, () => GossipChecker.Disagreement(World)!);
        RunUntil(ValuesAreInOrder, () => values!.FindDisorder() ?? DescribeLearners());
        if (!isDistant)
        {
            ending.LetOneLie();
        }
    }

    private void FinishUpgrade()
    {
        if (World.Programs is { } programs && World.Processes.All(process => process.IsUp))
        {
            programs.UpgradeAll();
            RunUntil(() => World.Learners().All(it => it.Store.Version == ClusterVersion.Newest), () => "the cluster version stays");
        }
    }

    private void RunUntil(Func<bool> condition, Func<string> describe) =>
        RunUntil("liveness", LivenessMilliseconds, condition, () => $"with everything healed, {describe()}");

    // It reads every value, so it is not asked after each event.
    private bool ValuesAreInOrder() =>
        values is null || (World.Agenda.Happened % 64 == 0 && LearnersHaveEverything() && values.FindDisorder() is null);
}
