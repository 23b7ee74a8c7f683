using Paxos.Etcd.Tests.Commands;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>Switchover and failover between two of our clusters.</summary>
public sealed class SwitchoverTests
{
    [Fact]
    public async Task Two_clusters_switch_back_and_forth_without_a_copy()
    {
        await using var east = new PaxosSite();
        await using var west = new PaxosSite();
        await east.StartAsync();
        await east.RunAsync("put turn 0");
        await west.ReplicateAsync(east);
        await using var watch = new RunningCommand(east.Urls, "watch turn --rev 2");

        await SwitchAsync(east, west, turn: 1);
        await SwitchAsync(west, east, turn: 2);

        Assert.Equal("PUT turn 0 PUT turn 1 PUT turn 2", await watch.Output.ReadAsync(9));
    }

    [LongFact]
    public async Task Clusters_of_both_layouts_that_name_each_other_switch_with_tls_users_and_quotas()
    {
        await using var separate = new PaxosSite(new ClusterShape(1, 1, 1, 2).Place(), hasTls: true);
        await using var combined = new PaxosSite(nodes: 3, hasTls: true);
        await separate.StartAsync();
        await separate.RunAsync("put turn 0", "quota set small/ 1KiB");
        await separate.EnableUsersAsync();
        await combined.ReplicateAsync(separate);
        separate.SetSource(combined);
        await separate.RestartAsync();
        await separate.UntilStateAsync("Primary");

        await SwitchAsync(separate, combined, turn: 1);
        await combined.AssertRefusesAsync($"put small/a {new string('x', 2000)}", "space exceeded");
        await combined.RunAsync("user add late:secret", "user grant-role late root");
        await Task.WhenAll(separate.RestartAsync(), combined.RestartAsync());
        await SwitchAsync(combined, separate, turn: 2);

        Assert.Equal("2", await separate.GetAsync("turn --user late:secret"));
    }

    [LongFact]
    public async Task A_fenced_source_refuses_writes_across_a_restart_until_the_undo()
    {
        await using var east = new PaxosSite();
        await using var west = new PaxosSite();
        await east.StartAsync();
        await east.RunAsync("put a 1");
        await west.ReplicateAsync(east);

        await west.RunAsync($"replica fence --yes --client-urls http://localhost:{west.Ports[0]}");
        await east.RestartAsync();

        await east.UntilStateAsync("AwaitingPromotion");
        await east.AssertRefusesAsync("put a 2", $"read-only replica of http://localhost:{west.Ports[0]}");
        await east.AssertRefusesAsync("replica promote --yes", "fence");
        await west.AssertRefusesAsync("put a 2", "read-only replica");
        await west.RunAsync("replica fence --undo --yes");
        await east.RunAsync("put a 3");
        await west.AssertEqualsAsync(east);
    }

    [Fact]
    public async Task A_source_without_a_way_back_is_fenced_only_on_request()
    {
        await using var east = new PaxosSite();
        await using var west = new PaxosSite();
        await east.StartAsync();
        await east.RunAsync("put a 1");
        await west.ReplicateAsync(east);
        var nowhere = $"--client-urls http://127.0.0.1:{FreePorts.Take()}";

        await west.AssertRefusesAsync($"replica fence --yes {nowhere}", "cannot call this cluster");
        await west.AssertRefusesAsync($"replica switchover --yes {nowhere}", "cannot call this cluster");
        await west.AssertRefusesAsync("replica switchover --yes --timeout 2h", "from 1s to 1h");
        Assert.Matches("will pause for about(?s:.*)has no replica-of", await west.RunAsync("replica switchover"));
        await east.RunAsync("put a 2");
        await west.RunAsync($"replica switchover --yes --allow-unreachable {nowhere}", "replica switchover --yes", "put b 1");

        Assert.Equal("2", await west.GetAsync("a"));
        await east.AssertRefusesAsync("put a 3", "replica.*Nothing was written");
    }

    [Fact]
    public async Task A_source_that_would_refuse_its_successor_is_not_fenced()
    {
        await using var east = new PaxosSite();
        await using var west = new PaxosSite();
        var files = new ClusterTls($"{east.Folder}/way-back");
        files.As("root");
        east.Variables["PAXOS_REPLICA_CERT_FILE"] = files.Files.User("root").CertificateFile;
        east.Variables["PAXOS_REPLICA_KEY_FILE"] = files.Files.User("root").KeyFile;
        await east.StartAsync();
        await east.RunAsync("put a 1");
        await west.ReplicateAsync(east);

        await west.AssertRefusesAsync("replica switchover --yes", "as a replica it serves nobody");

        await east.RunAsync("put a 2");
    }

    [Fact]
    public async Task After_a_disaster_only_force_promotes_and_the_old_source_is_superseded()
    {
        await using var east = new PaxosSite();
        await using var west = new PaxosSite();
        await east.StartAsync();
        await east.RunAsync("put colour green");
        await west.ReplicateAsync(east);
        await west.KillAsync();
        await east.RunAsync("put colour lost");
        await east.KillAsync();
        await west.StartAsync();
        await west.AssertRefusesAsync("replica promote --yes", "--force");

        Assert.Matches("after revision 2 are lost", await west.RunAsync("replica promote --force --failover --yes"));
        await west.RunAsync("replica promote --force --failover --yes", "put after disaster");

        Assert.Equal("green", await west.GetAsync("colour"));
        Assert.InRange(await west.RevisionAsync(), 1_000_000_003, 100_000_000_000_000);
        await west.AssertRefusesAsync("watch colour --rev 4", "compacted");
        east.SetSource(west);
        await east.StartAsync();
        await east.UntilStateAsync("Superseded");
        await east.AssertRefusesAsync("put colour red", "has stopped.*Nothing was written");
        await east.AssertRefusesAsync("get colour --timeout 2s", "serializable");
        await east.AssertRefusesAsync("watch colour", "superseded");
        Assert.Equal("lost", await east.GetAsync("colour --consistency s"));
        await east.RunAsync("replica reinit --yes");
        await SwitchAsync(west, east, turn: 1);
    }

    private static async Task SwitchAsync(Site source, Site replica, int turn)
    {
        var lease = await source.GrantAsync(600);
        var revision = await source.RevisionAsync();

        await replica.RunAsync("replica status --wait 50s");
        await (turn == 1 ? replica.RunAsync("replica fence --yes", "replica promote --yes") : replica.RunAsync("replica switchover --yes"));

        await replica.RunAsync($"put turn {turn} --lease {lease}");
        Assert.Equal(revision + 1, await replica.RevisionAsync());
        await source.AssertRefusesAsync("put turn late", "read-only replica");
        await source.AssertRefusesAsync($"lease keep-alive --once {lease}", "read-only replica");
        await source.AssertEqualsAsync(replica);
        await source.UntilStateAsync("Streaming");
    }
}
