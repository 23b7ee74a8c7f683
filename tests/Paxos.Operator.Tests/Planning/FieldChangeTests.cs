using k8s.Models;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Tests.Definition;

namespace Paxos.Operator.Tests.Planning;

/// <summary>
/// Every field is changed and changed back, alone and in generated sequences. The store keeps its identity and a copy of its data, no
/// claim is deleted, and the cluster comes back. The simulation itself fails the removal of a disk that is needed.
/// </summary>
[Trait("Area", "slow")]
public sealed class FieldChangeTests
{
    public static TheoryData<string> Paths => [.. FieldChanges.Paths];

    public static TheoryData<int> Seeds => [.. TestRun.Seeds(TestRun.IsLong ? 60 : 1)];

    [LongTheory]
    [MemberData(nameof(Paths))]
    public void A_field_is_changed_and_changed_back(string path)
    {
        var (_, before, after) = FieldChanges.Of(path);
        var world = Start();

        foreach (var resource in new[] { before, after, before })
        {
            Apply(world, resource, passes: 60);
        }

        AssertComesBack(world);
    }

    [Fact]
    public void Every_field_has_a_change() => Assert.All(FieldChanges.Paths.Select(FieldChanges.Of), change =>
        Assert.NotEqual(ClusterWriter.Write(change.Before), ClusterWriter.Write(change.After)));

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Edits_reverts_and_older_files_that_are_interrupted_leave_the_store_as_it_was(int seed)
    {
        var random = new Random(seed);
        var world = Start();
        var files = new List<PaxosCluster> { FieldChanges.Base };
        for (var step = 0; step < 12; step++)
        {
            var path = FieldChanges.Paths[random.Next(FieldChanges.Paths.Count)];
            var next = random.Next(4) == 0 ? files[random.Next(files.Count)]
                : FieldChanges.Take(files[^1], FieldChanges.Of(path).After, path);
            files.Add(next is not null && Apply(world, next, passes: random.Next(12)) ? next : files[^1]);
        }

        AssertComesBack(world);
    }

    private static SimulatedCluster Start()
    {
        var world = SimulatedClusters.Settled(_ => FieldChanges.Base.Spec);
        world.ClusterVersion = "0.8";
        world.Revision = 42;
        world.Access = SimulatedUsers.None;
        return world;
    }

    // Returns false if an API server would refuse the change.
    private static bool Apply(SimulatedCluster world, PaxosCluster resource, int passes)
    {
        if (TransitionRules.Check(world.Cluster, resource).Count > 0)
        {
            return false;
        }

        var store = world.ClusterId;
        world.Edit(_ => resource.Spec);
        for (var pass = 0; pass < passes && (pass == 0 || world.Plan().IsChanging); pass++)
        {
            var done = world.Done.Count;
            world.Run(passes: 1);
            var changes = world.Done.Skip(done).OfType<ChangeAccess>().SelectMany(action => action.Changes);
            world.Access = changes.Aggregate(world.Access!, SimulatedUsers.Apply);
            Assert.Equal(store, world.Cluster.Status.ClusterId);
            Assert.Contains(world.PodsWith("learner"), pod => pod.State == PodState.Ready);
        }

        Assert.DoesNotContain(world.Done, action => action is DeleteObject { Target: V1PersistentVolumeClaim });
        return true;
    }

    // A volume cannot shrink, TLS and users go only when the spec says so, and TLS is left through the stage that accepts plaintext.
    private static void AssertComesBack(SimulatedCluster world)
    {
        var (first, last) = (FieldChanges.Base.Spec, world.Cluster.Spec);
        var spec = first with
        {
            Insecure = true,
            Tls = new() { Source = TlsSource.None },
            Auth = new() { Enabled = false },
            Acceptors = first.Acceptors with { Storage = new() { Size = last.Acceptors.Storage.Size } },
            Learners = first.Learners with { Storage = new() { Size = last.Learners.Storage.Size } },
        };
        Apply(world, FieldChanges.Base with { Spec = spec with { Tls = last.Tls with { Clients = ClientTls.Optional } } }, passes: 0);

        Assert.True(Apply(world, FieldChanges.Base with { Spec = spec }, passes: 200));
        world.PlanAndReport();
        Assert.True(world.Cluster.Status.Phase == "Ready", world.Condition("Ready").Message);
        Assert.False(world.Access!.IsEnabled);
        Assert.Equal(spec.Acceptors.Replicas, world.Acceptors.Members.Values.Count(world.Acceptors.Answers));
        Assert.All(world.Objects.OfType<V1PersistentVolumeClaim>(), claim => Assert.Empty(claim.OwnerReferences() ?? []));
    }
}
