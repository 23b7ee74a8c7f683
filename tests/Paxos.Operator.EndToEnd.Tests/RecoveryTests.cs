using System.Diagnostics;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes.Isolation;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary><c>kubectl paxos recover</c> after most claims or hosts are lost, and a preferred leader on a lost host.</summary>
public sealed class RecoveryTests(ITestOutputHelper output) : ExclusiveHostsTests
{
    private const int KilledExitCode = 137;

    [LocalFact(isLong: true)]
    public Task Combined_nodes_recover_from_the_survivor_while_the_operator_is_killed_after_each_write() =>
        RecoverAsync("Combined", "survivors", async cluster =>
        {
            await LoseClaimsAsync(cluster, 1, 3);
            Hosts.IsCrashing = true;
        });

    [LocalFact(isLong: true)]
    public Task Separate_nodes_recover_from_the_survivors() =>
        RecoverAsync("Separate", "survivors", cluster => LoseClaimsAsync(cluster, 1, 2));

    [LocalFact(isLong: true)]
    public Task Separate_nodes_recover_from_the_archive() =>
        RecoverAsync("Separate", "archive", cluster => LoseClaimsAsync(cluster, 1, 2, 3));

    [LocalFact(isLong: true)]
    public Task Combined_nodes_recover_from_the_archive_beside_pods_on_lost_hosts() => RecoverAsync("Combined", "archive", async cluster =>
    {
        await Hosts.LoseHostOfAsync("orders-acceptor1-0");
        await Hosts.LoseHostOfAsync("orders-acceptor2-0");
    });

    // As after a reboot of hosts whose local disks do not outlast it.
    [LocalFact(isLong: true)]
    public async Task Founding_pods_whose_volumes_are_all_emptied_form_no_second_cluster()
    {
        await Hosts.UseHostsAsync(3);
        var cluster = await Orders.StartAsync(Hosts, "Combined");
        var clusterId = (string?)(await cluster.UntilReadyAsync())["status"]!["clusterId"];
        var founders = await cluster.PodsAsync();

        foreach (var number in new[] { 1, 2, 3 })
        {
            await Shell.RunAsync("find", await Hosts.VolumeOfAsync($"orders-acceptor{number}-g1"), "-mindepth", "1", "-delete");
        }

        // A node that has noticed the loss has ended by itself, and cannot be killed.
        var crashes = Task.WhenAll(founders.Select(pod => Hosts.CrashAsync(pod.Name)));
        await crashes.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        foreach (var pod in founders)
        {
            await cluster.EventuallyAsync($"{pod.Name} waits for its former data", async () =>
                (await Hosts.LogOfAsync(pod.Name)).Contains("bring back the data folder of", StringComparison.Ordinal));
        }

        output.WriteLine(await cluster.UntilConditionAsync("Degraded", "True", "QuorumLost"));
        var resource = (await cluster.FindAsync())!;
        Assert.Equal(clusterId, (string?)resource["status"]!["clusterId"]);
        Assert.Equal(founders.Select(pod => pod.Uid).Order(), (await cluster.PodsAsync()).Select(pod => pod.Uid).Order());
    }

    [LocalFact(isLong: true)]
    public async Task A_survivor_that_was_away_gives_way_to_the_newer_archive()
    {
        await Hosts.UseHostsAsync(3);
        var cluster = await Orders.StartAsync(Hosts, "Combined");
        var secret = await cluster.SecretAsync($"orders-user-{Orders.User}");
        await cluster.PatchAsync("""{"paused": true}""");
        await cluster.KubectlAsync("scale", "statefulset/orders-acceptor1", "--replicas=0");
        await cluster.KubectlAsync("wait", "--for=delete", "--timeout=120s", "pod/orders-acceptor1-0");
        await CallAsync(secret, "put", "order", "late");

        // A node that is stopped uploads the rest of its log.
        await LoseClaimsAsync(cluster, 2, 3);
        await cluster.UntilAsync("the archive is the default", resource => (string?)resource["status"]!["recovery"]?["source"] == "archive"
            && resource["status"]!["recovery"]!["sources"]![0]!["obstacle"] is null);
        var (code, text) = await Hosts.TryPluginAsync("recover", "orders", "--yes");
        output.WriteLine(text);

        Assert.Equal(0, code);
        await cluster.UntilReadyAsync();
        Assert.Equal("order\nlate", await CallAsync(secret, "get", "order"));
    }

    [LocalFact(isLong: true)]
    public async Task Nothing_is_stopped_while_a_majority_serves_behind_a_partition_or_the_new_pods_have_no_place()
    {
        await Hosts.UseHostsAsync(3);
        var cluster = await Orders.StartAsync(Hosts, "Combined", "placement: {acceptorNodes: [h1, h2, h3]}");
        var survivor = (await cluster.PodsAsync()).Single(pod => pod.Name == "orders-acceptor1-0").Uid;

        await using (await Hosts.PartitionAsync("h2", "h3"))
        {
            await cluster.UntilAsync("the archive is seen to grow", resource =>
                $"{resource["status"]!["recovery"]?["sources"]}".Contains("still grows", StringComparison.Ordinal));
            await AssertRefusedAsync("The archive still grows");
        }

        await cluster.UntilReadyAsync();
        await Hosts.LoseHostOfAsync("orders-acceptor2-0");
        await Hosts.LoseHostOfAsync("orders-acceptor3-0");
        await cluster.KubectlAsync("wait", "--for=condition=Ready=Unknown", "--timeout=120s", "node/h2", "node/h3");
        await cluster.UntilAsync("the survivor can be used", resource =>
            resource["status"]!["recovery"]?["sources"]![0] is { } source && source["obstacle"] is null);
        await AssertRefusedAsync("names h2, h3, where no pod can start");
        Assert.Contains(await cluster.PodsAsync(), pod => pod.Uid == survivor);

        async Task AssertRefusedAsync(string words)
        {
            var (code, text) = await Hosts.TryPluginAsync("recover", "orders", "--from", "survivors", "--yes");
            output.WriteLine(text);
            Assert.True(code == 1 && text.Contains(words, StringComparison.Ordinal), text);
        }
    }

