using Paxos.Api.Status;
using Paxos.Deployment.Access;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Clusters that replicate another: their pods, their status, and what waits for their promotion.</summary>
public sealed class ReplicaTests
{
    private const string Healthy = "ReplicaHealthy";
    private const string Url = "https://etcd1:2379";

    internal static readonly ReplicaStatus Streaming = SampleReports.Streaming(Url);

    private static readonly ReplicaStatus Promoted = Streaming with { ReadOnly = false, State = "Primary" };
    private static readonly ReplicaSpec Source = new() { Endpoints = [Url] };

    [Theory]
    [InlineData("etcd1:2379", "pattern")]
    [InlineData("https://etcd1", "pattern")]
    [InlineData("https://etcd1:65536", "pattern")]
    [InlineData("https://a..b:2379", "pattern")]
    [InlineData("https://a:1,https://b:1", "pattern")]
    [InlineData("https://etcd1:2379/v3", "pattern")]
    [InlineData("https://[1::2::3]:2379", "replica-endpoints")]
    [InlineData("https://localhost:6001", "replica-self")]
    [InlineData("https://Orders-client.prod.svc.cluster.local.:6001/", "replica-self")]
    [InlineData("https://orders-client-1.orders-peers.prod.svc:6001", "replica-self")]
    [InlineData("http://etcd1:2379", "replica-plaintext")]
    [InlineData("https://orders-client.prod.svc.clusterset.local:6001", null)]
    [InlineData("https://orders-client.standby.svc:6001", null)]
    public void An_endpoint_must_be_the_URL_of_another_cluster(string url, string? rule)
    {
        var text = Samples.With($"replicaOf: {{endpoints: ['{url}'], caSecret: etcd}}")
            .Replace("name: orders", "name: orders\n  namespace: prod", StringComparison.Ordinal);

        var findings = ClusterReader.Read(text).Findings;

        Assert.Equal(rule, findings.SingleOrDefault()?.Rule);
        Assert.All(findings, finding => Assert.Contains(url[..10], finding.Text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(NodeLayout.Separate)]
    [InlineData(NodeLayout.Combined)]
    public void Only_client_nodes_get_the_source_and_they_start_without_its_Secrets(NodeLayout layout)
    {
        var simulation = SimulatedClusters.Settled(layout);
        simulation.Edit(spec => spec with { ReplicaOf = Source with { CaSecret = "etcd" } });
        simulation.Run();

        var clients = simulation.PodsWith(NodeNames.Client);
        Assert.Equal(clients, simulation.Pods.Values.Where(pod => pod.Setting("replica-of") == Url));
        var secret = clients[0].Spec.Volumes.Single(volume => volume.Projected is not null).Projected.Sources.Single().Secret;
        Assert.Equal(("etcd", true, "ca.crt"), (secret.Name, secret.Optional, secret.Items.Single().Key));
    }

    [Fact]
    public void A_missing_Secret_fails_a_replica_and_is_advice_for_a_primary()
    {
        var simulation = Replica(Source with { CertificateSecret = "etcd" });
        simulation.Expect(Healthy, "False", "SecretUnusable: spec.replicaOf needs the key tls.crt of Secret/etcd. That Secret does not");

        simulation.Secrets.Give("etcd", ("tls.crt", "certificate"));
        simulation.Expect(Healthy, "False", "tls.key of Secret/etcd. That key is missing");

        simulation.Replicas["client1"] = Promoted;
        simulation.Expect("Advice", "True", "tls.key of Secret/etcd");
        Assert.DoesNotContain(simulation.Status().Conditions, condition => condition.Type == Healthy);
    }

    [Fact]
    public void Figures_are_written_once_a_minute_and_a_new_state_at_once()
    {
        var simulation = Replica(Source);
        var before = StatusJson.Write(simulation.Status());
        simulation.Cluster = simulation.Cluster with { Status = StatusJson.Read(before) };

        simulation.Replicas["client1"] = Streaming with { Revision = 500, Sentence = "It is at 500." };
        simulation.Now += TimeSpan.FromSeconds(59);
        Assert.Equal(before.ToJsonString(), StatusJson.Write(simulation.Status()).ToJsonString());

        simulation.Now += TimeSpan.FromSeconds(1);
        simulation.PlanAndReport();
        Assert.Equal(("Replica", 500), (simulation.Cluster.Status.Phase, simulation.Cluster.Status.Replica!.Revision));

        simulation.Replicas["client1"] = Streaming with { State = "Copying", Sentence = "it copies" };
        simulation.Expect(Healthy, "Unknown", "Copying: It copies.");
    }

    [Fact]
    public void The_feeder_counts_and_a_lasting_failure_degrades_a_cluster_that_stays_ready()
    {
        var simulation = Replica(Source);
        simulation.Replicas["client1"] = Streaming with { Feeder = "client2" };
        simulation.Replicas["client2"] = Streaming with { Feeder = "client2", State = "Diverged", Healthy = false, Sentence = "Reinit." };
        simulation.PlanAndReport();
        simulation.Expect(Healthy, "False", "Diverged: Reinit.");
        simulation.Expect("Degraded", "False", "AllNodesWell");

        simulation.Now += TimeSpan.FromMinutes(2);

        simulation.Expect("Degraded", "True", "ReplicationFailing: Reinit.");
        simulation.Expect("Ready", "True", "AllNodesReady");
    }

    [Fact]
    public void A_fenced_cluster_stays_a_replica_while_its_client_nodes_are_silent()
    {
        var simulation = Replica(source: null);
        simulation.PlanAndReport();
        simulation.PodsWith(NodeNames.Client).ForEach(pod => simulation.Set(pod.Node, PodState.Silent));

        Assert.Equal(90, simulation.Status().Replica!.Revision);
        simulation.Expect(Healthy, "Unknown", "ReplicaNotReported");
    }

    [Theory]
    [InlineData(true, null, false)]
    [InlineData(true, "NoFeeder", false)]
    [InlineData(true, "Streaming", true)]
    [InlineData(false, "AwaitingPromotion", true)]
    [Trait("Area", "slow")]
    public void Users_and_quotas_wait_for_the_promotion(bool namesSource, string? state, bool isReadOnly)
    {
        var simulation = SecureClusters.Empty(SecureClusters.ByOperator);
        var quotas = Samples.Valid(Samples.Read("combined.yaml") + "  quotas: [{prefix: a/, size: 1Mi}]\n").Spec.Quotas;
        simulation.Edit(spec => spec with
        {
            Version = "0.8.0",
            ReplicaOf = namesSource ? Source : null,
            Auth = new() { Enabled = true },
            Quotas = quotas,
        });
        simulation.Access = new(
            IsEnabled: true,
            new Dictionary<string, IReadOnlyList<KeyGrant>> { ["root"] = [] },
            new Dictionary<string, UserState> { ["root"] = new(["root"], PasswordState.Differs) });
        if (state is not null)
        {
            simulation.Replicas["client1"] = Streaming with { State = state, ReadOnly = isReadOnly };
        }

        simulation.Run();
        simulation.Expect("Ready", "True", "AllNodesReady");
        if (state is not null)
        {
            // Before a node reports its state, it may not have its source's users.
            simulation.Expect("Advice", "True", "After a promotion the operator will set the password of root.");
        }

        simulation.Replicas["client1"] = Promoted;
        var plan = simulation.Plan();
        Assert.Equal([new SetPassword("root")], plan.Actions.OfType<ChangeAccess>().Single().Changes.Where(it => !it.IsBookkeeping));
        Assert.Equal(Reasons.QuotasPending, Assert.Single(plan.Waits).Reason);
    }

    private static SimulatedCluster Replica(ReplicaSpec? source)
    {
        var simulation = SimulatedClusters.Settled(NodeLayout.Separate, spec => spec with { ReplicaOf = source });
        simulation.Replicas["client1"] = Streaming;
        return simulation;
    }
}
