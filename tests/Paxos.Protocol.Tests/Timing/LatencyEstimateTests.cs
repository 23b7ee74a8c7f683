using Paxos.Primitives;
using Paxos.Primitives.Timing;

namespace Paxos.Protocol.Tests.Timing;

public sealed class LatencyEstimateTests
{
    // Each pair is when a request left and when it was answered.
    [Theory]
    [Trait("Rule", "Q2")]
    [InlineData(0, new long[] { 0, 400 })]
    [InlineData(400, new long[] { 0, 400, 400, 900 })]
    [InlineData(0, new long[] { 0, 5_000, 100, 5_000, 200, 5_001 })]
    [InlineData(2, new long[] { 0, 400, 400, 800, 800, 802 })]
    [InlineData(0, new long[] { 0, 400, 400, 400, 400, 800 })]
    [InlineData(LatencyEstimate.MillisecondsMax, new long[] { 0, 60_000, 60_000, 120_000 })]
    public void It_rises_only_with_two_slow_answers_in_a_row_and_falls_at_once(long expected, long[] times)
    {
        var estimate = new LatencyEstimate();

        foreach (var pair in times.Chunk(2))
        {
            estimate.Add(new Instant(pair[0]), new Instant(pair[1]));
        }

        Assert.Equal(expected, estimate.Milliseconds);
    }
}
