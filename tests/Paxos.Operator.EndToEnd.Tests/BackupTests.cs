using System.Text.Json.Nodes;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

public sealed class BackupTests(ITestOutputHelper output) : RealHostsTests
{
    private const string Archive = "destination: {volume: {claimName: backups}}, encryptionSecret: backup-key";

    [LocalFact]
    public async Task A_backup_is_a_resource_and_is_restored_into_the_other_layout_which_then_needs_no_archive()
    {
        var (orders, restored) = (new TestCluster(Testbed, "orders"), new TestCluster(Testbed, "restored"));
        await CreateAsync(orders);
        await AppendAsync(orders, "before");

        await orders.ApplyAsync("apiVersion: paxos.dev/v1alpha1\nkind: PaxosBackup\nmetadata: {name: now}\nspec: {cluster: orders}");
        await orders.KubectlAsync("wait", "--for=condition=Complete", "paxosbackup/now", "--timeout=170s");
        var status = JsonNode.Parse(await orders.KubectlAsync("get", "paxosbackup", "now", "-o", "json"))!["status"];
        await AppendAsync(orders, "after");
        await orders.UntilConditionAsync("BackupHealthy", "True", "ArchiveCurrent");
        var table = await orders.KubectlAsync("get", "paxosbackups");
        var archived = await orders.UntilAsync("the status has the backup", it => it["status"]!["backup"]!["lastBackup"] is not null);
        output.WriteLine($"{table}{await orders.KubectlAsync("get", "pxc")}{archived["status"]!["backup"]}");
        Assert.Contains((string)status!["backup"]!, table, StringComparison.Ordinal);
        Assert.Contains("@weekly", await orders.KubectlAsync("get", "cronjob", "orders-verify"), StringComparison.Ordinal);

        await orders.KubectlAsync("delete", "pxc", "orders");
        await BootstrapAsync("20260101-000000-1");
        await restored.UntilAsync("the error is reported", it => $"{it["status"]}".Contains("has no backup", StringComparison.Ordinal));
        await BootstrapAsync((string)status["backup"]!);
        var restore = (await restored.UntilReadyAsync())["status"]!["restore"]!;
        output.WriteLine($"{restore}");
        Assert.Equal("Restored", (string?)restore["phase"]);

        var first = (await restored.PodsAsync()).Single(pod => pod.Name == "restored-acceptor1-0");
        await restored.KubectlAsync("delete", "secret/backup-key", "pvc/backups", "--wait=false");
        await restored.DeletePodAsync(first.Name);
        await restored.EventuallyAsync("a new pod is ready", async () =>
            (await restored.PodsAsync()).Any(pod => pod.IsReady && pod.Name == first.Name && pod.Uid != first.Uid));
        Assert.Equal(["before", "new"], await AppendAsync(restored, "new"));

        Task BootstrapAsync(string name) => restored.ApplyAsync(Manifests.OpenSample("combined.yaml", Versions)
            .Replace("name: combined", "name: restored", StringComparison.Ordinal)
            .Replace("replicas: 3", "replicas: 1", StringComparison.Ordinal) + $"  bootstrap: {{fromBackup: {{{Archive}, name: {name}}}}}");
    }

    [LocalFact(isLong: true)]
    public async Task After_the_namespace_is_deleted_the_same_manifest_brings_the_data_back()
    {
        const string Bootstrap = "bootstrap: {fromBackup: {" + Archive + ", allowEmpty: true}}";
        var orders = new TestCluster(Testbed, "orders");
        var first = await CreateAsync(orders, Bootstrap);
        Assert.Equal(["first day"], await AppendAsync(orders, "first day"));
        await orders.UntilConditionAsync("BackupHealthy", "True", "ArchiveCurrent");

        await Hosts.RecreateNamespaceAsync(retainedClaim: "backups");
        var second = await CreateAsync(orders, Bootstrap);

        Assert.NotEqual(first, second);
        Assert.Equal(["first day", "restored"], await AppendAsync(orders, "restored"));
        await orders.EventuallyAsync("the CronJob names the new cluster", async () =>
            (await orders.KubectlAsync("get", "cronjobs", "-o", "json")).Contains(second, StringComparison.Ordinal));
    }

    [LocalFact(isLong: true)]
    public async Task A_cluster_with_users_waits_for_its_lost_source_restores_without_it_and_is_never_open()
    {
        var orders = new TestCluster(Testbed, "orders");
        var cluster = new TestCluster(Testbed, "combined");
        await CreateAsync(orders);
        await AppendAsync(orders, "kept");
        await orders.UntilAsync("there is a backup", it => it["status"]!["backup"]?["lastBackup"] is not null);
        await orders.KubectlAsync("delete", "pxc", "orders");

        await cluster.ApplyAsync(Manifests.OpenSample("combined.yaml", Versions) + $$"""
              tls: {source: Operator}
              auth: {enabled: true}
              replicaOf: {endpoints: ['http://127.0.0.1:1']}
              bootstrap: {fromBackup: { {{Archive}}, allowEmpty: true} }
            """);
        await cluster.UntilConditionAsync("Ready", "False", "NoPrimary");
        var wait = await cluster.UntilConditionAsync("ReplicaHealthy", "False", "SourceUnreachable");
        output.WriteLine(wait);
        Assert.Contains("replicaOf", wait, StringComparison.Ordinal);
        var tls = await cluster.LoadAsync("combined-trust");

        await cluster.PatchAsync("""{"replicaOf": null}""");
        await cluster.EventuallyAsync("a login is demanded", async () =>
        {
            var hasAllPods = (await cluster.PodsAsync()).Count(pod => pod.IsClient && pod.Address.Length > 0) == 3;
            var response = hasAllPods ? await cluster.PutAsync(tls, "anonymous") : "";
            Assert.NotEqual("OK", response);
            return response == "etcdserver: user name is empty";
        });

        Assert.Equal("Restored", (string?)(await cluster.UntilReadyAsync())["status"]!["restore"]!["phase"]);
        Assert.Equal("OK", await cluster.PutAsync(tls, "any", "root", (await cluster.SecretAsync("combined-root"))["password"]));
    }

