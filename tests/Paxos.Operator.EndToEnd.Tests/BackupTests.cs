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
        await orders.GiveSecretAsync("backup-key", ("keys", new string('7', 64)));
        await orders.ApplyAsync("""
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups}
            spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
            """);
        await orders.ApplyAsync($"{Manifests.Small("orders", Versions)}\n  backup: {{{Archive}, intervalSeconds: 1}}");
        await orders.UntilReadyAsync();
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

    private static async Task<IEnumerable<string>> AppendAsync(TestCluster cluster, string value)
    {
        var address = (await cluster.PodsAsync()).First(pod => pod.Role == "client").Address;
        using var client = new StoreClient(address, 6001, StoreClient.LongTimeout);
        await client.AppendAsync(value);
        return (await client.ReadValuesAsync()).Select(stored => stored.Value);
    }
}
