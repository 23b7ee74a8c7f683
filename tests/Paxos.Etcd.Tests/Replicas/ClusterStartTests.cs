using Paxos.Etcd.Tests.Transcripts;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>How a cluster with empty data folders starts, and that each way out of a wait works without emptying them again.</summary>
[Trait("Rule", "O3")]
public sealed class ClusterStartTests
{
    [Fact]
    public async Task A_standby_that_loses_its_disks_becomes_a_primary_only_by_an_explicit_restore()
    {
        await using PaxosSite primary = new(), standby = new();
        await primary.StartAsync();
        await primary.RunAsync("put colour green");
        SetRecovery(standby);
        await standby.ReplicateAsync(primary);
        await standby.RunAsync("backup now --wait");
        await primary.KillAsync();

        await LoseDisksAsync(standby);

        await standby.UntilRefusesAsync("put a 1", "remove replica-of");
        await RestartWithoutAsync(standby, "PAXOS_REPLICA_OF");
        await standby.UntilRefusesAsync("status", $"last a standby of {primary.Urls}");
        await RestartWithoutAsync(standby, "PAXOS_BEGIN_ALLOW_EMPTY");
        await standby.UntilSucceedsAsync("put a 1");
        Assert.Equal("green", await standby.GetAsync("colour"));
    }

    [Fact]
    public async Task A_primary_that_loses_its_disks_waits_until_its_standby_is_promoted()
    {
        await using PaxosSite primary = new(), standby = new();
        SetRecovery(primary);
        await primary.StartAsync();
        await primary.RunAsync("put colour green", "backup now --wait");
        await standby.ReplicateAsync(primary);
        primary.SetSource(standby);

        await LoseDisksAsync(primary);

        await primary.UntilRefusesAsync("put a 1", $"promote --force --failover' at {standby.Urls}");
        await standby.AssertRefusesAsync("replica reinit --yes", "has no data");
        await standby.RunAsync("replica promote --force --failover --yes", "put colour red");
        await primary.RunAsync("replica status --wait 50s");
        await primary.AssertEqualsAsync(standby);
    }

    [Fact]
    public async Task A_mistyped_restore_source_starts_nothing_beside_backups()
    {
        await using var site = new PaxosSite(new ClusterShape(Proposers: 1, Acceptors: 1, Learners: 1).Place());
        SetRecovery(site);
        await site.StartAsync();
        await site.RunAsync("put colour green", "backup now --wait");
        site.Variables["PAXOS_RESTORE_FROM"] = CreateArchive(site, "mistyped");

        await LoseDisksAsync(site);

        await site.Cluster.UntilLoggedAsync(site.Cluster["learner1"], "has the newest state of cluster");
        await site.UntilRefusesAsync("logs", "until it is restored.*learner1");
        SetRecovery(site);
        site.SetInitialRoot("first");
        await site.RestartAsync();
        await site.AssertRefusesAsync("get colour", "user name is empty");
        Assert.Equal("green", await site.GetAsync("colour --user root:first"));
    }

    [Fact]
    public async Task No_write_overtakes_a_restore_whose_settings_only_one_node_has_yet()
    {
        await using var site = new PaxosSite(nodes: 3);
        var first = site.Cluster.Nodes[0];
        site.SetInitialRoot("first");
        first.Variables = new Dictionary<string, string>(site.Variables) { ["PAXOS_RESTORE_FROM"] = $"{site.Folder}/absent" };
        site.Variables["PAXOS_REPLICA_OF"] = $"http://127.0.0.1:{FreePorts.Take()}";

        site.Cluster.StartMissing();

        // Only a node that is served by another node's learner gives this status.
        await site.Cluster.UntilAsync("the first node reads the store", async () => (await AskFirstAsync("replica status")).Output != "");
        Assert.Contains("until it is restored", (await AskFirstAsync("put a 1")).Error, StringComparison.Ordinal);
        Assert.Contains("AuthRevision: 1", (await AskFirstAsync("auth status")).Output, StringComparison.Ordinal);

        Task<Outcome> AskFirstAsync(string line) => site.TryAsync(line, port: first.ClientPort);
    }

    [Fact]
    [Trait("Rule", "U4")]
    public async Task A_cluster_with_an_initial_root_password_is_never_open()
    {
        await using var site = new PaxosSite(nodes: 3);
        site.SetInitialRoot("first");

        site.Cluster.StartMissing();

        await Task.WhenAll(NeverSucceedsAsync("put a 1"), NeverSucceedsAsync("user add eve:x"), NeverSucceedsAsync("logs"));
        await site.RunAsync("put a 1 --user root:first");

        // A node that restarts without a quorum knows its users too.
        await site.KillAsync();
        site.Variables.Remove("PAXOS_INITIAL_ROOT_PASSWORD_FILE");
        site.Cluster.Nodes[0].Start();
        await NeverSucceedsAsync("logs");
        await site.UntilSucceedsAsync("logs --user root:first");

        Task NeverSucceedsAsync(string line) => site.Cluster.UntilAsync($"'{line}' needs a login", async () =>
        {
            var outcome = await site.TryAsync(line);
            Assert.True(outcome.ExitCode != 0, $"'{line}' succeeded.");
            return outcome.Error.Contains("user name is empty", StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task No_switch_begins_from_a_source_that_would_restore_itself_beside_its_successor()
    {
        await using var east = new PaxosSite(new ClusterShape(Proposers: 1, Acceptors: 1, Learners: 1).Place());
        await using var west = new PaxosSite();
        SetRecovery(east);
        await east.StartAsync();
        await east.UntilSucceedsAsync("put a 1");
        await west.ReplicateAsync(east);

        await west.AssertRefusesAsync("replica switchover --yes", "has restore-from.*give it replica-of");

        east.SetSource(west);
        await east.RestartAsync();
        await west.UntilSucceedsAsync("replica switchover --yes");
    }

    private static void SetRecovery(PaxosSite site)
    {
        site.Variables["PAXOS_ARCHIVE"] = site.Variables["PAXOS_RESTORE_FROM"] = CreateArchive(site, "archive");
        site.Variables["PAXOS_BEGIN_ALLOW_EMPTY"] = "true";
    }

    private static string CreateArchive(PaxosSite site, string name)
    {
        var folder = Directory.CreateDirectory($"{site.Folder}/{name}").FullName;
        File.WriteAllText($"{folder}/.allow-empty", "");
        return folder;
    }

    private static async Task LoseDisksAsync(PaxosSite site)
    {
        await site.KillAsync();
        foreach (var folder in site.Cluster.Nodes.Select(node => node.DataFolder).Where(Directory.Exists))
        {
            Directory.Delete(folder, recursive: true);
        }

        site.Cluster.StartMissing();
    }

    private static async Task RestartWithoutAsync(PaxosSite site, string variable)
    {
        await site.KillAsync();
        site.Variables.Remove(variable);
        site.Cluster.StartMissing();
    }
}
