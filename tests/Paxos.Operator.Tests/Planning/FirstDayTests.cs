using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Planning;

/// <summary>What platform teams set on the first day can be set on any day, and restarts nothing.</summary>
public sealed class FirstDayTests
{
    private readonly SimulatedCluster world = SimulatedClusters.Settled(NodeLayout.Combined);

    [Fact]
    public void The_port_changes_in_the_Service_and_the_status()
    {
        Edit(spec => spec with { Clients = new() { Service = new() { Port = 2379 } } });

        var port = Assert.Single(world.Find<V1Service>("paxos-client").Spec.Ports);
        Assert.Equal((2379, "client"), (port.Port, port.TargetPort.Value));
        Assert.Equal("paxos-client.prod.svc:2379", world.Cluster.Status.Endpoints!.Client);
    }

    [Theory]
    [InlineData("[]", "paxos paxos-operator")]
    [InlineData("[{podSelector: {matchLabels: {app: shop}}}, {ipBlock: {cidr: 10.0.0.0/8}}]", "paxos paxos-operator shop 10.0.0.0/8")]
    public void Only_the_listed_clients_the_nodes_and_the_operator_may_connect(string list, string admitted)
    {
        var policy = Samples.Valid(Samples.With($"networkPolicy:\n  clientsFrom: {list}")).Spec.NetworkPolicy;
        Assert.Null(Peers());

        Edit(spec => spec with { NetworkPolicy = policy });

        Assert.Equal(admitted.Split(' '), Peers().Select(peer => peer.IpBlock?.Cidr ?? peer.PodSelector.MatchLabels.Values.Single()));

        IList<V1NetworkPolicyPeer> Peers() => Assert.Single(world.Find<V1NetworkPolicy>("paxos-client").Spec.Ingress).FromProperty;
    }

    [Fact]
    public void Labels_and_annotations_come_to_existing_claims_and_go_again()
    {
        var before = world.Cluster.Spec;
        var team = new Dictionary<string, string> { ["team"] = "shop" };
        var storage = before.Acceptors.Storage with { Labels = team, Annotations = team };

        Edit(spec => spec with { Acceptors = spec.Acceptors with { Storage = storage } });
        Expect("shop");
        Edit(_ => before);
        Expect(null);

        void Expect(string? value) => Assert.All(
            world.Objects.OfType<V1PersistentVolumeClaim>(),
            claim => Assert.Equal((value, value), (claim.GetLabel("team"), claim.GetAnnotation("team"))));
    }

    private void Edit(Func<ClusterSpec, ClusterSpec> change)
    {
        world.Edit(change);
        world.RunTo(1, 2, 3);
        Assert.Empty(world.Done.OfType<DeletePod>());
    }
}
