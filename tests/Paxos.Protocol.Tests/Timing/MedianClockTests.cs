using Paxos.Primitives;
using Paxos.Primitives.Timing;

namespace Paxos.Protocol.Tests.Timing;

[Trait("Rule", "H3")]
public sealed class MedianClockTests
{
    private const long Date = 1_800_000_000_000;
    private const int Day = 86_400_000;

    [Theory]
    [InlineData(0, Day, 0, 0)]
    [InlineData(0, -Day, 0, 0)]
    [InlineData(0, 0, Day, 0)]
    [InlineData(0, 0, Day, -Day)]
    [InlineData(0, Day, 0, 0, 0)]
    [InlineData(0, Day, Day, 0, 0, 0)]
    [InlineData(0, 0, Day, Day, 0)]
    [InlineData(300, 300, 0, 0)]
    [InlineData(Day, Day, 0)]
    [InlineData(Day, 0, Day, Day)]
    public void Only_a_majority_overrules_a_clock(int expectedError, int ownError, params int[] otherErrors)
    {
        var clock = new MedianClock();
        foreach (var (index, error) in otherErrors.Index())
        {
            clock.Observe($"node{index}", Date + error - 100, roundTripMilliseconds: 200, new Instant(7));
        }

        Assert.Equal(Date + 5_000 + expectedError, clock.Read(Date + 5_000 + ownError, new Instant(5_007)));
    }

    [Theory]
    [InlineData(5_000, 0)]
    [InlineData(10, 60_000)]
    public void A_sample_that_was_long_on_its_way_or_is_old_does_not_count(long roundTrip, long age)
    {
        var clock = new MedianClock();
        clock.Observe("node1", Date - Day, roundTrip, default);
        clock.Observe("node2", Date - Day, roundTrip, default);

        Assert.Equal(Date, clock.Read(Date, new Instant(age)));
    }
}
