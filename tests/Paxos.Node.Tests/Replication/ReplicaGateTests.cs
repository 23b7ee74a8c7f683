using Paxos.Node.ClientApi.Requests;

namespace Paxos.Node.Tests.Replication;

public sealed class ReplicaGateTests
{
    [Fact]
    [Trait("Rule", "Y4")]
    public async Task A_read_is_not_released_by_a_round_that_began_before_it()
    {
        var gate = new ReplicaGate();
        var caughtUp = new TaskCompletionSource<string?>();
        var early = gate.WaitToReadAsync(Timeout.InfiniteTimeSpan, CancellationToken.None);
        var round = gate.ServeRoundAsync(() => caughtUp.Task, CancellationToken.None);
        var late = gate.WaitToReadAsync(Timeout.InfiniteTimeSpan, CancellationToken.None);

        caughtUp.SetResult(null);
        await round;
        await gate.ServeRoundAsync(() => Task.FromResult<string?>("it is down"), CancellationToken.None);

        Assert.Null(await early);
        Assert.Contains("needs its source (it is down)", (await late)?.Message, StringComparison.Ordinal);
    }
}
