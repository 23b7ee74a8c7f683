using k8s.Models;
using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Switching;

namespace Paxos.Operator.Tests.Planning;

/// <summary>The Service and the Secrets of the cluster old, while it and its heir change their roles and are created again.</summary>
public sealed class PrimaryAddressTests
{
    private static readonly ReplicaStatus Primary = ReplicaTests.Streaming with { ReadOnly = false, State = "Primary" };

    private readonly SimulatedCluster heir = Create("paxos", source: "old");
    private SimulatedCluster old = Create("old", source: "paxos");

    public PrimaryAddressTests()
    {
        heir.Edit(spec => spec with { InheritFrom = ["old"] });
        heir.Secrets.AllowsGap = true;
        Settle(Primary, ReplicaTests.Streaming);
    }

    private string Target => old.Find<V1Service>("old-client").Spec.Selector[ClusterLabels.Cluster];

    [Fact]
    public void In_any_order_of_roles_the_Service_is_at_the_only_primary_and_otherwise_stays()
    {
        var random = new Random(3);
        ReplicaStatus[] roles =
        [
            Primary, ReplicaTests.Streaming, Unhealthy("SourceRefuses"), Unhealthy("AwaitingPartner"),
            Unhealthy("Superseded"), Unhealthy("SourceUnreachable"),
        ];
        for (var round = 0; round < 40; round++)
        {
            var (first, second, before) = (roles[random.Next(roles.Length)], roles[random.Next(roles.Length)], Target);

            Settle(first, second);

            Assert.Equal((first == Primary) == (second == Primary) ? before : first == Primary ? "old" : "paxos", Target);
            Assert.Equal(first == Primary && second == Primary, heir.Cluster.Status.Find("Degraded")!.Reason == "TwoPrimaries");
            Assert.True(second.Healthy || heir.Cluster.Status.Find("Ready")!.Status == "False", $"{second.State} is ready.");
        }
    }

    [Fact]
    public void Every_address_of_a_users_Secret_follows_the_primary_and_names_one_of_its_nodes()
    {
        var hosts = old.Secrets.All["old-user-app"].Text("node-endpoints")!.Split(',').Select(url => new Uri(url).Host).ToList();
        Assert.Equal(["old-client-1", "old-client-2", null], FindPods());

        Settle(ReplicaTests.Streaming, Primary);
        Assert.Equal(["paxos-client-1", "paxos-client-2", null], FindPods());
        Assert.Empty(hosts.Except(heir.Secrets.All["paxos-client-tls"].Pair("server")!.Facts.Profile.Hosts));

        heir.Edit(spec => spec with { Clients = spec.Clients with { Replicas = 1 } });
        Settle(ReplicaTests.Streaming, Primary);
        Assert.Equal(["paxos-client-1", "paxos-client-1", null], FindPods());

        Settle(Primary, ReplicaTests.Streaming);
        Assert.Equal(["old-client-1", "old-client-2", null], FindPods());

        IEnumerable<string?> FindPods() => hosts.Select(host => old.Find<V1Service>(host.Split('.')[0]).Spec.Selector
            .SingleOrDefault(label => label.Key.EndsWith("/pod-name", StringComparison.Ordinal)).Value);
    }

    [Fact]
    public void A_primary_keeps_its_Service_during_the_wait_of_its_start()
    {
        Settle(Primary, Primary);
        old.Now = heir.Now;
        old.Replicas["client1"] = Unhealthy("AwaitingPartner");
        old.PlanAndReport();
        heir.Neighbours = [old.Cluster];

        heir.Now += TimeSpan.FromSeconds(20);
        Assert.Empty(heir.Plan().Actions.OfType<PointService>());

        heir.Now += TimeSpan.FromMinutes(1);
        Assert.NotEmpty(heir.Plan().Actions.OfType<PointService>());
    }

