using k8s.Models;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>A claim is deleted while its acceptor joins. Kubernetes keeps the disk for as long as the pod exists.</summary>
public sealed class JoiningClaimTests
{
    private const string Joiner = "acceptor11";

    [Theory]
    [InlineData(NodeLayout.Separate, 1, ChangePhase.Decided, true)]
    [InlineData(NodeLayout.Separate, 3, ChangePhase.Switched, true)]
    [InlineData(NodeLayout.Separate, 1, ChangePhase.Started, false)]
    [InlineData(NodeLayout.Combined, 1, ChangePhase.Switched, true)]
    [InlineData(NodeLayout.Combined, 3, ChangePhase.Decided, false)]
    [InlineData(NodeLayout.Combined, 3, ChangePhase.Complete, false)]
    [Trait("Area", "slow")]
    public void The_pod_of_an_admitted_disk_stays(NodeLayout layout, int acceptors, ChangePhase phase, bool hasLeader)
    {
        var simulation = StartMove(layout, acceptors);
        AdvanceTo(simulation, phase);
        var pod = simulation.PodOf(Joiner);

        DeleteClaim(simulation);
        simulation.Leader = hasLeader ? simulation.Leader : null;
        Assert.All(simulation.Plan().Waits, wait => Assert.DoesNotContain("delete pod", wait.Message, StringComparison.Ordinal));
        simulation.Run(20);

        Assert.Same(pod, simulation.PodOf(Joiner));
        Assert.Equal(pod.Disk, simulation.Acceptors.Members[Joiner]);
        Assert.Equal("VolumeLost", simulation.Condition("Degraded").Reason);
    }

    [Theory]
    [InlineData(NodeLayout.Separate)]
    [InlineData(NodeLayout.Combined)]
    public void An_admitted_disk_is_replaced_when_it_has_gone_with_its_pod(NodeLayout layout)
    {
        var simulation = StartMove(layout, acceptors: 3);
        AdvanceTo(simulation, ChangePhase.Decided);
        DeleteClaim(simulation);
        simulation.Run(10);

        simulation.LoseClaim(Joiner);

        simulation.RunTo(2, 3, 11);
        Assert.EndsWith("-g2", simulation.PodOf(Joiner).Claim, StringComparison.Ordinal);
        Assert.Equal([Joiner], simulation.Done.OfType<ChangeAcceptors>().Last().Replace);
    }

    [Theory]
    [InlineData(NodeLayout.Separate, 1)]
    [InlineData(NodeLayout.Combined, 1)]
    [InlineData(NodeLayout.Combined, 3)]
    public void An_acceptor_that_was_not_admitted_yet_joins_with_its_next_claim(NodeLayout layout, int acceptors)
    {
        var simulation = StartMove(layout, acceptors);

        DeleteClaim(simulation);

        simulation.RunTo([11, .. Enumerable.Range(2, acceptors - 1)]);
        Assert.EndsWith("-g2", simulation.PodOf(Joiner).Claim, StringComparison.Ordinal);
        Assert.Single(simulation.Acceptors.Changes);
    }

    // Returns when the successor of acceptor1 runs, before the leader is asked to admit it.
    private static SimulatedCluster StartMove(NodeLayout layout, int acceptors)
    {
        var simulation = SimulatedClusters.Settled(layout, spec => spec with { Acceptors = spec.Acceptors with { Replicas = acceptors } });
        simulation.AskToMove(simulation.PodOf("acceptor1").Claim!);
        for (var pass = 0; !simulation.Plan().Actions.OfType<ChangeAcceptors>().Any(); pass++)
        {
            Assert.True(pass < 10, "The operator plans no membership change.");
            simulation.Run(1);
        }

        return simulation;
    }

    // The operator makes no further pass, so the claims' annotations still name the former members.
    private static void AdvanceTo(SimulatedCluster simulation, ChangePhase phase)
    {
        simulation.Execute(simulation.Plan());
        while (simulation.Acceptors.Phase < phase)
        {
            simulation.Acceptors.Advance();
        }
    }

    private static void DeleteClaim(SimulatedCluster simulation) =>
        simulation.Find<V1PersistentVolumeClaim>(simulation.PodOf(Joiner).Claim!).Metadata.DeletionTimestamp = simulation.Now.UtcDateTime;
}
