using Paxos.Bench.Rounds;

namespace Paxos.Bench.Growing;

/// <summary>What one step of a curve gave.</summary>
/// <param name="Curve">The curve's name.</param>
/// <param name="At">The step.</param>
/// <param name="Workload">The workload.</param>
/// <param name="EventsPerSecond">Changes that watches received a second.</param>
/// <param name="Samples">One a round; a watch that was lost counts as a failure.</param>
internal sealed record Point(string Curve, int At, string Workload, double EventsPerSecond, IReadOnlyList<Sample> Samples)
{
    /// <summary>The medians of the rounds.</summary>
    internal Sample Median => Sample.MedianOf(Samples);
}
