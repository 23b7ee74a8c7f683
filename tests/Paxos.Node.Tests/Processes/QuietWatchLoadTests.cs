using Paxos.Linearizability.Etcd;
using Paxos.Processes;
using Paxos.Processes.Load;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Processes;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class QuietWatchLoadTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Quiet_watches_that_come_and_go_are_neither_rewound_nor_cancelled_by_compactions()
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(Proposers: 1, Acceptors: 1));
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await using var load = ClientLoad.Start("app", cluster.Clients, 4, readers: 1, TimeSpan.FromMilliseconds(5), (ulong)TestRun.Seed);
        load.AddQuietWatches();

        await cluster.UntilAsync(
            "quiet watches have come and gone",
            () => Task.FromResult(load.Recorder.History.OfType<WatchCall>().Count(watch => watch.BeginsAtPresent) >= 30));
        var verdict = await Audit.CheckAsync(load, cluster.Clients[0], WatchPromise.Uninterrupted);

        output.WriteLine(Audit.Describe(load));
        Assert.True(verdict.IsLinearizable, verdict.ToString());
    }
}
