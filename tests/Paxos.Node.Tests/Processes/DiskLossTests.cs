using Paxos.Node.Tests.Cli;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>Five acceptors with default settings.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
[Trait("Rule", "T1")]
public sealed class DiskLossTests
{
    private const string SmallSnapshots = "snapshotMebibytes: 1";

    [LongFact]
    public async Task Two_learners_may_lose_their_disks_while_the_third_is_behind()
    {
        await using var cluster = await StartAsync(learners: 3);
        await cluster["learner3"].KillAsync();
        await WriteAsync(cluster);
        await cluster.UntilLoggedAsync(cluster["proposer1"], "trim blocked by learner3");

        foreach (var learner in cluster.Of("learner").Take(2))
        {
            await learner.KillAsync();
            Directory.Delete(learner.DataFolder, recursive: true);
        }

        cluster.StartMissing();
        await cluster.UntilReadyAsync();

        Assert.Equal(41, await cluster.Clients[0].ReadRevisionAsync());
    }

    [LongTheory]
    [InlineData(2, "only 1 of the learners' disks may be lost")]
    [InlineData(1, "no learner's disk may be lost")]
    public async Task With_fewer_learners_the_log_is_trimmed_and_the_summary_has_the_true_number(int learners, string clause)
    {
        await using var cluster = await StartAsync(learners);
        await WriteAsync(cluster);

        await cluster.UntilAsync("the log is trimmed", async () => await cluster["acceptor1"].LookAsync() is { TrimmedTo: > 0 });
        await cluster.UntilAsync("the summary has the number", async () =>
            (await CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, "nodes"])).Output
                .Contains(clause, StringComparison.Ordinal));
    }

    private static async Task<ProcessCluster> StartAsync(int learners)
    {
        var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 5, learners, 1), SmallSnapshots);
        try
        {
            cluster.StartMissing();
            await cluster.UntilReadyAsync();
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    private static async Task WriteAsync(ProcessCluster cluster)
    {
        for (var key = 0; key < 40; key++)
        {
            await cluster.Clients[0].PutAsync($"{key}", new string('x', 100_000));
        }
    }
}
