using Paxos.Primitives;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Running;

/// <summary>Runs the scenario of one seed, and turns whatever ends it into a result.</summary>
internal static class SeedRun
{
    /// <summary>The names of the bugs that can be planted; none where the core is compiled as it is shipped.</summary>
    public static IReadOnlyList<string> Mutations { get; } =
#if PLANTED_BUGS
        [.. Enum.GetNames<PlantedBug>().Where(name => name != nameof(PlantedBug.None))];
#else
        [];
#endif

    /// <summary>Runs a seed.</summary>
    /// <param name="seed">It decides everything.</param>
    /// <param name="options">What is taken away; null for nothing.</param>
    /// <param name="text">Whether the trace makes text.</param>
    /// <param name="tailMax">Lines of the trace to keep.</param>
    /// <param name="write">Takes each line; null for nobody.</param>
    public static SeedResult Run(
        ulong seed,
        RunOptions? options = null,
        TraceText text = TraceText.None,
        int tailMax = 0,
        Action<string>? write = null)
    {
        options ??= RunOptions.Whole;
#if PLANTED_BUGS
        Planted.Active = options.Mutation.Length > 0 ? Enum.Parse<PlantedBug>(options.Mutation) : PlantedBug.None;
#endif
        using var trace = new Trace(text, tailMax, write);
        var scenario = Scenario.Of(seed, options, trace);
        var simulation = scenario.Start();
        var (checker, violation) = FindViolation(simulation);
        var counters = simulation.Counters;
        counters.RunsWithChosen = counters.Chosen > 0 ? 1 : 0;
        counters.RunsWithChanges = counters.AcceptorChanges > 0 ? 1 : 0;
        counters.RunsWithLeaderChange = counters.LeaderChanges > 0 ? 1 : 0;
        return new SeedResult(seed, violation, checker, counters, trace.Hash(), trace.Tail, simulation.Layout, simulation.Operations)
        {
            Features = scenario.Features,
            Exercised = simulation.Exercised,
        };
    }

    private static (string Checker, string? Violation) FindViolation(ISeededRun simulation)
    {
        try
        {
            simulation.Run();
            return (string.Empty, null);
        }
        catch (ViolationException found)
        {
            return (found.Checker, found.Message);
        }
        catch (InvariantException broken)
        {
            return ("invariant", broken.Message);
        }
#pragma warning disable CA1031 // Whatever a role throws ends its process in production, so any exception is a finding of this seed.
        catch (Exception thrown)
#pragma warning restore CA1031
        {
            return ("exception", thrown.ToString());
        }
    }
}
