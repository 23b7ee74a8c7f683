using Paxos.Primitives;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Applications;

/// <summary>What the applications of a run ask for, and how often.</summary>
/// <param name="ApplicationsPerClient">Applications at each client node.</param>
/// <param name="ThinkMilliseconds">Mean time between an answer and the next request.</param>
/// <param name="Keys">Keys that they share; few, so that they meet.</param>
/// <param name="Writes">Share of requests that write.</param>
/// <param name="LargeValues">Share of writes with a value of some kilobytes.</param>
/// <param name="Compactions">Share of writes that compact.</param>
/// <param name="HasReaders">Whether every other application only reads: one that writes stands still where no write is answered.</param>
/// <param name="Transactions">Share of writes that are transactions.</param>
/// <param name="Leases">Share of writes that have to do with leases.</param>
/// <param name="WatchersPerClient">Applications at each client node that watch.</param>
/// <param name="OperationsMax">Requests at most in the whole run, until the faults end.</param>
internal sealed record WorkloadRates(
    int ApplicationsPerClient,
    double ThinkMilliseconds,
    int Keys,
    double Writes,
    double LargeValues,
    double Compactions = 0,
    bool HasReaders = false,
    double Transactions = 0,
    double Leases = 0,
    int WatchersPerClient = 0,
    int OperationsMax = int.MaxValue)
{
    /// <summary>Chance that a value is too large for the index. With it come operations that read old values.</summary>
    public double SeparatedValues { get; init; }

    /// <summary>Draws one that uses the scenario's features.</summary>
    public static WorkloadRates Draw(Scenario scenario, Prng random)
    {
        var rates = scenario switch
        {
            { IsMixed: true } => DrawMixed(scenario, random),
            _ when scenario.Has(Feature.AcceptorChanges | Feature.Distance) => DrawLight(random),
            _ when scenario.Has(Feature.Users | Feature.Quotas) => DrawForUsers(random),
            _ when scenario.Has(Feature.ValueFiles) => DrawForValues(random),
            _ => Draw(random),
        };

        // With the default timings a run lasts minutes.
        return scenario.Has(Feature.Faults) ? rates : rates with { ApplicationsPerClient = 2, ThinkMilliseconds = random.Next(200, 600) };
    }

    private static WorkloadRates DrawMixed(Scenario scenario, Prng random) => DrawForUsers(random) with
    {
        SeparatedValues = scenario.Has(Feature.ValueFiles) ? random.Next(5, 10) / 10.0 : 0,
        Compactions = scenario.Has(Feature.Compaction) ? random.Next(3, 15) / 100.0 : 0,
        Leases = scenario.Has(Feature.Leases) ? random.Next(1, 4) / 10.0 : 0,
        WatchersPerClient = scenario.Has(Feature.Watches) ? 1 : 0,
    };

    /// <summary>Draws one of plain reads and writes, for runs that are about the acceptors and not about the store.</summary>
    private static WorkloadRates DrawLight(Prng random) => new(
        ApplicationsPerClient: (int)random.Next(1, 3),
        ThinkMilliseconds: random.Chance(0.2) ? random.Next(5, 30) : random.Next(30, 300),
        Keys: (int)random.Next(1, 4),
        Writes: random.Next(3, 9) / 10.0,
        LargeValues: 0,
        HasReaders: random.Chance(0.5));

    /// <summary>Draws one with everything that needs a right.</summary>
    private static WorkloadRates DrawForUsers(Prng random) => Draw(random) with
    {
        ApplicationsPerClient = (int)random.Next(2, 3),
        ThinkMilliseconds = random.Next(10, 60),
        Keys = (int)random.Next(2, 4),
        LargeValues = 0,
        Transactions = random.Next(1, 4) / 10.0,
        WatchersPerClient = 1,
    };

    /// <summary>Draws one in which most values go to files, are read back, and die.</summary>
    private static WorkloadRates DrawForValues(Prng random) => Draw(random) with
    {
        ApplicationsPerClient = (int)random.Next(1, 3),
        Keys = (int)random.Next(2, 9),
        LargeValues = 0,
        SeparatedValues = random.Next(5, 10) / 10.0,
        Compactions = random.Next(0, 15) / 100.0,
        Transactions = random.Next(1, 4) / 10.0,
    };

    /// <summary>Draws one.</summary>
    private static WorkloadRates Draw(Prng random) => new(
        ApplicationsPerClient: (int)random.Next(1, 6),
        ThinkMilliseconds: random.Chance(0.15) ? random.Next(300, 1_500) : random.Next(2, 60),
        Keys: (int)random.Next(1, 8),
        Writes: random.Next(3, 9) / 10.0,
        LargeValues: random.Chance(0.1) ? 0.05 : 0,
        Compactions: random.Chance(0.5) ? random.Next(1, 10) / 100.0 : 0,
        HasReaders: random.Chance(0.5),
        Transactions: random.Chance(0.5) ? random.Next(1, 4) / 10.0 : 0,
        Leases: random.Chance(0.4) ? random.Next(1, 4) / 10.0 : 0,
        WatchersPerClient: random.Chance(0.5) ? (int)random.Next(1, 2) : 0,
        OperationsMax: int.MaxValue);
}
