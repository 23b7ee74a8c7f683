using System.Text.Json.Nodes;
using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Reporting;
using Paxos.Operator.Tests.Definition;

namespace Paxos.Operator.Tests.Planning;

/// <summary>
/// Every reason to stop a serving pod meets a world in which that does not help, and every mistake that has no effect is taken back. The
/// seed chooses the number of acceptors, the pace, and the elections meanwhile. <see cref="StatusProperties"/> checks each status.
/// </summary>
[Trait("Area", "slow")]
public sealed class NoHarmTests
{
    private static readonly Dictionary<string, Remedy> Remedies = new()
    {
        ["a version that crashes"] = new(Upgrade, "keeps crashing", Stops: 1, PodState.Crashing),
        ["an image that is missing"] = new(Upgrade, "ImagePullBackOff", Stops: 1, PodState.NoImage),
        ["a version that is never ready"] = new(Upgrade, "No leader is known", Stops: 1, PodState.Unready),
        ["a template that a webhook undoes"] = new(Upgrade, "template-hash", Stops: 1) { StripsPods = true },
        ["a restart that does not mount"] = new(Restart, "ContainerCreating", Stops: 1, PodState.Starting),
        ["new seeds in a pod that crashes"] = new(MoveMost, "keeps crashing", Stops: 1, PodState.Crashing),
        ["a resize that the kubelet fails"] = new(Grow(Expansion.FailsOnHost), SimulatedVolumes.Error, Stops: 0),
        ["a restart beside a failed resize"] = new(Grow(Expansion.FailsOnHost) + Restart, SimulatedVolumes.Error, Stops: 0),
        ["a resize that fails silently"] = new(Grow(Expansion.FailsSilently), "has not grown", Stops: 1),
        ["a resize that a restart does not finish"] = new(Grow(Expansion.StaysSmall), "has not grown", Stops: 1),
    };

    private static readonly Dictionary<string, (Action<SimulatedCluster> Make, string Cause)> Mistakes = new()
    {
        ["a size that is infeasible"] = (Grow(Expansion.Infeasible), SimulatedVolumes.Error),
        ["a size for volumes that have outgrown the spec"] = (Outgrow + Grow(Expansion.Infeasible), SimulatedVolumes.Error),
        ["a size that is ignored"] = (Grow(Expansion.Ignored), "has not begun"),
        ["a class that does not exist"] = (world => world.EditStorage(SimulatedVolumes.MissingClass), SimulatedVolumes.MissingClass),
        ["more acceptors than hosts"] = (world => world.Resize(5), "0/3 nodes are available"),
        ["certificates that do not exist"] = (NameMissingSecret, "no-such-secret"),
    };

    public static TheoryData<string, NodeLayout, int> RemedyCases => CasesOf(Remedies.Keys);

    public static TheoryData<string, NodeLayout, int> MistakeCases => CasesOf(Mistakes.Keys);

    [Theory]
    [MemberData(nameof(RemedyCases))]
    public void A_remedy_that_has_failed_stops_no_further_pod_and_its_cause_is_quoted(string name, NodeLayout layout, int seed)
    {
        var random = new Random(seed);
        var remedy = Remedies[name];
        var count = 3 + (2 * random.Next(2));
        var world = SimulatedClusters.Settled(layout, spec => spec with { Acceptors = spec.Acceptors with { Replicas = count } });

        remedy.Begin(world);
        var stopped = RunForHours(world, random, remedy);

        Assert.Equal(remedy.Stops, stopped.Count);
        world.Expect("Degraded", "True", remedy.Cause);
        Assert.Equal("True", world.Condition("QuorumAvailable").Status);
    }

    [Theory]
    [MemberData(nameof(MistakeCases))]
    public void A_mistake_that_never_took_effect_is_reported_and_can_be_taken_back(string name, NodeLayout layout, int seed)
    {
        var world = SimulatedClusters.Settled(layout);
        var right = world.Cluster.Spec;
        var pods = world.Pods.Values.Select(pod => pod.Uid).ToList();
        world.WithoutHost.UnionWith(["acceptor4", "acceptor5"]);
        Mistakes[name].Make(world);
        RunForHours(world, new Random(seed), remedy: null);
        world.Expect("Degraded", "True", Mistakes[name].Cause);

        Assert.Empty(TransitionRules.Check(world.Cluster, world.Cluster with { Spec = right }));
        world.Edit(_ => right);
        world.Execute(world.Plan());
        world.RunTo(1, 2, 3);

        Assert.Equal(pods, world.Pods.Values.Select(pod => pod.Uid));
        Assert.All(world.Objects.OfType<V1PersistentVolumeClaim>(), claim => Assert.NotEqual("2Ti", $"{Claims.RequestOf(claim)}"));

        // Nothing of the mistake is left in the way of a later move.
        world.WithoutHost.Clear();
        world.AskToMove("paxos-acceptor1-g1");
        world.RunTo(11, 2, 3);
    }

