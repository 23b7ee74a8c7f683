using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Running;

/// <summary>What every run of the roles has: a world, the requests of its applications, and waits bounded in virtual time.</summary>
internal abstract class Simulation : ISeededRun
{
    protected Simulation(Scenario scenario, Func<ClusterPlan, ClusterPlan>? adjust = null, bool? hasTwoVersions = null)
    {
        var random = new Prng(scenario.Seed);
        var drawn = ClusterPlan.Draw(scenario, random);
        Plan = adjust?.Invoke(drawn) ?? drawn;
        World = Plan.Build(random, scenario.Trace);

        // With fixed features, every fourth seed announces no version, so its cluster keeps the previous one, as during an upgrade.
        var staysBelowNewest = hasTwoVersions is null && !scenario.IsMixed && scenario.Seed % 4 == 0;
        World.Programs = staysBelowNewest ? null : new(World, hasTwoVersions ?? scenario.Has(Feature.TwoVersions));
    }

    /// <summary>The cluster.</summary>
    public World World { get; }

    /// <summary>The requests.</summary>
    public abstract RequestBook Book { get; }

    public Counters Counters
    {
        get
        {
            World.Counters.Steps = World.Agenda.Happened;
            return World.Counters;
        }
    }

    public string Layout => World.Topology.ToString();

    public int Operations => Book.Entries.Count;

    /// <summary>What the cluster was made from.</summary>
    protected ClusterPlan Plan { get; }

    /// <summary>See <see cref="LastingConditions.StepMilliseconds"/>; 0 where nothing is permanently slow.</summary>
    protected long Step => World.Conditions?.StepMilliseconds ?? 0;

    /// <summary>The processes whose proposers believe that they lead.</summary>
    protected IEnumerable<SimulatedProcess> Leaders =>
        World.Processes.Where(process => process.NodeOf(Role.Proposer) is Proposer { Activity: ProposerActivity.Leading });

    public abstract void Run();

    /// <summary>Notes in the trace what begins now.</summary>
    protected void Phase(string what) => World.Note(TraceKind.Phase, default, default, [], what);

    /// <summary>Runs until a condition holds, which it must within a time.</summary>
    /// <param name="checker">Names the violation if it does not.</param>
    /// <param name="milliseconds">The time.</param>
    /// <param name="condition">Asked after each event.</param>
    /// <param name="describe">Says what is missing.</param>
    protected void RunUntil(string checker, long milliseconds, Func<bool> condition, Func<string> describe)
    {
        var limit = World.Agenda.Now + milliseconds;
        while (!condition())
        {
            if (!World.Agenda.RunNext(limit))
            {
                NoteStuck();
                throw new ViolationException(checker, $"after {milliseconds} ms, {describe()}");
            }
        }
    }

    /// <summary>Whether the learners that run have applied all that is chosen.</summary>
    protected bool LearnersHaveEverything()
    {
        var chosen = World.Checkers.Log;
        return World.Learners().All(learner => learner.AppliedTo == chosen.Prefix && chosen.Count == chosen.Prefix.Number);
    }

    /// <summary>How far the learners are.</summary>
    protected string DescribeLearners() =>
        $"slots up to {World.Checkers.Log.Prefix} are chosen without a gap, {World.Checkers.Log.Count} in all, and learners have "
        + string.Join(", ", World.Learners().Select(learner => $"{learner.Id} {learner.AppliedTo} of {learner.KnownChosenTo}"));

    private void NoteStuck()
    {
        Phase($"stuck: {string.Join(' ', World.Checkers.Configurations.TakeLast(3))}");
        foreach (var node in World.Processes.SelectMany(process => process.Roles).Select(host => host.Node))
        {
            Phase($"stuck: {node.Id} in epoch {node.Configuration?.Epoch}: {node.NotReadyReason}");
        }
    }
}
