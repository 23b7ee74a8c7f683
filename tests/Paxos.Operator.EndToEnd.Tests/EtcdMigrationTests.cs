using Paxos.Deployment.Certificates;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes;
using Paxos.Processes.Load;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

public sealed class EtcdMigrationTests(ITestOutputHelper output) : RealHostsTests
{
    // Longer than the usual pause, so that a holder relies on its lock in both stores.
    private const int LeaseSeconds = 30;

    private const string Manifest = """
        apiVersion: v1
        kind: Service
        metadata: {name: etcd}
        spec: {selector: {app: etcd}, ports: [{port: 2379}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: etcd-headless}
        spec: {selector: {app: etcd}, clusterIP: None, publishNotReadyAddresses: true}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: etcd}
        spec:
          replicas: 3
          serviceName: etcd-headless
          podManagementPolicy: Parallel
          selector: {matchLabels: {app: etcd}}
          template:
            metadata: {labels: {app: etcd}}
            spec:
              securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
              volumes: [{name: data, emptyDir: {}}, {name: tls, secret: {secretName: etcd-tls}}]
              containers:
              - name: etcd
                image: etcd:3
                env:
                - {name: ETCD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                - {name: PEERS, value: "etcd-headless:2380"}
                args:
                - --data-dir=/data/etcd
                - --cert-file=/tls/tls.crt
                - --key-file=/tls/tls.key
                - --listen-client-urls=https://0.0.0.0:2379
                - --listen-peer-urls=http://0.0.0.0:2380
                - --advertise-client-urls=https://$(ETCD_NAME).etcd-headless:2379
                - --initial-advertise-peer-urls=http://$(ETCD_NAME).$(PEERS)
                - --initial-cluster=etcd-0=http://etcd-0.$(PEERS),etcd-1=http://etcd-1.$(PEERS),etcd-2=http://etcd-2.$(PEERS)
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts: [{name: data, mountPath: /data}, {name: tls, mountPath: /tls}]
                readinessProbe: {httpGet: {path: /health, port: 2379, scheme: HTTPS}, periodSeconds: 2, timeoutSeconds: 5}
        """;

    [LocalFact(isLong: true)]
    public async Task The_steps_of_the_manual_replace_an_etcd_with_TLS_and_users_under_its_application_and_go_back()
    {
        var etcd = new TestCluster(Testbed, "etcd");
        var cluster = new TestCluster(Testbed, "orders");
        await StartEtcdAsync(etcd);

        await MoveInAsync(etcd, cluster);
        await GoBackAsync(etcd, cluster);
        await UndoAsync(etcd, cluster);
    }

    private async Task MoveInAsync(TestCluster etcd, TestCluster cluster)
    {
        await using var workload = await Workload.StartAsUserAsync(etcd, "move", "root", sharing: Sharing.Replica, isEtcd: true);
        await cluster.ApplyAsync(Versions, "layout: Combined", SwitchoverManual.Block("statefulSet"));
        await cluster.UntilReadyAsync();
        await cluster.UntilConditionAsync("ReplicaHealthy", "True", "Streaming");

        await RunBlockAsync("kubectl patch pxc");

        await workload.UntilWritingAsync();
        await cluster.UntilAsync("its users are reconciled", resource => (string?)resource["status"]!["phase"] == "Ready");
        Assert.Equal("secret", (await cluster.SecretAsync("orders-root"))["password"]);
        TestRun.AssertTookAtMost(TimeSpan.FromSeconds(10), workload.LongestGap, "the pause of writes");
        output.WriteLine(await workload.FinishAsync());
        await cluster.PatchAsync("""{"replicaOf": null}""");
        await etcd.KubectlAsync("delete", "statefulset", "etcd");
        await cluster.UntilReadyAsync();
    }