    [LocalFact(isLong: true)]
    public async Task Combined_nodes_report_their_window_and_start_without_the_Secret_and_the_claim_of_their_archive()
    {
        var cluster = new TestCluster(Testbed, "combined");
        await CreateArchiveAsync(cluster);
        await cluster.ApplyAsync($"{Manifests.OpenSample("combined.yaml", Versions)}  backup: {{{Archive}, verifySchedule: '0 3 * * 7'}}");
        await cluster.UntilReadyAsync();
        await AppendAsync(cluster, "first");
        await cluster.ApplyAsync("apiVersion: paxos.dev/v1alpha1\nkind: PaxosBackup\nmetadata: {name: now}\nspec: {cluster: combined}");
        await cluster.KubectlAsync("wait", "--for=condition=Complete", "paxosbackup/now", "--timeout=170s");
        var archived = await cluster.UntilAsync("there is a window", it => it["status"]!["backup"]!["restorableTo"] is not null);
        output.WriteLine($"{archived["status"]!["backup"]}\n{await cluster.KubectlAsync("get", "cronjob", "combined-verify")}");

        await cluster.KubectlAsync("delete", "secret", "backup-key");
        await cluster.KubectlAsync("delete", "pods", "--all", "--wait=false");
        output.WriteLine(await cluster.UntilConditionAsync("Degraded", "True", "ArchiveFailing"));
        Assert.Equal(["first", "second"], await AppendAsync(cluster, "second"));

        await cluster.KubectlAsync("delete", "pvc", "backups", "--wait=false");
        await cluster.KubectlAsync("delete", "pods", "--all", "--wait=false");
        await cluster.UntilAsync("the outage names the claim", it =>
            $"{TestCluster.Condition(it, "Degraded")?["message"]}".Contains("\"backups\" not found", StringComparison.Ordinal));
        output.WriteLine(await cluster.UntilConditionAsync("Degraded", "True", "ArchiveSuspended"));
        await cluster.UntilReadyAsync();
        Assert.Equal(["first", "second", "third"], await AppendAsync(cluster, "third"));
    }

    internal static async Task CreateArchiveAsync(TestCluster cluster, string storageClass = "shared")
    {
        await cluster.GiveSecretAsync("backup-key", ("keys", new string('7', 64)));
        await cluster.ApplyAsync($$"""
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups}
            spec: {accessModes: [ReadWriteMany], storageClassName: {{storageClass}}, resources: {requests: {storage: 1Gi} } }
            """);
    }

    /// <returns>The cluster's id.</returns>
    private async Task<string> CreateAsync(TestCluster cluster, string field = "")
    {
        await CreateArchiveAsync(cluster);
        var manifest = Manifests.Open(cluster.Name, Versions)
            .Replace("learners: {", "learners: {serviceAccount: {annotations: {example.com/role: writer}}, ", StringComparison.Ordinal);
        await cluster.ApplyAsync($"{manifest}\n  backup: {{{Archive}, intervalSeconds: 1}}\n  {field}");
        return (string)(await cluster.UntilReadyAsync())["status"]!["clusterId"]!;
    }

    private static async Task<IEnumerable<string>> AppendAsync(TestCluster cluster, string value)
    {
        var address = (await cluster.PodsAsync()).First(pod => pod.IsClient).Address;
        using var client = new StoreClient(address, 6001, StoreClient.LongTimeout);
        await client.AppendAsync(value);
        return (await client.ReadValuesAsync()).Select(stored => stored.Value);
    }

    /// <summary>Needs the hosts for itself.</summary>
    public sealed class WithLostHost(ITestOutputHelper output) : ExclusiveHostsTests
    {
        // Volumes of this class are local, so the archive draws all learners to one host.
        [LocalFact(isLong: true)]
        public async Task The_host_of_all_learners_may_not_fail_and_its_loss_brings_no_advice_to_delete_their_claims()
        {
            var cluster = new TestCluster(Testbed, "minimal");
            await CreateArchiveAsync(cluster, "standard");
            await cluster.ApplyAsync($"{Manifests.OpenSample("minimal.yaml", Versions)}  backup: {{{Archive}}}");
            await cluster.UntilReadyAsync();
            await AppendAsync(cluster, "kept");
            var shared = await cluster.UntilAsync("the summary counts hosts", it => $"{it["status"]!["service"]}"
                .StartsWith("serves, none may fail: learner1 and learner2 share", StringComparison.Ordinal));
            output.WriteLine($"{shared["status"]!["service"]}\n{await cluster.UntilConditionAsync("Advice", "True", "HostShared")}");

            await Hosts.LoseHostOfAsync("minimal-learner-1");

            var lost = await cluster.UntilAsync("stand-ins are tried", it => (int)it["status"]!["learners"]!["current"]! == 4);
            output.WriteLine(await cluster.UntilConditionAsync("Degraded", "True", "HostLost"));
            Assert.DoesNotContain("delete pvc", $"{lost["status"]}", StringComparison.Ordinal);
        }
    }
}
