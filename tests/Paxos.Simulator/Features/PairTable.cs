namespace Paxos.Simulator.Features;

/// <summary>For each pair of features, the number of runs in which both were on and both had an effect.</summary>
/// <param name="explanations">The pairs that no run can have.</param>
internal sealed class PairTable(IReadOnlyList<PairTable.Explanation> explanations)
{
    /// <summary>A pair that was on in so many runs must have had an effect in one.</summary>
    public const int AttemptsMax = 200;

    /// <summary>In a batch of so many runs, each pair must have had an effect, however seldom it was on.</summary>
    public const int RunsMax = 2_000;

    private readonly Dictionary<Feature, int> attempts = [];
    private readonly Dictionary<Feature, int> effects = [];
    private Feature everOn;
    private int runs;

    /// <summary>The pairs that the simulator cannot exercise, and why.</summary>
    public static IReadOnlyList<Explanation> Explanations { get; } = [];

    /// <summary>Counts a run.</summary>
    public void Add(Feature on, Feature exercised)
    {
        runs++;
        everOn |= on;
        foreach (var pair in PairsOf(on))
        {
            attempts[pair] = attempts.GetValueOrDefault(pair) + 1;
            effects[pair] = effects.GetValueOrDefault(pair) + (exercised.HasFlag(pair) ? 1 : 0);
        }
    }

    /// <summary>The empty cells that neither an explanation nor the size of the batch accounts for.</summary>
    public IEnumerable<string> FindMissing() => PairsOf(everOn)
        .Where(pair => effects.GetValueOrDefault(pair) == 0 && Explain(pair) is null)
        .Where(pair => attempts.GetValueOrDefault(pair) >= AttemptsMax || runs >= RunsMax)
        .Select(pair => $"no run exercised {FeatureDraw.Format(pair)}, and {attempts.GetValueOrDefault(pair)} had that switched on.");

    /// <summary>A triangle whose columns are numbered like its rows, and the reasons for the cells with a dash.</summary>
    public IEnumerable<string> Format()
    {
        var features = Split(everOn);
        var width = Math.Max(2, $"{runs}".Length) + 1;
        foreach (var (index, row) in features.Index())
        {
            var cells = features.Take(index + 1).Select(column => FormatCell(row | column).PadLeft(width));
            yield return $"{index + 1,4} {row,-15}{string.Concat(cells)}";
        }

        yield return $"{"",20}{string.Concat(Enumerable.Range(1, features.Length).Select(number => $"{number}".PadLeft(width)))}";
        foreach (var explanation in PairsOf(everOn).Select(Explain).OfType<Explanation>().Distinct())
        {
            yield return $"  - {explanation.AnyOf} with {explanation.WithAnyOf}: {explanation.Reason}";
        }
    }

    private static Feature[] Split(Feature features) => [.. FeatureDraw.All.Where(feature => features.HasFlag(feature))];

    // A feature's pair with itself stands for the feature alone.
    private static IEnumerable<Feature> PairsOf(Feature features)
    {
        var singles = Split(features);
        return singles.SelectMany((one, index) => singles.Take(index + 1).Select(other => one | other));
    }

    private Explanation? Explain(Feature pair) =>
        explanations.FirstOrDefault(it => (pair & it.AnyOf) != Feature.None && (pair & it.WithAnyOf) != Feature.None);

    private string FormatCell(Feature pair) =>
        effects.GetValueOrDefault(pair) == 0 && Explain(pair) is not null ? "-" : $"{effects.GetValueOrDefault(pair)}";

    /// <summary>Why no feature of one set is exercised together with one of another. The sets have no feature in common.</summary>
    internal sealed record Explanation(Feature AnyOf, Feature WithAnyOf, string Reason);
}
