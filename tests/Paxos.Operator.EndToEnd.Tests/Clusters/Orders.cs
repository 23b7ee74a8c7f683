using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>A cluster as a platform team runs it: with TLS, a user, an encrypted archive, etcd's port and a list of clients.</summary>
internal static class Orders
{
    public const string User = "shop";

    public static async Task<TestCluster> StartAsync(Testbed testbed, string layout, string field = "")
    {
        var cluster = new TestCluster(testbed, "orders");
        await cluster.GiveSecretAsync("backup-key", ("keys", new string('7', 64)));
        await cluster.ApplyAsync($$"""
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups}
            spec: {accessModes: [ReadWriteMany], storageClassName: shared, resources: {requests: {storage: 1Gi} } }
            ---
            apiVersion: paxos.dev/v1alpha1
            kind: PaxosCluster
            metadata: {name: orders}
            spec:
              version: "{{testbed.Versions.First}}"
              image: {repository: {{testbed.Versions.Repository}} }
              layout: {{layout}}
              acceptors: {storage: {size: 2Gi, labels: {team: shop} } }
              clients: {service: {port: 2379} }
              networkPolicy: {clientsFrom: [{podSelector: {matchLabels: {team: shop} } }] }
              tls: {source: Operator}
              auth: {enabled: true, users: [{name: {{User}}, roles: [root] }] }
              backup: {destination: {volume: {claimName: backups} }, encryptionSecret: backup-key, intervalSeconds: 2}
              {{field}}
            """);
        await cluster.UntilReadyAsync();
        return cluster;
    }
}
