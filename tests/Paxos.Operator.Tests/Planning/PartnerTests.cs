using Paxos.Api.Status;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Switching;

namespace Paxos.Operator.Tests.Planning;

/// <summary>A primary whose partner is away, or is deleted.</summary>
public sealed class PartnerTests
{
    private const string Id = "00000000000000aa";

    private SimulatedCluster simulation = SimulatedClusters.Settled(NodeLayout.Separate);

    [Theory]
    [InlineData("Primary", "Streaming", "Primary", true)]
    [InlineData("PartnerAway", "SourceUnreachable", "PartnerAway", true)]
    [InlineData("Primary", "Streaming", "AwaitingPartner", true)]
    [InlineData("Fenced", "Primary", "Primary", true)]
    [InlineData("Primary", "Primary", "PartnerAway", true)]
    [InlineData("PartnerAway", "Primary", "PartnerAway", false)]
    [InlineData("AwaitingPartner", "PartnerAway", "AwaitingPartner", false)]
    [InlineData("AwaitingPartner", "AwaitingPartner", "AwaitingPartner", false)]
    [InlineData("PartnerAway", null, "PartnerAway", false)]
    [InlineData("Streaming", "Primary", "SourceUnreachable", false)]
    public void A_deleted_partner_is_forgotten_unless_it_may_have_replaced_this_cluster(
        string before, string? partner, string after, bool forgets)
    {
        See(before, partner);

        Assert.Equal(forgets, Lose(after, isGone: true));
    }

    [Fact]
    public void A_silent_partner_that_the_operator_never_saw_is_not_forgotten()
    {
        Assert.False(Lose("PartnerAway", isGone: true));
        Assert.Null(simulation.Cluster.Status.Partner);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(6, false)]
    public void Only_an_end_that_the_operator_has_watched_counts(int minutes, bool forgets)
    {
        See("Primary", "Streaming");
        Assert.False(Lose("PartnerAway", isGone: false));

        simulation.Now += TimeSpan.FromMinutes(minutes);

        Assert.Equal(forgets, Lose("PartnerAway", isGone: true));
    }

    [Fact]
    public void A_promotion_is_remembered_when_a_restarted_node_has_not_missed_the_partner_yet()
    {
        See("PartnerAway", "Primary");
        See("Primary", "Primary");

        Assert.False(Lose("Primary", isGone: true));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_primary_that_was_down_forgets_later_unless_the_partner_is_back(bool isBack)
    {
        See("Primary", "Streaming");
        var clients = simulation.PodsWith(NodeNames.Client);
        clients.ForEach(pod => simulation.Set(pod.Node, PodState.Silent));
        Assert.False(Lose("Primary", isGone: true));

        simulation.Now += TimeSpan.FromDays(1);
        if (isBack)
        {
            See("Primary", "PartnerAway");
        }

        clients.ForEach(pod => simulation.Set(pod.Node, PodState.Ready));
        Assert.Equal(!isBack, Lose("AwaitingPartner", isGone: true));
    }

    [Fact]
    public void A_primary_whose_partner_is_away_warns_and_is_ready_and_updated()
    {
        simulation.Replicas["client1"] = Report("PartnerAway");
        simulation.Edit(spec => spec with { ReplicaOf = new() { Endpoints = ["https://standby:6001"] } });

        simulation.Run();
        simulation.Now += TimeSpan.FromHours(1);

        simulation.Expect("ReplicaHealthy", "False", "PartnerAway");
        simulation.Expect("Ready", "True", "AllNodesReady");
        simulation.Expect("Degraded", "False", "AllNodesWell");
        Assert.Equal("Ready", simulation.Status().Phase);
    }

    [Fact]
    public void A_primary_that_awaits_its_partner_is_no_replica()
    {
        simulation.Replicas["client1"] = Report("AwaitingPartner");

        simulation.Expect("Ready", "False", "NoPrimary");
        Assert.True(simulation.Status().Replica is { ReadOnly: false, LagMilliseconds: null });
    }

    [Fact]
    public void The_only_node_is_not_replaced_while_its_partner_is_away()
    {
        simulation = SimulatedClusters.Settled(NodeLayout.Combined, spec => spec with { Acceptors = spec.Acceptors with { Replicas = 1 } });
        simulation.Replicas["acceptor1"] = Report("PartnerAway");
        simulation.Edit(spec => spec with { ReplicaOf = new() { Endpoints = ["https://standby:6001"] } });

        simulation.Run(passes: 5);
        Assert.Equal(Reasons.PartnerAway, Assert.Single(simulation.Plan().Waits).Reason);

        simulation.Replicas["acceptor1"] = Report("Primary");
        Assert.Single(simulation.Plan().Actions.OfType<DeletePod>());
    }

    private static ReplicaStatus Report(string state) => ReplicaTests.Streaming with
    {
        State = state,
        ReadOnly = !NodeReplica.IsPrimary(state),
        Healthy = state is "Primary" or "Streaming" or "Fenced",
        PartnerClusterId = Id,
    };

    private void See(string own, string? state)
    {
        var partner = SimulatedClusters.Settled(NodeLayout.Separate);
        if (state is not null)
        {
            partner.Replicas["client1"] = Report(state);
        }

        partner.PlanAndReport();
        simulation.Replicas["client1"] = Report(own);
        simulation.Partner = new(Id, partner.Cluster, IsGone: false);
        Assert.Empty(simulation.PlanAndReport().Actions.OfType<ForgetPartner>());
    }

    // Returns whether the partner is forgotten.
    private bool Lose(string own, bool isGone)
    {
        simulation.Replicas["client1"] = Report(own);
        simulation.Partner = new(Id, Resource: null, isGone);
        return simulation.PlanAndReport().Actions.Any(action => action is ForgetPartner { Partner.ClusterId: Id });
    }
}
