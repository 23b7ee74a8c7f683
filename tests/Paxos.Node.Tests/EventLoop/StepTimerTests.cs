using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Paxos.Consensus.Messages;
using Paxos.Node.EventLoop;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.EventLoop;

public sealed class StepTimerTests
{
    [Fact]
    public void A_long_step_is_logged_with_its_longest_part_and_reported_for_a_minute_at_least()
    {
        var clock = new FakeTimeProvider();
        var meters = new NodeMeters();
        using var ring = new LogRing(new LogRingOptions(), clock);
        using var loggers = new LoggerFactory([ring]);
        var timer = new StepTimer(meters, clock, loggers.CreateLogger<StepTimer>());

        Assert.Equal(99, Step((typeof(Learn), 99)));
        Assert.Equal(140, Step((typeof(Learn), 50), (typeof(Query), 40), (typeof(Query), 40), ("timers", 10)));
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(140, Step(("timers", 2)));
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(2, Step(("timers", 1)));

        Assert.Matches("140 ms.*Query", Assert.Single(ring.Read(0, LogLevel.Trace).Lines).Message);

        double Step(params (object Kind, int Milliseconds)[] parts)
        {
            foreach (var (kind, milliseconds) in parts)
            {
                timer.Begin(kind);
                clock.Advance(TimeSpan.FromMilliseconds(milliseconds));
            }

            timer.EndStep();
            return meters.LongestStep.Value.TotalMilliseconds;
        }
    }
}
