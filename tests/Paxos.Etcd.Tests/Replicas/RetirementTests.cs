using System.Text.Json.Nodes;
using Paxos.Etcd.Tests.Commands;
using Paxos.Etcd.Tests.Servers;
using Paxos.Etcd.Tests.Transcripts;
using Paxos.Processes.Load;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>The way back to a real etcd, and its undo.</summary>
public sealed class RetirementTests
{
    private const string Retired = "was retired";

    [Fact]
    public async Task A_lock_has_one_holder_on_the_way_from_etcd_and_back_while_applications_call_both()
    {
        await using var etcd = new EtcdSite();
        await using var store = new PaxosSite(nodes: 3);
        var file = $"{store.Folder}/etcd.db";
        await etcd.StartAsync();
        await store.ReplicateAsync(etcd);
        using var route = new RoamingRoute(etcd, store);
        await using var load = ClientLoad.Start(
            "back", [route], writers: 1, readers: 0, TimeSpan.FromMilliseconds(20), sharing: Sharing.Replica);
        await using var contenders = new LockContenders(load, route);
        await contenders.UntilLockPassesAsync();
        await store.RunAsync($"replica switchover --yes --stop-command \"kill -KILL {etcd.ProcessIds}\"");
        await contenders.UntilLockPassesAsync();
        var lease = await store.GrantAsync(600);
        await store.RunAsync($"put held mine --lease {lease}");
        await using var watcher = new RunningCommand(store.Urls.Split(',')[2], "watch held --rev 2");
        Assert.Equal("PUT held mine", await watcher.Output.ReadAsync(3));

        Assert.Equal(0, (await store.TryAsync($"replica retire {file} --yes", port: store.Ports[0])).ExitCode);

        await store.AssertRefusesAsync($"lease keep-alive --once {lease}", Retired);
        Assert.Contains("remaining(0s)", await store.RunAsync($"lease timetolive {lease}"), StringComparison.Ordinal);
        Assert.NotEqual(0, await watcher.ExitAsync());
        Assert.Matches(Retired, await watcher.Error.ReadAsync());
        await WritableTests.AssertFailsAsync(store, "Superseded");
        var last = await store.DumpAsync("--consistency s");
        var revision = last.Split(' ')[0];
        await etcd.RestoreAsync(file);
        Assert.Equal(last.Split(' ')[1], (await etcd.DumpAsync($"--rev {revision}")).Split(' ')[1]);
        Assert.Matches(@"TTL\(600s\), remaining\((59\d|60\d)s\)", await etcd.RunAsync($"lease timetolive {lease}"));
        await store.RestartAsync();
        await contenders.UntilLockPassesAsync();
        await contenders.FinishAsync();
        Assert.Empty(contenders.Overlaps);
        Assert.Equal(last, await store.DumpAsync("--consistency s"));
        await store.AssertRefusesAsync("get held", Retired);
        Assert.Matches(Retired, (await new Etcdctl().RunAsync(["--endpoints", store.Urls, "watch", "a"], input: "", lines: null)).Error);

        await store.AssertRefusesAsync("replica retire --undo --yes", $"etcd still responds at {etcd.Urls}");
    }

