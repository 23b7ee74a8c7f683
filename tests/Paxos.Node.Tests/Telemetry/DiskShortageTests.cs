using Paxos.Protocol.Health;
using Paxos.Protocol.Proposing;

namespace Paxos.Node.Tests.Telemetry;

// The leader reads what an acceptor's process writes for gossip.
public sealed class DiskShortageTests
{
    [Theory]
    [InlineData(0, true)]
    [InlineData(59, true)]
    [InlineData(119, true)]
    [InlineData(120, false)]
    [InlineData(3_600, false)]
    public void A_disk_is_nearly_full_with_less_than_two_minutes_left(int seconds, bool isNearlyFull)
    {
        var left = new ReportedCondition(ReportedCondition.DiskFullIn, ReportedCondition.FormatRoundedDown(TimeSpan.FromSeconds(seconds)));

        Assert.Equal(isNearlyFull, DiskShortage.IsNearlyFull(ReportedCondition.Format([], [left])));
    }

    [Theory]
    [InlineData(nameof(NodeCondition.NoSpace), true)]
    [InlineData(ReportedCondition.StoreFull, false)]
    public void So_is_one_that_has_no_space(string condition, bool isNearlyFull) => Assert.Equal(
        isNearlyFull, DiskShortage.IsNearlyFull(ReportedCondition.Format([new(ReportedCondition.TrimBlocked), new(condition)])));
}
