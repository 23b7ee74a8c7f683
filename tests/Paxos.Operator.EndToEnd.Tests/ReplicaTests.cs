using Paxos.Node.Protos;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes;

namespace Paxos.Operator.EndToEnd.Tests;

public sealed class ReplicaTests : RealHostsTests
{
    private const string Healthy = "ReplicaHealthy";
    private const string ReadOnly = "read-only replica";

    [LocalFact(isLong: true)]
    public async Task A_replica_follows_a_source_with_TLS_and_users_and_both_change_places()
    {
        var east = new TestCluster(Testbed, "east");
        var west = new TestCluster(Testbed, "west");
        await east.GiveSecretAsync("billing", ("password", "shared"));
        await east.ApplyAsync(Resource("east", "layout: Combined"));
        await east.UntilReadyAsync();
        var eastTls = await east.LoadAsync("east-trust");
        var sourcePassword = (await east.SecretAsync("east-root"))["password"];
        Assert.Equal("OK", await east.PutAsync(eastTls, "before", "billing", "shared"));

        await west.ApplyAsync(Resource(
            "west",
            "proposers: {replicas: 1}",
            "learners: {replicas: 1}",
            "clients: {replicas: 1}",
            "quotas: [{prefix: a/, size: 1Mi}]",
            $"replicaOf: {{endpoints: ['{UrlOf(east)}'], caSecret: east-trust, passwordSecret: {{name: late}}}}"));
        await west.UntilConditionAsync("Ready", "False", "NoPrimary");
        Assert.Contains("Secret/late", await west.UntilConditionAsync(Healthy, "False", "SecretUnusable"), StringComparison.Ordinal);
        await west.GiveSecretAsync("late", ("password", sourcePassword));
        await west.UntilConditionAsync(Healthy, "True", "Streaming");
        await west.UntilReadyAsync();
        await west.UntilAsync("the write is compared", resource =>
            resource["status"]!["replica"] is { } status && status["lastComparison"] is not null && (long?)status["revision"] == 2);
        var advice = await west.UntilConditionAsync("Advice", "True", "UsersDiffer");
        Assert.Contains("set the password of root", advice, StringComparison.Ordinal);
        var westTls = await west.LoadAsync("west-user-admin");
        Assert.Contains(ReadOnly, await west.PutAsync(westTls, "early", "root", sourcePassword), StringComparison.Ordinal);

        await east.PatchAsync($$"""
            {"replicaOf": {"endpoints": ["{{UrlOf(west)}}"], "caSecret": "west-user-admin", "certificateSecret": "west-user-admin"} }
            """);
        await east.UntilReadyAsync();
        await east.UntilAsync("it is the primary", resource => (string?)resource["status"]!["replica"]?["state"] == "Primary");
        using var client = new StoreClient((await west.ClientsAsync())[0], 6001, StoreClient.LongTimeout, westTls);
        var replica = new Replica.ReplicaClient(client.Channel);
        await west.EventuallyAsync("nothing blocks a fence", async () => (await replica.GetStatusAsync(new())).FenceBlocker.Length == 0);
        await replica.FenceAsync(new());
        await west.UntilConditionAsync(Healthy, "True", "Fenced");
        await replica.PromoteAsync(new());

        await west.UntilEventAsync("Normal", "QuotasChanged", "a/");
        await west.UntilAsync("it is promoted", resource => (string?)resource["status"]!["phase"] == "Ready");
        Assert.Equal("OK", await west.PutAsync(westTls, "after", "billing", "shared"));
        Assert.Equal("OK", await west.PutAsync(westTls, "after", "root", (await west.SecretAsync("west-root"))["password"]));
        await east.UntilAsync("the old source follows", resource =>
            (string?)resource["status"]!["phase"] == "Replica" && (long?)resource["status"]!["replica"]!["revision"] == 4);
        Assert.Contains(ReadOnly, await east.PutAsync(eastTls, "late", "billing", "shared"), StringComparison.Ordinal);
    }

    private static string UrlOf(TestCluster cluster) => $"https://{cluster.Name}-client.{cluster.Namespace}.svc:6001";

    private string Resource(string name, params string[] fields) => $$"""
        apiVersion: paxos.dev/v1alpha1
        kind: PaxosCluster
        metadata: {name: {{name}} }
        spec:
          version: "{{Versions.First}}"
          image: {repository: "{{Versions.Repository}}"}
          acceptors: {replicas: 1, storage: {size: 1Gi} }
          tls: {source: Operator}
          auth:
            enabled: true
            roles: [{name: billing, permissions: [{access: ReadWrite, prefix: ""}]}]
            users:
            - {name: billing, roles: [billing], passwordSecret: {name: billing} }
            - {name: admin, roles: [root], certificate: true}
          {{string.Join("\n  ", fields)}}
        """;
}
