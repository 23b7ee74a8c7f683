using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Tests.Planning;

public sealed class VolumeExpansionTests
{
    private const long Gibibyte = 1L << 30;
    private const string Claim = "paxos-acceptor1-g1";

    private readonly SimulatedCluster simulation = SimulatedClusters.Settled(NodeLayout.Combined, spec => spec with
    {
        Acceptors = spec.Acceptors with { Storage = spec.Acceptors.Storage with { MaxSize = Quantity.Parse("40Gi") } },
    });

    [Fact]
    [Trait("Area", "slow")]
    public void A_volume_that_fills_grows_in_few_steps_before_its_reserve_is_reached_and_the_cluster_stays_ready()
    {
        for (var used = 0L; used < 39 * Gibibyte; used += Gibibyte / 2)
        {
            var size = SizeOf(Claim);
            Assert.InRange(size - used, Gibibyte, size);
            simulation.PodOf("acceptor1").Usage = new(size, size - used);

            // The second pass still sees the old file system.
            simulation.Execute(simulation.PlanAndReport());
            Assert.Empty(simulation.Plan().Actions);
            Assert.Equal("Ready", simulation.Cluster.Status.Phase);
        }

        Assert.Equal(["8Gi", "16Gi", "40Gi"], simulation.Done.OfType<GrowClaim>().Select(grow => $"{Claims.RequestOf(grow.Target)}"));
        simulation.Expect("Advice", "True", "has reached spec.acceptors.storage.maxSize (40Gi)");
    }

    [Fact]
    public void New_claims_get_the_size_that_the_others_have_grown_to()
    {
        simulation.PodOf("acceptor1").Usage = new(4 * Gibibyte, Gibibyte);
        simulation.Execute(simulation.Plan());

        simulation.LoseClaim("acceptor2");
        simulation.Resize(5);
        simulation.RunTo(1, 2, 3, 4, 5);

        Assert.All(["paxos-acceptor2-g2", "paxos-acceptor5-g1"], claim => Assert.Equal(8 * Gibibyte, SizeOf(claim)));
    }

    [Fact]
    public void Only_a_role_with_a_maximum_grows()
    {
        var separate = SimulatedClusters.Settled(NodeLayout.Separate, spec => spec with
        {
            Learners = spec.Learners with { Storage = new() { MaxSize = Quantity.Parse("1Ti") } },
        });

        separate.PodOf("acceptor1").Usage = separate.PodOf("learner2").Usage = new(10 * Gibibyte, 0);

        Assert.Equal("PersistentVolumeClaim/data-paxos-learner-2", Assert.Single(separate.Plan().Actions).Subject);
    }

    [Fact]
    public void A_claim_on_a_large_shared_file_system_does_not_grow_for_the_data_of_others()
    {
        simulation.PodOf("acceptor1").Usage = new(100 * Gibibyte, 10 * Gibibyte);

        Assert.Empty(simulation.Plan().Actions);
    }

    private long SizeOf(string claim) => Claims.RequestOf(simulation.Find<V1PersistentVolumeClaim>(claim)).ToInt64();
}