    [Fact]
    public async Task The_undo_needs_a_stopped_etcd_and_uses_none_of_its_revisions_again()
    {
        await using var etcd = new EtcdSite();
        await using var store = new PaxosSite();
        var file = $"{store.Folder}/etcd.db";
        await store.StartAsync();
        await store.EnableUsersAsync();
        var lease = await store.GrantAsync(600);
        await store.RunAsync($"put colour green --lease {lease}", "user add guest:low");
        await store.AssertRefusesAsync($"replica retire {file} --yes --user guest:low", "permission denied");

        await store.RunAsync($"replica retire {file} --yes", $"replica retire {file} --yes");

        var status = await store.UntilStateAsync("Superseded");
        Assert.Equal((true, """["UndoRetirement"]"""), ((bool)status["readOnly"]!, status["advice"]!.ToJsonString()));
        Assert.DoesNotContain("reinit", status.ToJsonString(), StringComparison.Ordinal);
        foreach (var other in new[] { "promote --force --failover", "reinit", "fence --undo", "switchover" })
        {
            await store.AssertRefusesAsync($"replica {other} --yes", "replica retire --undo");
        }

        etcd.Login = store.Login;
        await etcd.RestoreAsync(file);
        await etcd.RunAsync("put colour red");
        var used = await etcd.RevisionAsync();
        await store.AssertRefusesAsync("replica retire --undo --yes", "does not know where.*--etcd-urls");
        await store.AssertRefusesAsync($"replica retire --undo --yes --etcd-urls {etcd.Urls}", "etcd still responds");
        await etcd.KillAsync();
        Assert.Matches("exist only there", await store.RunAsync($"replica retire --undo --etcd-urls {etcd.Urls}"));
        await store.AssertRefusesAsync("put colour blue", Retired);

        await store.RunAsync($"replica retire --undo --yes --etcd-urls {etcd.Urls}", "replica retire --undo --yes");

        Assert.Equal("green", await store.GetAsync("colour"));
        Assert.True(await store.RevisionAsync() > used);
        await store.AssertRefusesAsync($"watch colour --rev {used + 1}", "compacted");
        await store.RunAsync($"lease keep-alive --once {lease}", "put colour blue", "replica status");
    }

    [Fact]
    public async Task Nothing_is_fenced_by_a_plan_for_an_unusable_file_or_beside_a_standby()
    {
        await using PaxosSite east = new(), west = new();
        var file = $"{east.Folder}/etcd.db";
        await east.StartAsync();
        await east.RunAsync("put colour green", $"snapshot save {east.Folder}/old.db");

        Assert.Contains("Nothing was changed", await east.RunAsync($"replica retire {file}"), StringComparison.Ordinal);
        await east.AssertRefusesAsync($"replica retire {east.Folder}/absent/etcd.db --yes", "could not write");
        await east.AssertRefusesAsync($"replica retire {east.Folder} --yes", "is a folder");
        await east.AssertRefusesAsync($"replica retire {east.Folder}/old.db --yes", "could be taken for the last state");
        await east.AssertRefusesAsync("replica retire --yes", "Name the file");
        await east.AssertRefusesAsync($"replica retire {file} --undo --yes", "Omit the file");
        await west.ReplicateAsync(east);
        await east.AssertRefusesAsync($"replica retire {file} --yes", "has a standby.*replica forget");
        await west.AssertRefusesAsync($"replica retire {file} --yes", "run the command at the primary");

        Assert.Empty(Directory.GetFiles(east.Folder, "etcd.db*"));
        await east.RunAsync("put colour red");
        await west.KillAsync();
        await east.RunAsync("replica forget --yes", $"replica retire {file} --yes");
        await west.StartAsync();
        Assert.Matches(Retired, $"{(await west.UntilStateAsync("SourceRefuses"))["sentence"]}");
        await west.AssertRefusesAsync("get colour --timeout 2s", Retired);
    }

    [Fact]
    public async Task With_the_flags_of_etcd_a_node_does_not_take_itself_for_the_etcd_at_its_address()
    {
        using var set = new MemberSet();
        var url = $"http://{set.Endpoint(0)}";
        await set.ServeAsync([0], $"--advertise-client-urls={url}");
        await set.EtcdctlAsync(0, "put", "colour", "green");

        await RunAsync("replica", "retire", set.Backup, "--yes");
        await set.KillAsync(0);
        await set.ServeAsync([0], $"--advertise-client-urls={url}");

        Assert.Matches(Retired, (await set.TryEtcdctlAsync(0, "put", "colour", "red")).Error);
        Assert.Equal(2, (long)JsonNode.Parse(await set.EtcdctlAsync(0, "snapshot", "status", set.Backup, "-w", "json"))!["revision"]!);
        await RunAsync("replica", "retire", "--undo", "--yes", "--etcd-urls", url);
        await set.EtcdctlAsync(0, "put", "colour", "red");

        async Task RunAsync(params string[] words)
        {
            var outcome = await new PaxosctlProgram().RunAsync(["--endpoints", url, .. words], input: "", lines: null);
            Assert.True(outcome.ExitCode == 0, outcome.Error);
        }
    }
}
