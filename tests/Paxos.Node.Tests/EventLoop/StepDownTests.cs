using Paxos.Consensus.Messages;
using Paxos.Node.EventLoop;
using Paxos.Primitives;

namespace Paxos.Node.Tests.EventLoop;

/// <summary>How long a leader that stops waits for its successor.</summary>
public sealed class StepDownTests
{
    private readonly ManualTime clock = new();
    private readonly LeadershipTransfer leadership;

    public StepDownTests()
    {
        leadership = new(new Inbox(Inbox.EnvelopesMax, Inbox.BytesMax), new NodeId("proposer1", Role.Proposer), clock);
        leadership.Observe(leads: true);
    }

    [Fact]
    public async Task It_waits_for_a_successor_that_is_slow() =>
        Assert.Equal(4, await StepDownAsync(afterSeconds: 4, () => leadership.Observe(leads: false)));

    [Fact]
    public async Task It_does_not_wait_long_for_a_transfer_that_was_given_up() =>
        Assert.Equal(1.5, await StepDownAsync(afterSeconds: 1, () => leadership.Observe(new HandOverFailed("proposer2", "too late"))));

    [Fact]
    public async Task It_does_not_wait_for_ever() => Assert.Equal(6, await StepDownAsync(afterSeconds: 1, () => { }));

    // Returns the seconds that it took.
    private async Task<double> StepDownAsync(double afterSeconds, Action happen)
    {
        var start = clock.GetTimestamp();
        await using var timer = clock.CreateTimer(_ => happen(), null, TimeSpan.FromSeconds(afterSeconds), Timeout.InfiniteTimeSpan);
        var steppingDown = leadership.StepDownAsync(CancellationToken.None);
        leadership.Observe(new HandOverStarted("proposer2"));
        await clock.RunUntilAsync(steppingDown, within: TimeSpan.FromMilliseconds(10));
        return Math.Round(clock.GetElapsedTime(start).TotalSeconds, 1);
    }
}
