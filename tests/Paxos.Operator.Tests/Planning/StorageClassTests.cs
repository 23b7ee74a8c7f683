using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

[Trait("Area", "slow")]
public sealed class StorageClassTests
{
    public static TheoryData<NodeLayout, int> Seeds => SimulatedClusters.InBothLayouts(TestRun.Seeds(TestRun.IsLong ? 10 : 1));

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Nodes_move_one_at_a_time_and_there_are_never_fewer_copies(NodeLayout layout, int seed)
    {
        var random = new Random(seed);
        var world = SimulatedClusters.Settled(layout);
        var former = ClaimsOf(world, isRetired: false).ConvertAll(claim => claim.Name());
        var (pods, learners) = (world.Pods.Count, world.PodsWith("learner").Count);
        world.EditStorage("fast");

        for (var pass = 0; world.PlanAndReport() is { IsSettled: false } plan; pass++)
        {
            Assert.True(pass < 300 && world.Cluster.Status.Phase is not ("Degraded" or "Stalled"), world.Condition("Ready").Message);
            world.Acceptors.Advance();
            plan.Actions.TakeWhile(_ => random.Next(8) > 0).ToList().ForEach(world.Execute);
            world.MakePods();
            world.StartPods();
            world.Now += TimeSpan.FromSeconds(11);
            Assert.InRange(world.Pods.Count, pods, pods + 1);
            Assert.InRange(world.PodsWith("learner").Count(pod => pod.State == PodState.Ready), learners, learners + 1);
        }

        world.RunTo(11, 12, 13);
        Assert.Equal(former.Select(_ => "fast"), ClaimsOf(world, isRetired: false).Select(claim => claim.Spec.StorageClassName));
        Assert.Equal(former, ClaimsOf(world, isRetired: true).Select(claim => claim.Name()));
    }

    [Fact]
    public void A_learner_stays_until_the_next_has_a_copy_and_a_recreated_resource_finds_the_new_ones()
    {
        var world = MovingLearners();
        world.WithoutHost.Add("learner3");

        world.Run(10);
        Assert.Equal(["learner1", "learner2", "learner3"], world.PodsWith("learner").Select(pod => pod.Node));

        world.WithoutHost.Clear();
        world.Set("learner3", PodState.Ready);
        world.RunTo(1, 2, 3);
        world.Remove<V1StatefulSet>("paxos-learner");
        world.MakePods();
        world.Cluster = world.Cluster with { Status = new() };
        world.RunTo(1, 2, 3);
        Assert.Equal(["learner3", "learner4"], world.PodsWith("learner").Select(pod => pod.Node));
    }

    [Fact]
    public void A_retired_claim_in_the_way_of_the_next_learner_is_named()
    {
        var world = MovingLearners(SimulatedVolumes.MissingClass);
        world.Run(5);
        world.Edit(spec => spec with { Learners = spec.Learners with { Storage = new() { StorageClassName = "fast" } } });

        world.Run(5);
        world.Expect("Degraded", "True", "kubectl delete pvc data-paxos-learner-3 -n prod");

        world.Remove<V1PersistentVolumeClaim>("data-paxos-learner-3");
        world.RunTo(1, 2, 3);
    }

    [Fact]
    public void A_misspelt_class_of_acceptors_can_be_corrected()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);
        world.EditStorage(SimulatedVolumes.MissingClass);
        world.Run(5);

        world.EditStorage("fast");

        world.RunTo(11, 12, 13);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("fast")]
    public void The_replacement_of_a_lost_claim_gets_a_way_out_of_a_misspelt_class(string? corrected)
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);
        world.EditStorage(SimulatedVolumes.MissingClass);
        world.LoseClaim("acceptor2");
        world.Run(8);

        var storage = world.Cluster.Spec.Acceptors.Storage with { StorageClassName = corrected };
        world.Edit(spec => spec with { Acceptors = spec.Acceptors with { Storage = storage } });
        world.Run(5);

        Assert.Equal("True", world.Condition("Degraded").Status);
        Assert.Contains("kubectl delete pvc paxos-acceptor2-g2", world.Condition("Degraded").Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_webhook_that_overrides_the_class_causes_one_move_of_each_node()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);
        world.Volumes.ForcedClass = "slow";

        world.EditStorage("fast");
        world.RunTo(11, 12, 13);

        Assert.Equal(3, world.Done.OfType<ChangeAcceptors>().Count());
    }

    [Theory]
    [InlineData(NodeLayout.Separate)]
    [InlineData(NodeLayout.Combined)]
    public void Another_class_is_a_way_out_of_volumes_that_cannot_grow(NodeLayout layout)
    {
        var world = SimulatedClusters.Settled(layout);
        world.Volumes.Expansion = Expansion.FailsOnHost;
        world.EditStorage(size: "2Ti");
        world.Run(3);

        world.EditStorage("fast");

        world.RunTo(11, 12, 13);
    }

    [Fact]
    public void No_move_begins_while_a_node_is_down()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);
        world.Set("acceptor3", PodState.Crashing);

        world.EditStorage("fast");

        Assert.Empty(world.Plan().Actions);
    }

    private static SimulatedCluster MovingLearners(string storageClass = "fast")
    {
        var world = SimulatedClusters.Settled(NodeLayout.Separate, spec => spec with { Learners = new() });
        world.Edit(spec => spec with { Learners = new() { Storage = new() { StorageClassName = storageClass } } });
        return world;
    }

    private static List<V1PersistentVolumeClaim> ClaimsOf(SimulatedCluster world, bool isRetired) =>
        [.. world.Objects.OfType<V1PersistentVolumeClaim>().Where(claim => claim.GetLabel("paxos.dev/retired") is not null == isRetired)];
}
