using k8s.Models;
using Paxos.Deployment;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Reporting;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Memory and disks that run out are told as that, with the field to change.</summary>
[Trait("Area", "slow")]
public sealed class CapacityTests
{
    private readonly SimulatedCluster simulation = SimulatedClusters.Settled(spec => spec with
    {
        Version = "0.8.0",
        Learners = spec.Learners with { Resources = new() },
        Consensus = spec.Consensus with { QuotaMebibytes = 2_048 },
    });

    [Theory]
    [InlineData("OOMKilled", null, "Crashing")]
    [InlineData("Error", "paxos-node: Out of memory: the node stops.", "Crashing")]
    [InlineData("OOMKilled", null, "Silent")]
    public void A_learner_that_runs_out_is_told_with_the_limit_of_its_pod(string reason, string? message, string state)
    {
        End("learner1", reason, message, Enum.Parse<PodState>(state));

        var degraded = simulation.Condition(ConditionReport.Degraded);

        Assert.Equal(("True", Reasons.OutOfMemory), (degraded.Status, degraded.Reason));
        Assert.Equal(
            "learner1 ran out of memory at its limit of 256Mi, the namespace's default. Raise spec.learners.resources.limits.memory; its "
                + "data is intact.",
            degraded.Message);
    }

    [Fact]
    public void Another_end_is_a_crash()
    {
        End("learner1", "Error", message: null);

        Assert.Equal(Reasons.PodCrashes, simulation.Condition(ConditionReport.Degraded).Reason);
    }

    [Fact]
    public void A_majority_that_runs_out_is_advised_neither_to_revert_nor_to_rescue()
    {
        End("acceptor1", "OOMKilled", message: null);
        End("acceptor2", "OOMKilled", message: null);
        simulation.Now += TimeSpan.FromHours(1);

        var texts = simulation.Status().Conditions
            .SelectMany(condition => new[] { condition.Message, NextSteps.For(simulation.Cluster, condition.Reason, condition.Message) });

        Assert.All(texts, text => Assert.DoesNotMatch("(?i)recover|revert", text ?? ""));
        Assert.Contains("spec.acceptors.resources.limits.memory", simulation.Condition("Degraded").Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_node_that_came_back_is_advice_for_an_hour()
    {
        End("client1", "OOMKilled", message: null, PodState.Ready);

        Assert.Equal(Reasons.OutOfMemory, Assert.Single(simulation.Plan().Advice).Reason);
        Assert.True(simulation.Plan().IsSettled);
        simulation.Now += TimeSpan.FromHours(1);
        Assert.Empty(simulation.Plan().Advice);
    }

    [Theory]
    [InlineData("256Mi", true)]
    [InlineData("8Gi", false)]
    public void A_default_limit_that_does_not_hold_the_quota_is_advice_beforehand(string limit, bool isAdvised)
    {
        simulation.PodOf("learner1").DefaultMemoryLimit = limit;

        var advice = simulation.Plan().Advice.Select(item => item.Message).ToList();

        Assert.Equal(isAdvised ? 1 : 0, advice.Count);
        Assert.All(advice, text => Assert.Matches(
            @"limit of 256Mi, too little for the quota of 2048 MiB: writes are refused once the store reaches \d+ MiB. Set spec.learners",
            text));
    }

    [Fact]
    public void A_limit_of_the_spec_that_does_not_hold_the_quota_is_a_warning()
    {
        simulation.Edit(spec => spec with
        {
            Learners = spec.Learners with { Resources = new() { Limits = new() { Memory = Quantity.Parse("1Gi") } } },
        });

        Assert.Matches(
            @"memory is 1Gi: writes are refused once the store reaches \d+ MiB", simulation.Condition(ConditionReport.Advice).Message);
    }

    [Theory]
    [InlineData(100, "will be full in a few minutes.")]
    [InlineData(4_000, "will be full in 60 minutes.")]
    [InlineData(30_000, "will be full in 8 hours.")]
    [InlineData(90_000, "No problems were found.")]
    public void A_disk_that_fills_within_a_day_degrades_the_cluster(long seconds, string text)
    {
        simulation.PodOf("acceptor2").DiskFullInSeconds = seconds;

        Assert.Contains(text, simulation.Condition(ConditionReport.Degraded).Message, StringComparison.Ordinal);
    }

    private void End(string node, string reason, string? message, PodState state = PodState.Crashing)
    {
        simulation.Set(node, state);
        simulation.PodOf(node).DefaultMemoryLimit = "256Mi";
        simulation.PodOf(node).LastEnd =
            new V1ContainerStateTerminated { Reason = reason, Message = message, FinishedAt = simulation.Now.UtcDateTime };
    }
}