    [LocalFact(isLong: true)]
    public async Task The_successor_of_a_preferred_leader_leads_and_no_advice_names_the_former_node()
    {
        await Hosts.UseHostsAsync(4);
        var cluster = await Orders.StartAsync(Hosts, "Combined", "preferredLeaders: [acceptor2]");

        await Hosts.LoseHostOfAsync("orders-acceptor2-0");
        await cluster.UntilAsync("the acceptors have changed", resource => (int?)resource["status"]!["epoch"] > 0);
        await cluster.UntilAsync("the successor leads", resource => (string?)resource["status"]!["leader"]?["name"] == "acceptor12");
        await cluster.PatchAsync("""{"preferredLeaders": ["acceptor12"]}""");

        var message = await cluster.UntilConditionAsync("Ready", "True", "AllNodesReady");
        output.WriteLine(message);
        Assert.DoesNotContain("acceptor2", message, StringComparison.Ordinal);
    }

    private static async Task LoseClaimsAsync(TestCluster cluster, params int[] numbers)
    {
        string[] claims = [.. numbers.Select(number => $"pvc/orders-acceptor{number}-g1")];

        // Otherwise the operator might repair the first loss before the second.
        await cluster.PatchAsync("""{"paused": true}""");
        await cluster.KubectlAsync(["delete", "--wait=false", .. claims, .. numbers.Select(number => $"pod/orders-acceptor{number}-0")]);
        await cluster.KubectlAsync(["wait", "--for=delete", "--timeout=120s", .. claims]);
        await cluster.PatchAsync("""{"paused": false}""");
    }

    private async Task RecoverAsync(string layout, string source, Func<TestCluster, Task> lose)
    {
        await Hosts.UseHostsAsync(3);
        var cluster = await Orders.StartAsync(Hosts, layout);
        var secret = await cluster.SecretAsync($"orders-user-{Orders.User}");
        await cluster.UntilAsync("there is a backup", resource => resource["status"]!["backup"]?["lastBackup"] is not null);
        await CallAsync(secret, "put", "order", "kept");
        await lose(cluster);
        await cluster.UntilAsync("a recovery is offered", resource => resource["status"]!["recovery"] is not null);
        output.WriteLine(await cluster.UntilConditionAsync("Degraded", "True", "QuorumLost"));
        var claims = await cluster.ClaimsAsync();

        var (code, offer) = await Hosts.TryPluginAsync("recover", "orders");
        output.WriteLine(offer);
        Assert.Equal(0, code);
        Assert.DoesNotContain("not usable", offer, StringComparison.Ordinal);
        await RunInterruptedAsync(cluster, source);
        Hosts.IsCrashing = false;
        await cluster.UntilReadyAsync();

        Assert.Equal("order\nkept", await CallAsync(secret, "get", "order"));
        Assert.Equal("OK", await CallAsync(secret, "put", "order", "new"));
        Assert.Equal("etcdserver: user name is empty", await cluster.PutAsync(await cluster.LoadAsync("orders-trust"), "anonymous"));
        Assert.Empty(claims.Except(await cluster.ClaimsAsync()));
        await cluster.UntilConditionAsync("BackupHealthy", "True", "ArchiveCurrent");
        Assert.StartsWith("Recovered", (await Hosts.TryPluginAsync("recover", "orders", "--yes")).Text, StringComparison.Ordinal);
        output.WriteLine(await cluster.KubectlAsync("get", "pvc", "-L", "paxos.dev/retired"));
    }

    // The command is killed and repeated every few seconds, which is shorter than any of the steps.
    private async Task RunInterruptedAsync(TestCluster cluster, string source)
    {
        var clock = Stopwatch.StartNew();
        var runs = new List<string>();
        await cluster.EventuallyAsync("the cluster is recovered", async () =>
        {
            var (code, text) = await Shell.TryAsync(
                "timeout", "--signal=KILL", "4", await Programs.PaxosctlAsync(),
                "operator", "recover", "orders", "-n", cluster.Namespace, "--from", source, "--yes");
            runs.Add(text);
            Assert.True(code is 0 or KilledExitCode, text);
            return code == 0;
        });
        output.WriteLine(string.Join('\n', runs.SelectMany(text => text.Split('\n')).Distinct()));
        output.WriteLine($"Recovered in {clock.Elapsed.TotalSeconds:0} s, with {runs.Count} runs and {Hosts.Crashes} killed operators.");
    }
}
