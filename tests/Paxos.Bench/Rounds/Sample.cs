using System.Globalization;

namespace Paxos.Bench.Rounds;

/// <summary>What one run of one system gave.</summary>
/// <param name="PerSecond">Requests answered a second.</param>
/// <param name="MedianMilliseconds">What half of them took at most.</param>
/// <param name="SlowMilliseconds">What 99 of 100 took at most.</param>
/// <param name="TailMilliseconds">What 999 of 1,000 took at most.</param>
/// <param name="ProcessorMicroseconds">Processor time of all the system's processes for one request, the client's not included.</param>
/// <param name="Failed">Requests that failed.</param>
internal readonly record struct Sample(
    double PerSecond,
    double MedianMilliseconds,
    double SlowMilliseconds,
    double TailMilliseconds,
    double ProcessorMicroseconds,
    long Failed)
{
    /// <summary>The median of each figure; failures are added up.</summary>
    public static Sample MedianOf(IReadOnlyList<Sample> samples) => new(
        Median(samples, sample => sample.PerSecond),
        Median(samples, sample => sample.MedianMilliseconds),
        Median(samples, sample => sample.SlowMilliseconds),
        Median(samples, sample => sample.TailMilliseconds),
        Median(samples, sample => sample.ProcessorMicroseconds),
        samples.Sum(sample => sample.Failed));

    /// <inheritdoc/>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{PerSecond:#,0}/s, {MedianMilliseconds:0.0} ms, {ProcessorMicroseconds:0} µs{(Failed > 0 ? $", {Failed} failed" : "")}");

    private static double Median(IReadOnlyList<Sample> samples, Func<Sample, double> figure)
    {
        var ordered = samples.Select(figure).Order().ToArray();
        return ordered.Length % 2 == 1
            ? ordered[ordered.Length / 2]
            : (ordered[(ordered.Length / 2) - 1] + ordered[ordered.Length / 2]) / 2;
    }
}
