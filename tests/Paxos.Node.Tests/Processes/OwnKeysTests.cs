using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Cli;

namespace Paxos.Node.Tests.Processes;

/// <summary>A command that measures a cluster changes and deletes only keys of its own, also when it is interrupted.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class OwnKeysTests
{
    [Theory]
    [InlineData("bench --workers 4 --keys 10 --duration 1h", true)]
    [InlineData("bench --workers 4 --keys 1000000 --op read", true)]
    [InlineData("bench --etcd ENDPOINT --keys 1000000 --size 1", true)]
    [InlineData("bench --etcd ENDPOINT --keys 10 --duration 50ms --warmup 0s", false)]
    [InlineData("check perf --prefix bench/checked/ --duration 1h", true)]
    [InlineData("check datascale --prefix bench/checked/ --load xl", true)]
    public async Task An_applications_keys_from_before_and_from_meanwhile_are_all_that_is_left(string command, bool isInterrupted)
    {
        await using var cluster = await CombinedCluster.StartAsync(1);
        var client = cluster.Clients[0];
        await client.PutAsync("bench/1", "before");
        var revision = await client.PutAsync("bench/worker/0", "before");
        using var interrupt = new CancellationTokenSource();

        var run = CommandLine.RunAsync(
            ["--endpoints", client.Endpoint, .. command.Replace("ENDPOINT", client.Endpoint).Split(' ')], Stream.Null, [], interrupt.Token);
        await cluster.UntilAsync("it writes", async () => await client.ReadRevisionAsync() > revision);
        await client.PutAsync("bench/checked/meanwhile", "meanwhile");
        await (isInterrupted ? interrupt.CancelAsync() : Task.CompletedTask);
        var outcome = await run;

        Assert.True(isInterrupted || outcome.ExitCode == 0, outcome.Error);
        var all = new RangeRequest { Key = ByteString.CopyFrom(0), RangeEnd = ByteString.CopyFrom(0), Limit = 10 };
        Assert.Equal(
            [("bench/1", 1), ("bench/checked/meanwhile", 1), ("bench/worker/0", 1)],
            (await new KV.KVClient(client.Channel).RangeAsync(all)).Kvs.Select(pair => (pair.Key.ToStringUtf8(), pair.Version)));
    }
}
