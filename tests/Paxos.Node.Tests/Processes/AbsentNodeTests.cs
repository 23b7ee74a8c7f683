using System.Runtime.Versioning;
using Paxos.Node.Tests.Cli;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

// Nothing grows in memory while a tolerated failure lasts. The heaps of leader and acceptors are smaller than what is written meanwhile.
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
[SupportedOSPlatform("linux")]
public sealed class AbsentNodeTests
{
    private const int HeapBytes = 128 << 20;
    private const int ValueCharacters = 1_000_000;
    private const int Writes = 160;

    [Fact]
    public async Task Acceptors_outlast_an_absent_learner_start_again_and_let_it_catch_up_from_their_journals()
    {
        await using var cluster = await StartedAsync();
        using var client = cluster.Clients[0].Another(StoreClient.LongTimeout);
        await cluster["learner2"].KillAsync();

        await WriteAsync(client, Writes);
        foreach (var acceptor in cluster.Of("acceptor"))
        {
            Assert.True(await acceptor.LookAsync() is { TrimmedTo: 0, JournalBytes: > HeapBytes });
            await acceptor.KillAsync();
            acceptor.Start();
            await cluster.UntilReadyAsync(acceptor);
        }

        // The other learner holds only the end of the log, and no snapshot is fetched while the acceptors have trimmed nothing.
        cluster["learner2"].Start();
        await cluster.UntilAsync("trimming goes on", async () => await cluster["acceptor1"].LookAsync() is { TrimmedTo: >= Writes });
        await cluster["learner1"].KillAsync();

        Assert.Equal(Value(Writes - 1) + "\n", await GetAsync(cluster));
        Assert.All(cluster.Of("acceptor"), acceptor => Assert.True(acceptor.IsRunning));
    }

    [LongFact]
    public async Task A_leader_outlasts_a_frozen_acceptor_and_a_frozen_learner_and_both_take_part_again()
    {
        await using var cluster = await StartedAsync();
        using var client = cluster.Clients[0].Another(StoreClient.LongTimeout);
        ClusterNode[] frozen = [cluster["acceptor3"], cluster["learner2"]];
        Array.ForEach(frozen, node => node.Pause());

        await WriteAsync(client, Writes);
        Array.ForEach(frozen, node => node.Resume());
        await cluster.UntilAsync("trimming goes on", async () => await cluster["acceptor3"].LookAsync() is { TrimmedTo: >= Writes });
        await cluster["acceptor1"].KillAsync();
        await client.PutAsync("key", "last");

        Assert.Equal("last\n", await GetAsync(cluster));
    }

    [LongFact]
    public async Task A_rescue_takes_votes_that_are_only_in_a_journal()
    {
        const int writes = 30;
        await using var old = await StartedAsync();
        using var client = old.Clients[0].Another(StoreClient.LongTimeout);
        await client.PutAsync("key", "first");
        await Task.WhenAll(old["learner2"].StopAsync(), old["acceptor3"].KillAsync());
        await WriteAsync(client, writes);
        await Task.WhenAll(old["learner1"].KillAsync(), old["acceptor2"].KillAsync());
        old["learner2"].Start();

        string[] at = ["--endpoints", old["learner2"].PeerAddress];
        var plan = string.Empty;
        await old.UntilAsync("a plan", async () =>
            (plan = (await CommandLine.RunAsync([.. at, "rescue", "plan"])).Output).Split("--lost").Length == 3);
        var begin = plan[plan.IndexOf("rescue begin", StringComparison.Ordinal)..].TrimEnd().Split(' ');
        var file = old["learner2"].DataFolder + ".snapshot";
        await CommandLine.RunAsync([.. at, .. begin, "--file", file]);
        await using var fresh = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1), $"restoreFrom: {file}");
        fresh.StartMissing();
        await fresh.UntilReadyAsync();

        Assert.Equal(Value(writes - 1) + "\n", await GetAsync(fresh));
    }

    private static async Task<ProcessCluster> StartedAsync()
    {
        var cluster = new ProcessCluster(
            NodeUnderTest.Path, new ClusterShape(1, 3, 2, 1), "journalSegmentMebibytes: 8", "snapshotMebibytes: 8");
        var limited = Path.Combine(Path.GetDirectoryName(cluster["acceptor1"].SettingsFile)!, "limited-node");
        Executable.Write(limited, $"#!/bin/sh\nDOTNET_GCHeapHardLimit={HeapBytes:x} exec '{NodeUnderTest.Path}' \"$@\"\n");
        cluster.Of("acceptor").Concat(cluster.Of("proposer")).ToList().ForEach(node => node.Program = limited);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        return cluster;
    }

    private static string Value(int number) => $"{number}:{new string((char)('a' + (number % 26)), ValueCharacters)}";

    // The store stays small, so that snapshots are frequent.
    private static async Task WriteAsync(StoreClient client, int count)
    {
        for (var number = 0; number < count; number++)
        {
            await client.CompactAsync(await client.PutAsync("key", Value(number)));
        }
    }

    private static async Task<string> GetAsync(ProcessCluster cluster) =>
        (await CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, "get", "key", "--print-value-only"])).Output;
}
