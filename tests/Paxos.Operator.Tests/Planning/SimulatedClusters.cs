using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Tests.Planning;

/// <summary>SimulatedClusters to begin with.</summary>
internal static class SimulatedClusters
{
    /// <summary>The documented ten nodes, all ready.</summary>
    public static SimulatedCluster Settled(Func<ClusterSpec, ClusterSpec>? change = null)
    {
        var simulation = Empty(change);
        simulation.Run();
        simulation.Now += TimeSpan.FromMinutes(5);
        Assert.True(simulation.Plan().IsSettled);
        return simulation;
    }

    /// <summary>The same before anything is there.</summary>
    public static SimulatedCluster Empty(Func<ClusterSpec, ClusterSpec>? change = null)
    {
        var cluster = SimulatedCluster.Stored(Api.Samples.Valid(Api.Samples.Read("documented.yaml")));

        // Whatever version is the newest: tests upgrade from this one.
        var spec = cluster.Spec with { Version = "0.8.0" };
        return new SimulatedCluster { Cluster = cluster with { Spec = change?.Invoke(spec) ?? spec } };
    }

    /// <summary>A settled cluster with this many acceptors, on these hosts.</summary>
    public static SimulatedCluster Changeable(int acceptors = 3, params string[] hosts) => Settled(spec => spec with
    {
        Acceptors = spec.Acceptors with { Replicas = acceptors },
        Placement = spec.Placement with { AcceptorNodes = hosts },
    });

    /// <summary>A settled cluster of a fixed, recent version: the documented ten nodes, or three combined ones.</summary>
    public static SimulatedCluster Settled(NodeLayout layout, Func<ClusterSpec, ClusterSpec>? change = null) => Settled(documented =>
    {
        var spec = layout == NodeLayout.Combined
            ? Api.Samples.Valid(Api.Samples.Read("combined.yaml")).Spec with { Version = "0.8.0" }
            : documented;
        return change?.Invoke(spec) ?? spec;
    });

    public static List<SimulatedPod> PodsWith(this SimulatedCluster simulation, string role) =>
        [.. simulation.Pods.Values.Where(pod => pod.Has(role))];

    /// <summary>Each seed in both layouts.</summary>
    public static TheoryData<NodeLayout, int> InBothLayouts(IEnumerable<int> seeds)
    {
        var cases = new TheoryData<NodeLayout, int>();
        foreach (var seed in seeds)
        {
            cases.Add(NodeLayout.Separate, seed);
            cases.Add(NodeLayout.Combined, seed);
        }

        return cases;
    }

    public static void Resize(this SimulatedCluster simulation, int acceptors) =>
        simulation.Edit(spec => spec with { Acceptors = spec.Acceptors with { Replicas = acceptors } });

    /// <summary>Changes the storage of every role that has its own.</summary>
    public static void EditStorage(this SimulatedCluster simulation, string? storageClass = null, string? size = null)
    {
        var amount = size is null ? null : Quantity.Parse(size);
        var (acceptors, learners) = (simulation.Cluster.Spec.Acceptors, simulation.Cluster.Spec.Learners);
        acceptors = acceptors with { Storage = new() { StorageClassName = storageClass, Size = amount ?? acceptors.Storage.Size } };
        learners = learners with { Storage = new() { StorageClassName = storageClass, Size = amount ?? learners.Storage.Size } };
        simulation.Edit(spec => spec with { Acceptors = acceptors, Learners = spec.IsCombined ? spec.Learners : learners });
    }

    public static void Annotate(this SimulatedCluster simulation, string name, string value) => simulation.Cluster = simulation.Cluster with
    {
        Metadata = simulation.Cluster.Metadata with { Annotations = new Dictionary<string, string> { [name] = value } },
    };

    public static void AskToMove(this SimulatedCluster simulation, string claim) => simulation.Change(
        $"PersistentVolumeClaim/{claim}", present => present["metadata"]!["annotations"]!["paxos.dev/move"] = "true");

    /// <summary>Deletes an acceptor's claim and its pod.</summary>
    public static void LoseClaim(this SimulatedCluster simulation, string node)
    {
        simulation.Remove<V1PersistentVolumeClaim>(simulation.PodOf(node).Claim!);
        simulation.Pods.Remove(simulation.PodOf(node).Name);
    }

    /// <summary>Runs until the cluster is ready, and checks that exactly these acceptors are members and have pods.</summary>
    public static void RunTo(this SimulatedCluster simulation, params int[] acceptors)
    {
        simulation.Run();
        var names = acceptors.Select(number => $"acceptor{number}").Order().ToList();
        Assert.True(simulation.Cluster.Status.Phase == "Ready", simulation.Condition("Ready").Message);
        Assert.Equal(names, simulation.Acceptors.Members.Keys.Order());
        Assert.Equal(names, simulation.Pods.Values.Where(pod => pod.Role == "acceptor").Select(pod => pod.Node).Order());
    }

    public static StatusCondition Condition(this SimulatedCluster simulation, string type) =>
        simulation.Status().Conditions.Single(condition => condition.Type == type);

    /// <summary>Changes the spec as a user.</summary>
    public static void Edit(this SimulatedCluster simulation, Func<ClusterSpec, ClusterSpec> change)
    {
        var cluster = simulation.Cluster;
        simulation.Cluster = cluster with
        {
            Metadata = cluster.Metadata with { Generation = cluster.Metadata.Generation + 1 },
            Spec = change(cluster.Spec),
        };
    }

    /// <summary>The pod of a node.</summary>
    public static SimulatedPod PodOf(this SimulatedCluster simulation, string node) =>
        simulation.Pods.Values.Single(pod => pod.Node == node);

    /// <summary>Changes how a node's pod is.</summary>
    public static void Set(this SimulatedCluster simulation, string node, PodState state) =>
        simulation.PodOf(node).Set(state, simulation.Now);
}
