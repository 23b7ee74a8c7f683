using Paxos.Bench.Output;
using Paxos.Bench.Rounds;

namespace Paxos.Bench.Calls;

/// <summary>The costs of calls, as ratios to the first system. Lower is better.</summary>
internal static class CallTables
{
    private const int WorstCount = 10;
    private const double RatioMax = 1.25;

    public static Report Of(IReadOnlyList<CallCost> costs, IReadOnlyList<string> systems)
    {
        var (ofClient, ofMembers) = (costs.Where(cost => cost.IsOfClient).ToList(), costs.Where(cost => !cost.IsOfClient).ToList());
        var compared = Enumerable.Range(1, systems.Count - 1).ToList();
        List<Table> tables = [Tabulate("CPU time of three members for a call", ofMembers)];
        tables.AddRange(ofClient is [] ? [] : [Tabulate("CPU time of the command itself", ofClient)]);
        if (compared is [var first, ..])
        {
            var worst = ofMembers.OrderByDescending(cost => Ratio(cost, first)).Take(WorstCount).ToList();
            var note = string.Join(' ', compared.Select(Summarize));
            tables.Add(Tabulate($"the worst cases of {systems[first]}", worst) with { Note = note });
        }

        return new(costs, tables);

        Table Tabulate(string title, List<CallCost> rows) => new(
            [title, $"{systems[0]}, µs", .. systems.Skip(1)],
            rows.Select(cost => (string[])
            [
                cost.Case,
                Table.Text($"{cost.Microseconds[0].Average():#,0}"),
                .. compared.Select(system => Table.Text($"{Ratio(cost, system):0.00} ± {Error(cost, system):0.00}")),
            ]));

        string Summarize(int system)
        {
            var ratios = ofMembers.Select(cost => Ratio(cost, system)).Order().ToList();
            var median = (ratios[(ratios.Count - 1) / 2] + ratios[ratios.Count / 2]) / 2;
            var behind = ratios.Count(ratio => ratio > RatioMax);
            return Table.Text($"{systems[system]}: the median of {ratios.Count} cases is {median:0.00}, with {behind} above {RatioMax}.");
        }
    }

    private static double Ratio(CallCost cost, int system) => cost.Microseconds[system].Average() / cost.Microseconds[0].Average();

    // The standard error of a ratio of means, from what the ratio leaves unexplained in each round.
    private static double Error(CallCost cost, int system)
    {
        var residuals = cost.Microseconds[system].Zip(cost.Microseconds[0], (own, first) => own - (Ratio(cost, system) * first));
        return Sampling.StandardError([.. residuals]) / cost.Microseconds[0].Average();
    }
}
