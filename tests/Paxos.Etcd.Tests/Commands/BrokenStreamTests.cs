using Paxos.Etcd.Tests.Servers;
using static Paxos.Etcd.Tests.Commands.RunningCommand;

namespace Paxos.Etcd.Tests.Commands;

/// <summary>Verbs whose connection breaks while they write to a stream.</summary>
[Collection(nameof(BothStores))]
public sealed class BrokenStreamTests(BothStores stores)
{
    // The write and the call both notice the break, and the error depends on which is first.
    private const int Rounds = 20;

    [Fact]
    public async Task A_watch_goes_on_at_the_next_endpoint()
    {
        await OutputOfAsync(stores["paxos"], "put broken value");
        await using var proxy = new BreakingProxy(stores["paxos"]);
        for (var round = 0; round < Rounds; round++)
        {
            await using var verb = new RunningCommand($"{proxy.Endpoint},{stores["paxos"]}", "watch broken --rev 1");

            Assert.Equal("PUT broken value", await verb.Output.ReadAsync(3));
        }

        Assert.NotEqual(0, proxy.Breaks);
    }

    [Fact]
    public async Task A_lease_is_renewed_on_a_new_connection()
    {
        var lease = (await OutputOfAsync(stores["paxos"], "lease grant 9")).Split(' ')[1];

        await Task.WhenAll(Enumerable.Range(0, Rounds).Select(async _ =>
        {
            await using var proxy = new BreakingProxy(stores["paxos"], breaksMax: 1);
            await using var verb = new RunningCommand(proxy.Endpoint, $"lease keep-alive {lease}");
            Assert.Matches("keepalived.*keepalived", await verb.Output.ReadAsync(2));
            Assert.Equal(1, proxy.Breaks);
        }));
    }
}