    [Fact]
    public void A_restart_that_grows_the_file_system_is_made_once_for_each_volume()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);

        Grow(Expansion.Offline)(world);
        world.RunTo(1, 2, 3);

        Assert.Equal(["acceptor1", "acceptor2", "acceptor3"], world.Done.OfType<DeletePod>().Select(delete => delete.Node).Order());
    }

    [Fact]
    public void A_size_that_somebody_has_set_on_the_claim_is_not_taken_back()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);

        world.Change("PersistentVolumeClaim/paxos-acceptor1-g1", claim =>
        {
            claim["spec"]!["resources"]!["requests"]!["storage"] = "2Ti";
            claim["metadata"]!["managedFields"] = JsonNode.Parse(
                """[{"manager": "kubectl", "fieldsV1": {"f:spec": {"f:resources": {"f:requests": {"f:storage": {}}}}}}]""");
        });

        Assert.Empty(world.Plan().Actions);
    }

    [Fact]
    public void An_action_that_is_refused_again_is_Degraded_with_the_servers_words()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);
        world.EditStorage(size: "2Ti");

        Assert.Equal("False", Refuse().Status);
        world.Now += TimeSpan.FromSeconds(30);
        Assert.Equal(("True", "exceeded quota"), (Refuse().Status, Refuse().Message));

        StatusCondition Refuse() => Fail(world, "exceeded quota");
    }

    [Fact]
    public void Failures_are_Degraded_whatever_their_words_and_count_anew_after_a_pass_without_one()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);
        world.EditStorage(size: "2Ti");

        Fail(world, "request 1 timed out");
        world.Now += TimeSpan.FromSeconds(30);
        Assert.Equal("True", Fail(world, "request 2 timed out").Status);

        world.PlanAndReport();
        Assert.Equal("False", Fail(world, "request 2 timed out").Status);
    }

    [Fact]
    public void A_leader_that_keeps_leading_is_Degraded_and_not_stopped()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);
        Upgrade(world);

        for (var pass = 0; pass < 20; pass++)
        {
            world.Run(1);
            world.Leader = "acceptor1";
            world.Now += TimeSpan.FromMinutes(1);
        }

        world.Expect("Degraded", "True", Reasons.StepIneffective);
        Assert.DoesNotContain(world.Done, action => action is DeletePod { Node: "acceptor1" });

        // The verdict does not depend on the conditions' words, and a step that was refused is not one without effect.
        var status = world.Cluster.Status;
        world.Cluster = world.Cluster with { Status = status with { Conditions = [.. status.Conditions.Select(Silence)] } };
        world.Expect("Degraded", "True", Reasons.StepIneffective);
        Fail(world, "no node can take over");
        Assert.Empty(world.Plan().Waits);

        static StatusCondition Silence(StatusCondition condition) => condition with { Message = "" };
    }

    // Runs a pass in which an action fails, and returns the condition Degraded.
    private static StatusCondition Fail(SimulatedCluster world, string failure)
    {
        var view = new ClusterView(world.Cluster, world.Observe(), world.Now);
        world.Cluster = world.Cluster with { Status = StatusReport.Build(view, world.Plan().WithFailures([failure], view)) };
        return world.Cluster.Status.Find("Degraded")!;
    }

    private static TheoryData<string, NodeLayout, int> CasesOf(IEnumerable<string> names)
    {
        var cases = new TheoryData<string, NodeLayout, int>();
        foreach (var (name, seed) in names.SelectMany(name => TestRun.Seeds(TestRun.IsLong ? 6 : 1).Select(seed => (name, seed))))
        {
            cases.Add(name, NodeLayout.Separate, seed);
            cases.Add(name, NodeLayout.Combined, seed);
        }

        return cases;
    }

    // Returns the nodes whose pods the operator has deleted.
    private static List<string> RunForHours(SimulatedCluster world, Random random, Remedy? remedy)
    {
        var stopped = new List<string>();
        for (var pass = 0; pass < 24; pass++)
        {
            var plan = world.PlanAndReport();
            world.Acceptors.Advance();
            world.Execute(plan);
            world.MakePods();
            var waiting = world.Pods.Values.Where(pod => pod.State == PodState.Starting && stopped.Contains(pod.Node)).ToList();
            if (remedy?.Outcome != PodState.Starting || waiting.Count == 0)
            {
                world.StartPods();
            }

            foreach (var pod in plan.Actions.OfType<DeletePod>().Select(delete => world.PodOf(delete.Node)))
            {
                stopped.Add(pod.Node);
                pod.Set(remedy?.Outcome ?? pod.State, world.Now);
                pod.IsStripped = remedy?.StripsPods == true;
            }

            var candidates = world.PodsWith("proposer")
                .FindAll(pod => pod.State == PodState.Ready && world.Acceptors.FaultOf(pod) is null);
            world.Leader = candidates[random.Next(candidates.Count)].Node;
            world.Now += TimeSpan.FromSeconds(random.Next(11, 900));
        }

        return stopped;
    }

    private static void Upgrade(SimulatedCluster world) => world.Edit(spec => spec with { Version = "0.8.1" });

    private static void Restart(SimulatedCluster world) =>
        world.Annotate(RestartRequests.AnnotationOf("acceptor"), RestartRequests.Format(world.Now.AddSeconds(5)));

    private static void MoveMost(SimulatedCluster world) => world.PodsWith("acceptor")[1..].ForEach(pod => world.AskToMove(pod.Claim!));

    private static Action<SimulatedCluster> Grow(Expansion expansion) => world =>
    {
        world.Volumes.Expansion = expansion;
        world.EditStorage(size: "2Ti");
    };

    private static void Outgrow(SimulatedCluster world) => world.Objects.OfType<V1PersistentVolumeClaim>().ToList()
        .ForEach(claim => claim.Status.Capacity = Claims.BuildSpec("100Gi", storageClass: null).Resources.Requests);

    private static void NameMissingSecret(SimulatedCluster world) => world.Edit(
        spec => spec with { Tls = new() { Source = TlsSource.Secrets, NodesSecret = "no-such-secret", Clients = ClientTls.Optional } });

    /// <param name="Stops">How many pods it takes to find out that it does not help.</param>
    /// <param name="Outcome">What becomes of a replaced pod; null if its volume decides that.</param>
    private sealed record Remedy(Action<SimulatedCluster> Begin, string Cause, int Stops, PodState? Outcome = null)
    {
        public bool StripsPods { get; init; }
    }
}
