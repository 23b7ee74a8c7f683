using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>What nodes do and say when memory or a disk comes to its end.</summary>
[Collection(ProcessCollection.Name)]
public sealed class MemoryTests : IDisposable
{
    private static readonly byte[] Value = new byte[1_000_000];

    private readonly ScratchFolder scratch = new();

    public void Dispose() => scratch.Dispose();

    // With its data it runs out on the thread that starts it; without, on those that receive from other nodes.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_node_that_runs_out_of_memory_ends_with_1_and_names_its_limit(bool keepsData)
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 2, 1));
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        for (var put = 0; put < 60; put++)
        {
            await cluster.Clients[0].AppendAsync(Value);
        }

        var learner = cluster["learner2"];
        await learner.StopAsync();
        learner.Program = await SmallHeap.WriteProgramAsync(scratch, mebibytes: 40);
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

    [Fact]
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
}
