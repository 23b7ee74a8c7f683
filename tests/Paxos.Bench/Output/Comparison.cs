using Paxos.Bench.Goals;

namespace Paxos.Bench.Output;

/// <summary>The same figures of several systems, with a column for each.</summary>
internal static class Comparison
{
    /// <param name="bySystem">Each has its figures in the same order. Only those of this build are held against their goals.</param>
    public static Report Of(string title, IReadOnlyDictionary<string, IReadOnlyList<Figure>> bySystem)
    {
        var rows = bySystem.Values.First().Select(string[] (figure, row) => [figure.Name, .. bySystem.Values.Select(it => it[row].Amount)]);
        return new(bySystem, new Table([title, .. bySystem.Keys], rows))
        {
            Figures =
            [
                .. from system in bySystem
                   where system.Key is "combined" or "apart"
                   from figure in system.Value
                   select figure with { Name = $"{system.Key}: {figure.Name}" },
            ],
        };
    }
}
