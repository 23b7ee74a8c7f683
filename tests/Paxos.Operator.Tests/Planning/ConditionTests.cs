using k8s.Models;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>What the conditions say to programs, and their messages to people, in ordinary accidents.</summary>
public sealed class ConditionTests
{
    [Theory]
    [InlineData("ReadsOnly", "NOSPACE", "StoreFull", "Stalled")]
    [InlineData("DoesNotServe", "CORRUPT", "StoreCorrupt", "Stalled")]
    [InlineData("ReadsOnly", null, "NotServing", "Degraded")]
    public void A_store_that_takes_no_writes_is_neither_ready_nor_well(string state, string? alarm, string reason, string phase)
    {
        var simulation = SimulatedClusters.Changeable();
        (simulation.ServiceState, simulation.Sentence) = (state, "takes no writes");
        simulation.Alarms.AddRange(alarm is null ? [] : [alarm]);

        var status = simulation.Status();

        Assert.Equal(
            [("Ready", "False", reason), ("QuorumAvailable", "False", reason), ("Degraded", "True", reason)],
            status.Conditions.Take(3).Select(condition => (condition.Type, condition.Status, condition.Reason)));
        Assert.Equal(phase, status.Phase);
    }

    [Fact]
    public void A_broken_link_is_reported_and_only_its_ends_are_updated_until_it_works()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Sentence = "serves";
        simulation.BrokenLinks.Add(["acceptor1", "learner1"]);
        Assert.Contains(simulation.Status().Conditions, it => it is { Type: "Degraded", Status: "True", Reason: Reasons.LinkDown });

        simulation.Edit(spec => spec with { Consensus = spec.Consensus with { QuotaMebibytes = 4_096 } });
        simulation.Run(30);
        Assert.Equal(2, simulation.Pods.Values.Count(pod => pod.Setting("quota-mebibytes") == "4096"));

        simulation.BrokenLinks.Clear();
        simulation.Run(30);
        Assert.All(simulation.Pods.Values, pod => Assert.Equal("4096", pod.Setting("quota-mebibytes")));
    }

    [Fact]
    public void A_full_store_takes_the_update_that_raises_its_quota()
    {
        var simulation = SimulatedClusters.Changeable();
        (simulation.ServiceState, simulation.Sentence) = ("ReadsOnly", "is full");
        simulation.Alarms.Add("NOSPACE");

        simulation.Edit(spec => spec with { Consensus = spec.Consensus with { QuotaMebibytes = 4_096 } });
        simulation.Run(30);

        Assert.All(simulation.Pods.Values, pod => Assert.Equal("4096", pod.Setting("quota-mebibytes")));
    }

    [Theory]
    [InlineData(nameof(PodState.Terminating), "--force")]
    [InlineData(nameof(PodState.Silent), "firewall")]
    public void An_ordinary_restart_gets_no_alarming_advice(string state, string advice)
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Set("client1", Enum.Parse<PodState>(state));

        Assert.DoesNotContain(advice, simulation.Condition("Ready").Message, StringComparison.Ordinal);
        simulation.Now += TimeSpan.FromSeconds(40);
        Assert.Contains(advice, simulation.Condition("Ready").Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_node_has_a_sentence_of_its_own()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Set("client1", PodState.Unready);
        simulation.Set("client2", PodState.Unready);

        Assert.Equal(
            "client1 is not ready (NoLeader): No leader is known. client2 is not ready (NoLeader): No leader is known.",
            simulation.Condition("Ready").Message);
    }

    [Fact]
    public void The_kubelet_gets_its_time_to_grow_a_file_system_under_the_running_pod()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Find<V1PersistentVolumeClaim>("paxos-acceptor1-g1").Status.Conditions =
            [new() { Type = "FileSystemResizePending", Status = "True", LastTransitionTime = simulation.Now.UtcDateTime }];

        simulation.Now += TimeSpan.FromMinutes(2);
        Assert.Empty(simulation.Plan().Actions);
        simulation.Now += TimeSpan.FromMinutes(1);
        Assert.Equal("FileSystemResize", Assert.Single(simulation.Plan().Actions).Reason);
    }

    [Fact]
    public void A_claim_is_always_applied_with_the_class_that_it_has()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Change("PersistentVolumeClaim/paxos-acceptor1-g1", claim => claim["spec"]!["storageClassName"] = "local");
        simulation.Change("PersistentVolumeClaim/paxos-acceptor1-g1", claim => claim["metadata"]!["labels"]!.AsObject()
            .Remove("paxos.dev/cluster-id"));

        var applied = Assert.IsType<ApplyObject>(Assert.Single(simulation.Plan().Actions));

        Assert.Equal("local", ((V1PersistentVolumeClaim)applied.Target).Spec.StorageClassName);
    }
}
