using System.Text.Json.Nodes;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

public sealed class BackupTests(ITestOutputHelper output) : TestbedTests
{
    private const string Archive = "destination: {volume: {claimName: backups}}, encryptionSecret: backup-key";

    [LocalFact]
    public async Task A_backup_is_a_resource_and_a_new_cluster_begins_from_it()
    {
        var (orders, restored) = (new TestCluster(Testbed, "orders"), new TestCluster(Testbed, "restored"));
        await CreateAsync(orders);
        await AppendAsync(orders, "before");

        await orders.ApplyAsync("apiVersion: paxos.dev/v1alpha1\nkind: PaxosBackup\nmetadata: {name: now}\nspec: {cluster: orders}");
        JsonNode? status = null;
        await orders.EventuallyAsync("the backup is completed", async () =>
            (string?)(status = JsonNode.Parse(await orders.KubectlAsync("get", "paxosbackup", "now", "-o", "json"))!["status"])?["phase"]
                == "Completed");
        await AppendAsync(orders, "after");
        await orders.UntilConditionAsync("BackupHealthy", "True", "ArchiveCurrent");
        var table = await orders.KubectlAsync("get", "paxosbackups");
        output.WriteLine(table);
        Assert.Contains((string)status!["backup"]!, table, StringComparison.Ordinal);
        Assert.Contains("@weekly", await orders.KubectlAsync("get", "cronjob", "orders-verify"), StringComparison.Ordinal);

        await orders.KubectlAsync("delete", "pxc", "orders");
        await BootstrapAsync("20260101-000000-1");
        await restored.UntilAsync("the mistake is told", it => $"{it["status"]}".Contains("has no backup", StringComparison.Ordinal));
        await BootstrapAsync((string)status["backup"]!);
        await restored.UntilReadyAsync();

        Assert.Equal(["before", "new"], await AppendAsync(restored, "new"));

        Task BootstrapAsync(string name) =>
            restored.ApplyAsync($"{Manifests.Small("restored", Versions)}\n  bootstrap: {{fromBackup: {{{Archive}, name: {name}}}}}");
    }

    [LocalFact(isLong: true)]
    public async Task After_the_namespace_is_deleted_the_same_manifest_brings_the_data_back_and_one_without_bootstrap_warns()
    {
        const string Bootstrap = "bootstrap: {fromBackup: {" + Archive + ", allowEmpty: true}}";
        var orders = new TestCluster(Testbed, "orders");
        var first = await CreateAsync(orders, Bootstrap);
        Assert.Equal(["first day"], await AppendAsync(orders, "first day"));
        await orders.UntilConditionAsync("BackupHealthy", "True", "ArchiveCurrent");

        await Local.RecreateNamespaceAsync(retainedClaim: "backups");
        var second = await CreateAsync(orders, Bootstrap);

        Assert.NotEqual(first, second);
        Assert.Equal(["first day", "restored"], await AppendAsync(orders, "restored"));
        await orders.EventuallyAsync("the CronJob names the new cluster", async () =>
            (await orders.KubectlAsync("get", "cronjobs", "-o", "json")).Contains(second, StringComparison.Ordinal));

        await Local.RecreateNamespaceAsync(retainedClaim: "backups");
        await CreateAsync(orders);

        output.WriteLine(await orders.UntilConditionAsync("BackupNotRestored", "True", "ArchiveHasOtherClusters"));
        await orders.UntilEventAsync("Warning", "ArchiveHasOtherClusters", "spec.bootstrap");
    }

    /// <returns>The cluster's id.</returns>
    private async Task<string> CreateAsync(TestCluster cluster, string field = "")
    {
        await cluster.GiveSecretAsync("backup-key", ("keys", new string('7', 64)));
        await cluster.ApplyAsync("""
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups}
            spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
            """);
        var manifest = Manifests.Small(cluster.Name, Versions)
            .Replace("learners: {", "learners: {serviceAccount: {annotations: {example.com/role: writer}}, ", StringComparison.Ordinal);
        await cluster.ApplyAsync($"{manifest}\n  backup: {{{Archive}, intervalSeconds: 1}}\n  {field}");
        return (string)(await cluster.UntilReadyAsync())["status"]!["clusterId"]!;
    }

    private static async Task<IEnumerable<string>> AppendAsync(TestCluster cluster, string value)
    {
        var address = (await cluster.PodsAsync()).First(pod => pod.Role == "client").Address;
        using var client = new StoreClient(address, 6001, StoreClient.LongTimeout);
        await client.AppendAsync(value);
        return (await client.ReadValuesAsync()).Select(stored => stored.Value);
    }
}
