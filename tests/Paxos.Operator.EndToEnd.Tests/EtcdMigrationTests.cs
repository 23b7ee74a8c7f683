using Grpc.Core;
using Paxos.Node.Protos;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests;

public sealed class EtcdMigrationTests : TestbedTests
{
    private const string Healthy = "ReplicaHealthy";

    [LocalFact(isLong: true)]
    public async Task A_resource_without_users_replaces_an_etcd_that_has_some()
    {
        var cluster = new TestCluster(Testbed, "orders");
        var etcd = await StartEtcdAsync(cluster);
        foreach (var command in new[] { "put colour red", "put colour blue", "user add root:secret", "auth enable" })
        {
            await EtcdctlAsync(etcd, command);
        }

        var before = await ReadAsync(etcd);
        await cluster.GiveSecretAsync("etcd-root", ("password", "secret"));
        await cluster.ApplyAsync($$"""
            apiVersion: paxos.dev/v1alpha1
            kind: PaxosCluster
            metadata: {name: orders}
            spec:
              version: "{{Versions.First}}"
              image: {repository: "{{Versions.Repository}}"}
              layout: Combined
              acceptors: {replicas: 3, storage: {size: 1Gi} }
              replicaOf: {endpoints: ["http://etcd:2379"], passwordSecret: {name: etcd-root} }
            """);
        await cluster.UntilReadyAsync();
        await cluster.UntilConditionAsync(Healthy, "True", "Streaming");

        var address = (await cluster.ClientsAsync())[0];
        using var client = new StoreClient(address, 6001, StoreClient.LongTimeout, null);
        var auth = new Node.Protos.Etcd.Auth.AuthClient(client.Channel);
        var login = await auth.AuthenticateAsync(new() { Name = "root", Password = "secret" });
        Metadata root = [new("token", login.Token)];
        var replica = new Replica.ReplicaClient(client.Channel);
        await replica.FenceAsync(new(), root);
        await cluster.UntilConditionAsync(Healthy, "True", "Fenced");
        var refusal = await Assert.ThrowsAsync<RpcException>(async () => await replica.PromoteAsync(new(), root));
        Assert.Contains("http://etcd:2379", refusal.Status.Detail, StringComparison.Ordinal);
        await cluster.KubectlAsync("delete", "pod", "etcd");
        await replica.PromoteAsync(new(), root);

        await cluster.UntilAsync("it is promoted", resource => (string?)resource["status"]!["phase"] == "Ready");
        Assert.Equal(before, await ReadAsync($"{address}:6001"));
        Assert.Equal("OK", await cluster.PutAsync(tls: null, "after", "root", "secret"));
        Assert.Contains("user name is empty", await cluster.PutAsync(tls: null, "anonymous"), StringComparison.Ordinal);
    }

    // The dial timeout includes the login, which takes seconds beside other tests' clusters.
    private static async Task<string> EtcdctlAsync(string endpoint, string command)
    {
        var (code, output) = await Shell.TryAsync(
            EtcdPrograms.Client, [$"--endpoints={endpoint}", "--dial-timeout=1m", "--command-timeout=1m", .. command.Split(' ')]);
        Assert.True(code == 0, output);
        return output;
    }

    // The fields before the key name the cluster.
    private static async Task<string> ReadAsync(string endpoint)
    {
        var fields = await EtcdctlAsync(endpoint, "get colour --write-out=fields --user=root:secret");
        return fields[fields.IndexOf("\"Key\"", StringComparison.Ordinal)..];
    }

    private async Task<string> StartEtcdAsync(TestCluster cluster)
    {
        await Local.AddImageAsync("etcd", EtcdPrograms.Server, "etcd");
        await cluster.ApplyAsync("""
            apiVersion: v1
            kind: Pod
            metadata: {name: etcd}
            spec:
              automountServiceAccountToken: false
              terminationGracePeriodSeconds: 1
              securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
              volumes: [{name: data, emptyDir: {}}]
              containers:
              - name: etcd
                image: etcd
                args: [--data-dir=/tmp/etcd, "--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://etcd:2379"]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts: [{name: data, mountPath: /tmp}]
                readinessProbe: {httpGet: {path: /health, port: 2379}, periodSeconds: 1}
            """);
        await cluster.EventuallyAsync("etcd is ready", async () => await cluster.PodsAsync() is [{ IsReady: true }]);
        return $"{(await cluster.PodsAsync())[0].Address}:2379";
    }
}
