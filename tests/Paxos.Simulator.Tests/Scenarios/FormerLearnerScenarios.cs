using Paxos.Consensus.Roles;
using Paxos.Consensus.Starting;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>All acceptors lose their disks, and a learner keeps its own.</summary>
[Trait("Rule", "F4")]
public sealed class FormerLearnerScenarios
{
    private static readonly Topology Documented = Topology.Apart(proposers: 2, acceptors: 3, learners: 2, clients: 1);

    [Theory]
    [InlineData(null, 0)]
    [InlineData("learner1", 0)]
    [InlineData("learner2", 300)]
    [InlineData("learner1 learner2", 4_000)]
    public void No_cluster_forms_whether_the_learners_run_on_or_start_late(string? restarted, int lateMilliseconds)
    {
        using var cluster = ScenarioCluster.Running(Documented);
        var late = (restarted?.Split(' ') ?? []).Select(name => cluster.World.Find(name)!).ToList();
        late.ForEach(process => process.Crash());

        Empty(cluster, [.. Documented.Acceptors]);
        cluster.Run(lateMilliseconds);
        late.ForEach(process => process.Start());
        cluster.Run(90_000);

        AssertWaits(cluster, "learner1 and learner2");
    }

    [Fact]
    public void A_blank_learner_that_speaks_first_does_not_stand_for_the_others()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        cluster.World.Find("learner2")!.Crash();

        Empty(cluster, [.. Documented.Acceptors, "learner1"]);
        cluster.Run(300);
        cluster.World.Find("learner2")!.Start();
        cluster.Run(10_000);

        AssertWaits(cluster, "learner2");
    }

    [Fact]
    public void Acceptors_that_no_setting_names_hear_the_learners_too()
    {
        using var cluster = ChangingCluster.Start();
        cluster.Change(ChangingCluster.Spares);
        List<string> names = [.. ChangingCluster.First.Split(','), .. ChangingCluster.Spares.Split(',')];

        Empty(cluster, names);
        cluster.Run(20_000);

        Assert.All(names, name => Assert.Contains("rescue plan", cluster.Node<Acceptor>(name).NotReadyReason, StringComparison.Ordinal));
    }

    [Fact]
    public void A_blank_disk_of_an_intact_cluster_names_no_rescue_while_the_other_acceptors_are_down()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        Array.ForEach(["acceptor2", "acceptor3"], name => cluster.World.Find(name)!.Crash());

        Empty(cluster, ["acceptor1"]);
        cluster.Run(10_000);

        Assert.Null(cluster.Node<Acceptor>("acceptor1").Disk.StartWait);
        Assert.Equal("waits for acceptor2, acceptor3", cluster.Node<Acceptor>("acceptor1").NotReadyReason);
    }

    [Fact]
    public void Acceptors_that_are_started_before_any_learner_form_their_cluster()
    {
        using var cluster = new ScenarioCluster(Documented);

        Documented.Acceptors.ToList().ForEach(name => cluster.World.Find(name)!.Start());

        cluster.RunUntil(
            () => Documented.Acceptors.All(name => cluster.Node<Acceptor>(name).NotReadyReason.Length == 0), "the acceptors are ready");
    }

    private static void AssertWaits(ScenarioCluster cluster, string learners) => Assert.All(Documented.Acceptors, name =>
    {
        var acceptor = cluster.Node<Acceptor>(name);
        Assert.Equal((null, StartDecision.WaitForRescue), (acceptor.Configuration, acceptor.Disk.StartWait));
        Assert.Matches($"because {learners} may have .* rescue plan", acceptor.NotReadyReason);
    });

    private static void Empty(ScenarioCluster cluster, List<string> names)
    {
        var processes = names.ConvertAll(name => cluster.World.Find(name)!);
        foreach (var process in processes)
        {
            process.Crash();
            foreach (var disk in process.Disks)
            {
                disk.Wipe();
                cluster.World.Checkers.Wiped(disk.Role);
            }
        }

        processes.ForEach(process => process.Start());
    }
}
