namespace Paxos.Processes;

/// <summary>The end of a series of samples.</summary>
/// <param name="Before">The summary of its third quarter.</param>
/// <param name="Last">The summary of its last quarter.</param>
internal sealed record Trend(double Before, double Last)
{
    // What grows steadily from nothing gains a third or more between these quarters.
    private const double GrowthMax = 1.1;

    /// <summary>Null if there are too few samples.</summary>
    public static Trend? Of(IReadOnlyList<double> samples, Func<IEnumerable<double>, double> summary) =>
        Summarize(samples, parts: 4, summary) is [_, _, var before, var last] ? new(before, last) : null;

    /// <summary>One value for each of equal parts; none if a part would be empty.</summary>
    public static IReadOnlyList<double> Summarize(IReadOnlyList<double> samples, int parts, Func<IEnumerable<double>, double> summary) =>
        samples.Count < parts
            ? []
            : [.. samples.Index().GroupBy(sample => (long)sample.Index * parts / samples.Count, sample => sample.Item).Select(summary)];

    /// <summary>The summary that leaves out single outliers.</summary>
    public static double Median(IEnumerable<double> values) => values.Order().ElementAt(values.Count() / 2);

    /// <summary>The summary of what fills slowly and is emptied at once. Its median depends on where a part cuts that cycle.</summary>
    public static double Peak(IEnumerable<double> values) => values.Max();

    /// <param name="noise">A difference that means nothing, even for small values.</param>
    public bool IsLevel(double noise) => Last <= Math.Max(Before * GrowthMax, Before + noise);
}
