using Grpc.Core;
using Paxos.Node.Protos;
using Paxos.Node.Tests.Cli;
using Paxos.Processes;
using Paxos.Processes.Load;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Processes;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class AcceptorChangeTests(ITestOutputHelper output)
{
    private static readonly string[] Three = ["acceptor1", "acceptor2", "acceptor3"];

    [Fact]
    public async Task An_emptied_folder_heals_by_itself_and_the_old_disk_comes_back_as_removed()
    {
        await using var cluster = Place(replaceAfterSeconds: 1);
        await using var load = await StartAsync(cluster);
        using var admin = new AcceptorsAdmin(cluster, cluster["client1"]);
        var victim = cluster["acceptor2"];
        var old = victim.DataFolder + ".old";

        await victim.KillAsync();
        Directory.Move(victim.DataFolder, old);
        victim.Start();
        Assert.Equal(Three, (await admin.UntilCompleteAsync(1)).Names);

        // No quorum is left without the new disk.
        await cluster["acceptor1"].KillAsync();
        await UntilServedAsync(load);
        cluster["acceptor1"].Start();
        await cluster.UntilReadyAsync();

        await victim.KillAsync();
        Directory.Delete(victim.DataFolder, recursive: true);
        Directory.Move(old, victim.DataFolder);
        victim.Start();
        await cluster.UntilAsync("the old disk says removed", async () => await victim.LookAsync() is { Condition: "Removed" });
        Assert.Contains("joins again only with an empty data folder", await victim.ObstacleAsync(), StringComparison.Ordinal);
        await admin.UntilAsync("the leader hears it", state => state.Disks.Any(disk => disk.Standing == AcceptorStanding.Removed));
        await AssertRefusedAsync("BlankDisk", "of acceptor2 has been used", admin.ChangeAsync(1, Three, ["acceptor2"]));

        await FinishAsync(load);
        await AssertLinearizableAsync(cluster, load);
    }

    [Fact]
    public async Task Paxosctl_replaces_grows_shrinks_and_moves_and_all_of_it_outlasts_a_restart()
    {
        await using var cluster = Place(replaceAfterSeconds: 0);
        var fourth = cluster.NewAcceptor("acceptor4");
        var fifth = cluster.NewAcceptor("acceptor5");
        await using var load = await StartAsync(cluster);
        using var admin = new AcceptorsAdmin(cluster, cluster["client1"]);

        await Task.WhenAll(cluster["acceptor3"].StartBlankAsync(), fourth.StartBlankAsync(), fifth.StartBlankAsync());
        await admin.UntilBlankAsync("acceptor3", "acceptor4", "acceptor5");
        await ChangeAsync(cluster, load, "replace", "acceptor3");
        await ChangeAsync(cluster, load, "add", "acceptor4", "acceptor5");
        Assert.Equal(5, (await admin.UntilCompleteAsync(2)).Names.Count);
        await ChangeAsync(cluster, load, "remove", "acceptor1", "acceptor5");
        await cluster["acceptor1"].KillAsync();
        await fifth.StartBlankAsync();
        await admin.UntilBlankAsync("acceptor5");
        await ChangeAsync(cluster, load, "set", "acceptor3,acceptor4,acceptor5");
        await cluster["acceptor2"].KillAsync();
        await FinishAsync(load);

        // None of the first disks is left, and of the acceptors in the settings only one responds.
        ClusterNode[] running = [.. cluster.Nodes.Where(node => node.IsRunning), fourth, fifth];
        await Task.WhenAll(running.Select(node => node.KillAsync()));
        Array.ForEach(running, node => node.Start());
        await Task.WhenAll(running.Select(cluster.UntilReadyAsync));
        await load.WriteAsync(cluster.Clients[0]);

        Assert.Empty(load.Recorder.Failures);
        Assert.Equal(["acceptor3", "acceptor4", "acceptor5"], (await admin.UntilCompleteAsync(4)).Names);
        await AssertLinearizableAsync(cluster, load);
    }

    // The two disks that are left have only each other to confirm them (rule K1).
    [LongFact]
    public async Task A_folder_that_is_emptied_while_all_nodes_are_down_heals_too()
    {
        await using var cluster = Place(replaceAfterSeconds: 1);
        await using var load = await StartAsync(cluster);
        using var admin = new AcceptorsAdmin(cluster, cluster["client1"]);

        await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
        await load.StopAsync();
        await cluster["acceptor2"].StartBlankAsync();
        cluster.StartMissing();
        await cluster.UntilReadyAsync();

        Assert.Equal(Three, (await admin.UntilCompleteAsync(1)).Names);
        await AssertLinearizableAsync(cluster, load);
    }

    [LongFact]
    public async Task Each_refusal_names_its_rule_and_its_node_and_changes_nothing()
    {
        await using var cluster = Place(replaceAfterSeconds: 0);
        await using var load = await StartAsync(cluster);
        using var admin = new AcceptorsAdmin(cluster, cluster["learner1"]);
        string[] moved = ["acceptor1", "acceptor2", "acceptor4"];
        await admin.UntilCompleteAsync(0);

        await AssertRefusedAsync("ValidNames", "this change leaves 0", admin.ChangeAsync(0, []));
        await AssertRefusedAsync("ValidNames", "One is \"Ä 4\"", admin.ChangeAsync(0, ["Ä 4"]));
        await AssertRefusedAsync("ValidNames", "acceptor1 is named more than once", admin.ChangeAsync(0, [.. Three, "acceptor1"]));
        await AssertRefusedAsync("ValidNames", "acceptor4 cannot be", admin.ChangeAsync(0, Three, ["acceptor4"]));
        await AssertRefusedAsync("ChangesSomething", "acceptor3 already", admin.ChangeAsync(0, Three));
        await AssertRefusedAsync("BlankDisk", "no acceptor named acceptor4 responds", admin.ChangeAsync(0, moved));
        await AssertRefusedAsync("BlankDisk", "acceptor3 still votes", admin.ChangeAsync(0, Three, ["acceptor3"]));

        cluster.NewAcceptor("acceptor4").Start();
        await cluster["acceptor3"].KillAsync();
        await admin.UntilMissingAsync("acceptor3");
        await admin.UntilBlankAsync("acceptor4");
        await AssertRefusedAsync("KeepsQuorum", "Bring acceptor3 back", admin.ChangeAsync(0, Three[1..]));
        await AssertRefusedAsync("HealthyToGrow", "Bring acceptor3 back", admin.ChangeAsync(0, [.. Three, "acceptor4"]));
        var tried = await admin.ChangeAsync(0, moved, isDryRun: true);
        Assert.Equal((0U, AcceptorsPhase.Complete), (tried.Epoch, tried.Phase));

        // With one learner a change starts and is not completed.
        await cluster["learner2"].KillAsync();
        await UntilServedAsync(load);
        await admin.ChangeAsync(0, moved);
        await admin.UntilAsync("the epoch starts", state => state.Phase == AcceptorsPhase.Started);
        await AssertRefusedAsync("NewestEpoch", "the newest is epoch 1", admin.ChangeAsync(0, moved));
        await AssertRefusedAsync("OneAtATime", "acceptor4 is not known to be complete", admin.ChangeAsync(1, ["acceptor1"]));
        cluster["learner2"].Start();

        Assert.Equal(moved, (await admin.UntilCompleteAsync(1)).Names);
        await FinishAsync(load);
        await AssertLinearizableAsync(cluster, load);
    }

    private static ProcessCluster Place(int replaceAfterSeconds) => new(
        NodeUnderTest.Path,
        new ClusterShape(Proposers: 2, Clients: 1),
        "journalSegmentMebibytes: 4",
        $"replaceAfterSeconds: {replaceAfterSeconds}");

    private static async Task<ClientLoad> StartAsync(ProcessCluster cluster)
    {
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        var load = ClientLoad.Start("load", cluster.Clients, writers: 4, readers: 2, TimeSpan.FromMilliseconds(5));
        await UntilServedAsync(load);
        return load;
    }

    private static Task UntilServedAsync(ClientLoad load) =>
        Task.WhenAll(load.UntilAcknowledgedAsync(20, load.Now), load.UntilReadAsync(10, load.Now));

    private static async Task FinishAsync(ClientLoad load)
    {
        await UntilServedAsync(load);
        await load.FinishAsync();
        Assert.Empty(load.Recorder.Failures);
    }

    private async Task AssertLinearizableAsync(ProcessCluster cluster, ClientLoad load)
    {
        var verdict = await Audit.CheckAsync(load, cluster.Clients[0]);
        output.WriteLine($"{load.Recorder.Calls.Count} calls, {load.Writes.Count} of them writes: {verdict.Kind}");
        Assert.True(verdict.IsLinearizable, verdict.ToString());
    }

    private async Task AssertRefusedAsync(string rule, string words, Task change)
    {
        var refusal = await Assert.ThrowsAsync<RpcException>(() => change);
        output.WriteLine(refusal.Status.Detail);
        Assert.Contains(words, refusal.Status.Detail, StringComparison.Ordinal);
        Assert.Equal(rule, refusal.Trailers.GetValue("paxos-rule"));
        Assert.Equal(rule == "ValidNames" ? StatusCode.InvalidArgument : StatusCode.FailedPrecondition, refusal.StatusCode);
    }

    private async Task ChangeAsync(ProcessCluster cluster, ClientLoad load, params string[] change)
    {
        var outcome = await CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, "acceptors", .. change, "--wait-complete"]);
        output.WriteLine($"{load.Now}: {string.Join(' ', change)}\n{outcome.Error}{outcome.Output}");
        Assert.Equal(0, outcome.ExitCode);
        await UntilServedAsync(load);
    }
}
