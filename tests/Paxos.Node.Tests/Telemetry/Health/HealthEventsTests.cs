using Paxos.Consensus.Reports;
using Paxos.Node.Telemetry.Events;
using Paxos.Primitives.Modes;
using Paxos.Serving.Health;

namespace Paxos.Node.Tests.Telemetry.Health;

public sealed class HealthEventsTests
{
    [Fact]
    public void Each_change_after_the_start_is_one_event()
    {
        var seen = new List<(string, bool)>();
        var events = new HealthEvents("n1", (text, isWarning) => seen.Add((text, isWarning)));
        var well = Assessment.Starting with { Condition = NodeCondition.Ready, Mode = ClusterMode.Standby };
        var lagging = well with { Problems = [new("lags", "follows")] };
        var lost = well with { Problems = [new("lost", "follows")], Condition = NodeCondition.NotServing };

        Array.ForEach([Assessment.Starting, well, lagging, lagging, lost, well with { Mode = ClusterMode.Primary }], events.Observe);

        Assert.Equal(
            [
                ("lags", true), ("lost", true), ("n1 is not ready (NotServing)", true),
                ("follows", false), ("the cluster's mode is Primary", false), ("n1 is ready again", false),
            ],
            seen);
    }
}