    // etcd gets no history, so a watch may miss events, and the judge of histories cannot be used.
    private async Task GoBackAsync(TestCluster etcd, TestCluster cluster)
    {
        await Hosts.AddEtcdctlImageAsync();
        await using var workload = await Workload.StartAsUserAsync(etcd, "back", "root", sharing: Sharing.Replica, isEtcd: true);
        await using var contenders = workload.StartContenders(LeaseSeconds);
        await RunBlockAsync("back-to-etcd/etcd.yaml");
        await contenders.UntilLockPassesAsync();

        await RunBlockAsync("statefulset etcd --replicas 3");

        await workload.UntilWritingAsync();
        await contenders.UntilLockPassesAsync();
        await RunBlockAsync("initContainers");
        await contenders.UntilLockPassesAsync();
        await contenders.FinishAsync();
        output.WriteLine($"{contenders.Turns.Count} turns at the lock; writes stopped for {workload.LongestGap.TotalSeconds:0.0} s.");
        Assert.Empty(contenders.Overlaps);
        Assert.Empty(workload.Regressions);
        Assert.Contains("retired for etcd", await cluster.UntilConditionAsync("Ready", "False", "NoPrimary"), StringComparison.Ordinal);
    }

    private async Task UndoAsync(TestCluster etcd, TestCluster cluster)
    {
        var secret = await etcd.SecretAsync("etcd-user-root");
        (secret["host"], secret["port"]) = ($"etcd.{etcd.Namespace}.svc", "2379");

        await RunBlockAsync("delete statefulset etcd");
        await cluster.EventuallyAsync("the Service leads to the retired store", async () =>
            (await TryCallAsync(secret, "del", "absent")).Text.Contains("was retired", StringComparison.Ordinal));
        await CallAsync(secret, "replica", "retire", "--undo", "--yes");

        await UntilWritableAsync(cluster, secret);
        await cluster.UntilReadyAsync();
    }

    private async Task RunBlockAsync(string words)
    {
        var prelude = $$"""kubectl() { command kubectl -n {{Testbed.Namespace}} "$@"; }""";
        output.WriteLine(await Command.RunAsync(Repository.Root, "bash", ["-c", $"{prelude}\n{SwitchoverManual.Block(words)}"]));
    }

    private static async Task StartEtcdAsync(TestCluster etcd)
    {
        var host = $"etcd.{etcd.Namespace}.svc";
        var validity = Validity.From(DateTimeOffset.UtcNow, TimeSpan.FromDays(90));
        var authority = CertificateAuthority.Create("etcd CA", validity);
        var members = Enumerable.Range(0, 3).Select(number => $"etcd-{number}.etcd-headless");
        var server = authority.Issue(CertificateProfile.Server("etcd", [host, .. members]), validity);
        (string, string)[] login = [("ca.crt", authority.Pair.Certificate), ("username", "root"), ("password", "secret")];
        await etcd.GiveSecretAsync("etcd-tls", login[0], ("tls.crt", server.Certificate), ("tls.key", server.Key));
        await etcd.GiveSecretAsync("etcd-root", login);
        await etcd.GiveSecretAsync("etcd-user-root", [("endpoints", $"https://{host}:2379"), .. login]);

        // Debian's etcd has the commands of etcdutl in etcdctl.
        await RealHosts.AddImageAsync("etcd:3", EtcdPrograms.Server, "etcd", $"etcdutl={EtcdPrograms.Client}");
        await etcd.ApplyAsync(Manifest);
        await etcd.KubectlAsync("rollout", "status", "statefulset/etcd");
        var trust = Path.Combine(RealHosts.Folder, $"{etcd.Namespace}.crt");
        await File.WriteAllTextAsync(trust, authority.Pair.Certificate);

        // The timeouts allow for a Service that has no endpoints yet.
        var options = $"--endpoints=https://{host}:2379 --cacert={trust} --dial-timeout=1m --command-timeout=1m";
        foreach (var command in new[] { "user add root:secret", "auth enable" })
        {
            await Command.RunAsync(Repository.Root, EtcdPrograms.Client, $"{options} {command}".Split(' '));
        }
    }
}
