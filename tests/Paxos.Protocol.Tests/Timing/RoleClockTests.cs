using Paxos.Primitives;
using Paxos.Primitives.Timing;

namespace Paxos.Protocol.Tests.Timing;

public sealed class RoleClockTests
{
    [Fact]
    [Trait("Rule", "N2")]
    public void A_standstill_counts_as_one_step_and_time_goes_on_from_there()
    {
        var clock = new RoleClock(new Instant(1_000));

        long[] times =
        [
            clock.Tick(new Instant(1_050)).Milliseconds,
            clock.Read(new Instant(1_070)).Milliseconds,
            clock.Read(new Instant(9_000)).Milliseconds,
            clock.Tick(new Instant(9_001)).Milliseconds,
            clock.Read(new Instant(9_011)).Milliseconds,
        ];

        Assert.Equal([1_050, 1_070, 1_150, 1_150, 1_160], times);
    }
}
