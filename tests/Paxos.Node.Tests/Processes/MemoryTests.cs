using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>What nodes do and say when memory or a disk runs out.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class MemoryTests : IDisposable
{
    private static readonly byte[] Value = new byte[1_000_000];

    private readonly ScratchFolder scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public async Task Writes_are_refused_before_the_store_outgrows_a_learner_until_keys_are_deleted()
    {
        await using var cluster = new ProcessCluster(
            NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1), "trimCopies: 1", "quotaMebibytes: 2048");
        cluster["learner1"].Program = await WithHeapAsync(mebibytes: 192);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await cluster.UntilLoggedAsync(cluster["client1"], "before the quota of 2048 MiB is reached: the memory of learner1");
        await cluster.Clients[0].PutAsync("last", "");
        var kv = new KV.KVClient(cluster.Clients[0].Channel);
        var maintenance = new Maintenance.MaintenanceClient(cluster.Clients[0].Channel);

        var refusals = await Task.WhenAll(Enumerable.Range(0, 4).Select(writer => FillAsync(cluster.Clients[0], writer)));

        Assert.All(refusals, refusal => Assert.Equal(StatusCode.ResourceExhausted, refusal.StatusCode));
        await cluster.UntilLoggedAsync(cluster["client1"], "are refused: the memory of learner1 holds a store of");
        await cluster.UntilLoggedAsync(cluster["acceptor1"], "for more, raise DOTNET_GCHeapHardLimit");
        await kv.DeleteRangeAsync(new() { Key = EtcdPort.Bytes("keys/"), RangeEnd = EtcdPort.Bytes("keys0") });

        // As in etcd, the keys that the compacted revision itself deleted are kept for watches.
        var deleted = await kv.DeleteRangeAsync(new() { Key = EtcdPort.Bytes("last") });
        await cluster.Clients[0].CompactAsync(deleted.Header.Revision);
        await cluster.UntilAsync("memory is free", async () => (await maintenance.StatusAsync(new StatusRequest())).DbSize < 1 << 20);
        await maintenance.AlarmAsync(new AlarmRequest { Action = AlarmRequest.Types.AlarmAction.Deactivate, Alarm = AlarmType.Nospace });
        Assert.Equal(deleted.Header.Revision + 1, await cluster.Clients[0].AppendAsync(Value));
        Assert.True(cluster["learner1"].IsRunning);
    }

    // With its data it runs out on the thread that starts it; without, on those that receive from other nodes.
    [LongTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_node_that_runs_out_of_memory_exits_with_1_and_names_its_limit(bool keepsData)
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 2, 1));
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await PutLongKeysAsync(cluster.Clients[0], writer: 0, megabytes: 60);

        var learner = cluster["learner2"];
        await learner.StopAsync();
        learner.Program = await WithHeapAsync(mebibytes: 40);
        if (keepsData)
        {
            learner.Start();
        }
        else
        {
            await learner.StartBlankAsync();
        }

        Assert.Equal(1, await learner.UntilEndedAsync());
        Assert.Contains("the node stops. Its limit is 40 MiB (DOTNET_GCHeapHardLimit)", learner.Log, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task While_a_learner_is_away_every_node_says_when_the_acceptors_disk_is_full()
    {
        await using var cluster = new ProcessCluster(
            NodeUnderTest.Path, new ClusterShape(1, 1, 2, 1), "snapshotMebibytes: 1", "journalSegmentMebibytes: 4");
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await cluster["learner2"].KillAsync();

        await cluster.UntilAsync("the client node tells the time", async () =>
        {
            await cluster.Clients[0].AppendAsync(Value.AsMemory(0, 100_000));
            return cluster["client1"].Log.Contains("trimming is blocked, and disks fill up: acceptor1 in ", StringComparison.Ordinal);
        });
    }

    private static Task<RpcException> FillAsync(StoreClient client, int writer) =>
        Assert.ThrowsAsync<RpcException>(() => PutLongKeysAsync(client, writer, megabytes: 200));

    // Large values leave the memory, and keys stay.
    private static async Task PutLongKeysAsync(StoreClient client, int writer, int megabytes)
    {
        var kv = new KV.KVClient(client.Channel);
        foreach (var numbers in Enumerable.Range(0, megabytes * 250).Chunk(125))
        {
            var puts = numbers.Select(number => new PutRequest { Key = EtcdPort.Bytes($"keys/{writer}/{number}/".PadRight(4_000, 'k')) });
            await kv.TxnAsync(new TxnRequest { Success = { puts.Select(put => new RequestOp { RequestPut = put }) } });
        }
    }

    private async Task<string> WithHeapAsync(int mebibytes)
    {
        var script = scratch.Sub("limited");
        await File.WriteAllTextAsync(script, $"#!/bin/sh\nDOTNET_GCHeapHardLimit={mebibytes << 20:x} exec '{NodeUnderTest.Path}' \"$@\"\n");
        await Command.RunAsync("/", "chmod", "u+x", script);
        return script;
    }
}
