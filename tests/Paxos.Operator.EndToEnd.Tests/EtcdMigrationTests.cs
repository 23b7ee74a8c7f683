using Paxos.Deployment.Certificates;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes;
using Paxos.Processes.Load;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

public sealed class EtcdMigrationTests(ITestOutputHelper output) : RealHostsTests
{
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
    public async Task The_steps_of_the_manual_replace_an_etcd_with_TLS_and_users_under_its_application()
    {
        var etcd = new TestCluster(Testbed, "etcd");
        var cluster = new TestCluster(Testbed, "orders");
        await StartEtcdAsync(etcd);
        await using var workload = await Workload.StartAsUserAsync(etcd, "move", "root", sharing: Sharing.Replica, isEtcd: true);
        await cluster.ApplyAsync(Versions, "layout: Combined", SwitchoverManual.Block("statefulSet"));
        await cluster.UntilReadyAsync();
        await cluster.UntilConditionAsync("ReplicaHealthy", "True", "Streaming");

        var prelude = $$"""kubectl() { command kubectl -n {{cluster.Namespace}} "$@"; }""";
        output.WriteLine(await Command.RunAsync(Repository.Root, "bash", ["-c", $"{prelude}\n{SwitchoverManual.Block("kubectl")}"]));

        await workload.UntilWritingAsync();
        await cluster.UntilAsync("its users are reconciled", resource => (string?)resource["status"]!["phase"] == "Ready");
        Assert.Equal("secret", (await cluster.SecretAsync("orders-root"))["password"]);
        TestRun.AssertTookAtMost(TimeSpan.FromSeconds(10), workload.LongestGap, "the pause of writes");
        output.WriteLine(await workload.FinishAsync());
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
        await RealHosts.AddImageAsync("etcd:3", EtcdPrograms.Server, "etcd");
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
