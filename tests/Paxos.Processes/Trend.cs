namespace Paxos.Processes;

/// <summary>The end of a series of samples. Medians leave out the peaks of what fills and is emptied again.</summary>
/// <param name="Before">The median of its third quarter.</param>
/// <param name="Last">The median of its last quarter.</param>
internal sealed record Trend(double Before, double Last)
{
    // What grows steadily from nothing gains two fifths between these quarters.
    private const double GrowthMax = 1.1;

    /// <summary>Null if there are too few samples.</summary>
    public static Trend? Of(IReadOnlyList<double> samples) =>
        Medians(samples, parts: 4) is [_, _, var before, var last] ? new(before, last) : null;

    /// <summary>The medians of equal parts; none if a part would be empty.</summary>
    public static IReadOnlyList<double> Medians(IReadOnlyList<double> samples, int parts) => samples.Count < parts
        ? []
        : [.. samples.Index().GroupBy(sample => (long)sample.Index * parts / samples.Count, sample => sample.Item).Select(Median)];

    /// <param name="noise">A difference that means nothing, even for small values.</param>
    public bool IsLevel(double noise) => Last <= Math.Max(Before * GrowthMax, Before + noise);

    private static double Median(IEnumerable<double> values) => values.Order().ElementAt(values.Count() / 2);
}
