using System.Text.RegularExpressions;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Real nodes lose their disks, and start again with the settings that they had.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
[Trait("Rule", "O3")]
public sealed class StartRuleProcessTests : IDisposable
{
    private readonly ScratchFolder archive = new();

    public void Dispose() => archive.Dispose();

    [Fact]
    public async Task An_empty_store_waits_beside_its_backups_and_starts_once_they_are_abandoned()
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1), $"archive: {archive.Path}");
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await PutAndBackUpAsync(cluster, "red");

        var reason = await LoseDisksAsync(cluster, "WaitBesideBackups");

        Assert.Contains($"set restore-from to {archive.Path}", reason, StringComparison.Ordinal);
        await UntilRefusedAsync(cluster, "backup abandon");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var metrics = new Uri($"http://127.0.0.1:{cluster["client1"].WebPort}/metrics");
        await cluster.UntilAsync("the alert's metric is there", async () =>
            (await http.GetStringAsync(metrics)).Contains("paxos_replica_mode{mode=\"Waiting\"} 1", StringComparison.Ordinal));
        await RunAbandonAsync(reason);
        await cluster.UntilReadyAsync();
        Assert.Equal(2, await cluster.Clients[0].PutAsync("colour", "green"));
    }

    [Theory]
    [InlineData("revision", "WaitAtUsedTarget")]
    [InlineData("file", "WaitBesideBackups")]
    public async Task A_target_that_stays_in_the_settings_is_used_once(string target, string decision)
    {
        using var files = new ScratchFolder();
        await using (var first = await ArchivingCluster.StartAsync(1, target == "file" ? files.Sub("archive") : archive.Path))
        {
            await PutAndBackUpAsync(first, "red");
            await first.ControlAsync("snapshot", "save", files.Sub("red.db"));
            await PutAndBackUpAsync(first, "mistake");
        }

        var source = target == "file" ? files.Sub("red.db") : $"{archive.Path}#revision=2";
        await using var cluster = await ArchivingCluster.StartAsync(1, archive.Path, $"restoreFrom: {source}");
        await PutAndBackUpAsync(cluster, "newest");
        var id = (await cluster.LookAsync(cluster.Nodes[0])).ClusterId;

        var reason = await LoseDisksAsync(cluster, decision);

        Assert.Contains($"the newest state of cluster {id}", reason, StringComparison.Ordinal);
        await cluster.Nodes[0].StopAsync();
        cluster.Nodes[0].Variables = [new("PAXOS_RESTORE_FROM", archive.Path)];
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        Assert.Equal(["colour", "newest"], (await cluster.ControlAsync("get", "colour")).Lines);
    }

    [Fact]
    public async Task A_retired_cluster_does_not_restore_itself_beside_its_etcd()
    {
        using var files = new ScratchFolder();
        await File.WriteAllTextAsync(archive.Sub(".allow-empty"), "");
        string[] settings = [$"restoreFrom: {archive.Path}", "beginAllowEmpty: true"];
        await using var cluster = await ArchivingCluster.StartAsync(1, archive.Path, settings);
        await PutAndBackUpAsync(cluster, "red");
        await cluster.ControlAsync("replica", "retire", files.Sub("etcd.db"), "--yes");
        await cluster.UntilArchivedAsync();

        Assert.Contains("was retired for etcd", await LoseDisksAsync(cluster, "WaitAsFormerStandby"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_empty_store_waits_while_its_archive_cannot_be_listed()
    {
        await File.WriteAllTextAsync(archive.Sub("file"), "");
        await using var cluster = CombinedCluster.Place(1, RuntimeVariables.ManyWorkers, $"archive: {archive.Sub("file")}");

        cluster.StartMissing();

        await UntilRefusedAsync(cluster, "cannot tell whether its archive has one");
    }

    [Fact]
    [Trait("Rule", "F4")]
    public async Task Blank_acceptors_leave_the_learners_data_to_a_rescue()
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(Proposers: 1, Learners: 1, Clients: 1));
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await cluster.Clients[0].PutAsync("colour", "red");
        await Task.WhenAll(cluster.Nodes.Select(node => node.StopAsync()));

        // The learner comes first, because a busy machine could otherwise keep it silent for longer than the acceptors listen.
        cluster["learner1"].Start();
        await cluster.LookAsync(cluster["learner1"]);
        cluster.Of("acceptor").ToList().ForEach(node => Directory.Delete(node.DataFolder, recursive: true));
        cluster.StartMissing();

        foreach (var node in cluster.Nodes)
        {
            await cluster.UntilAsync($"{node.Name} names the rescue", async () =>
                $"{(await node.LookAsync())?.Document}".Contains("paxosctl rescue plan", StringComparison.Ordinal));
        }

        Assert.Equal("Blank", (await cluster.LookAsync(cluster["acceptor1"])).DiskState);
        await cluster.UntilAsync("the plan has the learner's write", async () => Regex.IsMatch(
            (await CommandLine.RunAsync("--endpoints", cluster.Clients[0].Endpoint, "rescue", "plan")).Output,
            @"learner1 +answers +\d+ +2[\s\S]*rescue begin"));
    }

    [Fact]
    [Trait("Rule", "F4")]
    public async Task A_cluster_that_has_formed_without_a_former_learner_serves_no_empty_store_beside_it()
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, Learners: 2, Clients: 1));
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await cluster.Clients[0].PutAsync("colour", "red");
        await Task.WhenAll(cluster.Nodes.Select(node => node.StopAsync()));
        Array.ForEach(["acceptor1", "learner1"], name => Directory.Delete(cluster[name].DataFolder, recursive: true));
        Array.ForEach(["proposer1", "acceptor1", "learner1", "client1"], name => cluster[name].Start());
        await cluster.UntilReadyAsync(cluster["client1"]);

        cluster["learner2"].Start();

        await UntilRefusedAsync(cluster, "rescue plan");
        await cluster.UntilAsync("client1 is not ready", async () => await cluster["client1"].ObstacleAsync() is not null);
        await cluster.UntilAsync("learner2 names the rescue", async () =>
            await cluster["learner2"].ObstacleAsync() is { } reason && reason.Contains("rescue plan", StringComparison.Ordinal));
        await cluster["learner2"].StopAsync();
        await cluster["learner2"].StartBlankAsync();
        await cluster.UntilReadyAsync();
        Assert.Equal(2, await cluster.Clients[0].PutAsync("colour", "green"));
    }

    private static async Task PutAndBackUpAsync(ProcessCluster cluster, string colour)
    {
        await cluster.Clients[0].PutAsync("colour", colour);
        await cluster.ControlAsync("backup", "now", "--wait");
    }

    /// <returns>The learner's reason.</returns>
    private static async Task<string> LoseDisksAsync(ProcessCluster cluster, string decision)
    {
        await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
        cluster.Nodes.Select(node => node.DataFolder).Where(Directory.Exists).ToList().ForEach(it => Directory.Delete(it, recursive: true));
        cluster.StartMissing();
        NodeFacts? facts = null;
        await cluster.UntilAsync($"the learner has decided {decision}", async () =>
            (facts = await cluster.Of("learner")[0].LookAsync()) is not null && $"{facts.Document["start"]}" == decision
            && facts.Reason.Contains("waits for its owner", StringComparison.Ordinal));
        return facts!.Reason;
    }

    private static Task UntilRefusedAsync(ProcessCluster cluster, string words) =>
        cluster.UntilAsync($"a get is told '{words}'", async () =>
            await CommandLine.RunAsync("--endpoints", cluster.Clients[0].Endpoint, "get", "colour") is { ExitCode: not 0 } get
            && get.Error.Contains(words, StringComparison.Ordinal));

    private static async Task RunAbandonAsync(string reason)
    {
        var command = reason[reason.IndexOf("backup abandon", StringComparison.Ordinal)..].Replace("'", "", StringComparison.Ordinal);
        var outcome = await CommandLine.RunAsync(command.Split(' '));
        Assert.True(outcome.ExitCode == 0, outcome.Error);
    }
}