    [Theory]
    [InlineData("Primary", null, "False", "paxos")]
    [InlineData("PartnerAway", "of-old", "False", "paxos")]
    [InlineData("Primary", "of-a-third", "False", "old")]
    [InlineData("Primary", null, "Unknown", "old")]
    [InlineData(null, null, "False", "old")]
    public void Only_a_former_standby_takes_the_Service_of_a_primary_that_is_down(
        string? state, string? partner, string quorum, string target)
    {
        var status = old.Cluster.Status;
        var down = status.Conditions.Select(it => it.Type == "QuorumAvailable" ? it with { Status = quorum } : it);
        heir.Neighbours = [old.Cluster with { Status = status with { ClusterId = "of-old", Conditions = [.. down] } }];
        heir.Replicas["client1"] = Primary with { State = state ?? "", PartnerClusterId = partner };
        if (state is null)
        {
            heir.Replicas.Clear();
            heir.Edit(spec => spec with { ReplicaOf = null });
        }

        heir.Run();

        Assert.Equal(target, Target);
    }

    [Fact]
    public void A_predecessor_that_is_created_again_leads_to_the_primary_with_its_CA_and_passwords()
    {
        var login = old.Secrets.All["old-user-app"];
        Settle(ReplicaTests.Streaming, Primary);
        old = Create("old", source: "paxos");
        old.Replicas["client1"] = ReplicaTests.Streaming;
        old.Neighbours = [heir.Cluster];
        Share(heir, old);

        old.Run();

        Assert.Equal("paxos", Target);
        var now = old.Secrets.All["old-user-app"];
        Assert.Equal((login.Text("ca.crt"), login.Password()), (now.Text("ca.crt"), now.Password()));
    }

    [Theory]
    [InlineData(ReclaimPolicy.Retain, false)]
    [InlineData(ReclaimPolicy.Delete, true)]
    public void The_client_CA_and_the_passwords_live_as_long_as_the_claims(ReclaimPolicy policy, bool isOwned)
    {
        var storage = old.Cluster.Spec.Acceptors.Storage with { ReclaimPolicy = policy };
        old.Edit(spec => spec with { Acceptors = spec.Acceptors with { Storage = storage } });
        old.Run();
        Assert.Empty(old.Secrets.All["old-user-app"].Secret.Metadata.OwnerReferences ?? []);
        old.Edit(spec => spec with { Learners = spec.Learners with { Storage = new() { ReclaimPolicy = policy } } });

        old.Run();

        Assert.All(
            [old.Secrets.Names.ClientsAuthority, "old-user-app"],
            name => Assert.Equal(isOwned, old.Secrets.All[name].Secret.Metadata.OwnerReferences is [_, ..]));
    }

    private static ReplicaStatus Unhealthy(string state) => ReplicaTests.Streaming with { State = state, Healthy = false };

    private static SimulatedCluster Create(string name, string source)
    {
        var cluster = SecureClusters.Empty(SecureClusters.ByOperator);
        cluster.Cluster = cluster.Cluster with { Metadata = cluster.Cluster.Metadata with { Name = name, Uid = $"uid-of-{name}" } };
        cluster.Edit(spec => spec with
        {
            Version = "0.8.0",
            Clients = spec.Clients with { Replicas = 2 },
            Auth = new() { Users = [new() { Name = "app" }] },
            ReplicaOf = new() { Endpoints = [$"https://{source}-client:6001"] },
        });
        return cluster;
    }

    private static void Share(SimulatedCluster from, SimulatedCluster to)
    {
        var prefix = from.Cluster.Metadata.Name;
        foreach (var (name, secret) in from.Secrets.All.Where(it => it.Key.StartsWith(prefix, StringComparison.Ordinal)))
        {
            to.Secrets.All[name] = secret;
        }
    }

    // Both report first, so that a change of both roles is one step.
    private void Settle(ReplicaStatus ofOld, ReplicaStatus ofHeir)
    {
        old.Replicas["client1"] = ofOld;
        heir.Replicas["client1"] = ofHeir;
        old.Now = heir.Now = new[] { old.Now, heir.Now }.Max();
        old.PlanAndReport();
        heir.PlanAndReport();
        old.Now = heir.Now += TimeSpan.FromMinutes(1);
        old.Neighbours = [heir.Cluster];
        old.Run();
        Share(old, heir);
        heir.Neighbours = [old.Cluster];
        heir.PredecessorServices = [.. old.Objects.OfType<V1Service>()];
        heir.Run();
        heir.PlanAndReport();
        Share(heir, old);
    }
}
