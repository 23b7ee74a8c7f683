using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Restarts that a user requests.</summary>
public sealed class RestartTests
{
    private const string Rollout = "kubectl.kubernetes.io/restartedAt";

    private static readonly string[] All =
    [
        "learner1", "learner2", "acceptor1", "acceptor2", "acceptor3", "proposer2", "proposer3", "proposer1", "client1", "client2",
    ];

    [Fact]
    public void A_whole_cluster_restarts_once_in_the_safe_order()
    {
        var simulation = SimulatedClusters.Settled();
        Annotate(simulation, RestartRequests.Annotation, RestartRequests.Format(simulation.Now));

        Assert.Equal("RestartAsked", Assert.IsType<DeletePod>(Assert.Single(simulation.Plan().Actions)).Reason);
        Assert.Equal(["RestartAsked"], simulation.Status().Rollout!.Reasons);
        Assert.Equal(All, Restarted(simulation));
        Assert.Empty(Restarted(simulation));
    }

    [Fact]
    public void Only_the_role_that_is_named_restarts()
    {
        var simulation = SimulatedClusters.Settled();
        Annotate(simulation, RestartRequests.AnnotationOf("acceptor"), RestartRequests.Format(simulation.Now));

        Assert.Equal(["acceptor1", "acceptor2", "acceptor3"], Restarted(simulation));
    }

    [Theory]
    [InlineData("2099-01-01T00:00:00Z")]
    [InlineData("2020-01-01T00:00:00Z")]
    [InlineData("tomorrow")]
    [InlineData("")]
    [Trait("Area", "slow")]
    public void What_is_no_time_or_not_now_restarts_nothing(string time)
    {
        var simulation = SimulatedClusters.Settled();
        Annotate(simulation, RestartRequests.Annotation, time);

        Assert.True(simulation.Plan().IsSettled);
    }

    [Theory]
    [InlineData("StatefulSet/paxos-client", new[] { "client1", "client2" })]
    [InlineData("StatefulSet/paxos-acceptor2", new[] { "acceptor2" })]
    [InlineData("StatefulSet/paxos-proposer", new[] { "proposer2", "proposer3", "proposer1" })]
    [Trait("Area", "slow")]
    public void What_kubectl_rollout_restart_leaves_on_a_template_is_done_and_stays_there(string workload, string[] nodes)
    {
        var simulation = SimulatedClusters.Settled();
        Roll(simulation, workload, simulation.Now);

        Assert.Equal(nodes, Restarted(simulation));
        Assert.Empty(Restarted(simulation));
        Assert.All(nodes, node => Assert.True(simulation.PodOf(node).ToPod().Metadata.Annotations.ContainsKey(Rollout)));
    }

    [Fact]
    public void What_an_older_operator_passed_over_long_ago_restarts_nothing()
    {
        var simulation = SimulatedClusters.Settled();
        Roll(simulation, "StatefulSet/paxos-client", simulation.Now - TimeSpan.FromDays(2));

        Assert.True(simulation.Plan().IsSettled);
    }

    private static void Annotate(SimulatedCluster simulation, string name, string value) => simulation.Cluster = simulation.Cluster with
    {
        Metadata = simulation.Cluster.Metadata with { Annotations = ImmutableSortedDictionary<string, string>.Empty.Add(name, value) },
    };

    private static void Roll(SimulatedCluster simulation, string workload, DateTimeOffset at) => simulation.Change(
        workload,
        value => value["spec"]!["template"]!["metadata"]!["annotations"]![Rollout] = JsonValue.Create(RestartRequests.Format(at)));

    private static List<string> Restarted(SimulatedCluster simulation)
    {
        var nodes = new List<string>();
        for (var pass = 0; pass < 100 && !simulation.Plan().IsSettled; pass++)
        {
            var plan = simulation.Plan();
            Assert.True(plan.Actions.Count <= 1);
            nodes.AddRange(plan.Actions.OfType<DeletePod>().Select(action => action.Node));
            simulation.Execute(plan);
            simulation.MakePods();
            simulation.StartPods();
            simulation.Now += TimeSpan.FromSeconds(11);
        }

        Assert.True(simulation.Plan().IsSettled);
        return nodes;
    }
}
