using Microsoft.Extensions.Logging.Abstractions;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.Clustering;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Tests.Disk;

namespace Paxos.Node.Tests.Clustering;

/// <summary>How long a lone node with an empty folder listens for members of a former cluster.</summary>
public sealed class FormerClusterGuardTests
{
    private readonly ManualTime clock = new();
    private readonly FormerCluster former;

    public FormerClusterGuardTests() => former = new(clock);

    // Over round trips of 600 ms, a refusal, a link's pause and the next connection take 2.2 s. TLS 1.2 and the stream take 1.8 s more.
    [Fact]
    public async Task It_does_not_serve_before_a_distant_member_is_heard()
    {
        await using var connection = After(2.2, former.OnConnection);
        await using var frame = After(4, () => former.Add(new Frame { Sender = "n2", SenderAddress = "n2:7000", ClusterId = 7 }));

        Assert.False(await ServesWithinAsync(seconds: 6));
    }

    [Fact]
    public async Task It_serves_soon_if_nobody_connects() => Assert.True(await ServesWithinAsync(seconds: 2.7));

    [Fact]
    public async Task A_connection_that_is_no_member_only_delays_it()
    {
        await using var connection = After(1, former.OnConnection);

        Assert.True(await ServesWithinAsync(seconds: 4.7));
    }

    private ITimer After(double seconds, Action happen) =>
        clock.CreateTimer(_ => happen(), null, TimeSpan.FromSeconds(seconds), Timeout.InfiniteTimeSpan);

    private async Task<bool> ServesWithinAsync(double seconds)
    {
        using var scratch = new ScratchFolder();
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(seconds), clock);
        string[] settings =
        [
            "--name", "n1", "--role", "proposer,acceptor,learner,client", "--acceptors", "n1=n1:7000", "--data", scratch.Path,
            "--listen-address", "0.0.0.0", "--advertise-address", "n1", "--insecure",
        ];
        var options = NodeOptionsReader.Read(settings, new Dictionary<string, string>(), out _)!;
        var guard = new FormerClusterGuard(options, former, new NodeGate(clock), clock, NullLogger<FormerClusterGuard>.Instance);
        guard.Prepare(wasEmpty: true);

        await clock.RunUntilAsync(Task.WhenAny(guard.RunAsync(limit.Token), guard.Cleared), within: TimeSpan.FromMilliseconds(100));
        return guard.Cleared.IsCompleted;
    }
}
