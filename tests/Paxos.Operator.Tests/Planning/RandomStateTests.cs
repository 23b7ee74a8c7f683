using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>
/// Properties of the planner that always hold, checked before and after every step in clusters that a seed breaks, edits and repairs.
/// Their acceptors are fixed; <see cref="RandomChangeTests"/> has those that change.
/// </summary>
public sealed class RandomStateTests
{
    private const int Steps = 60;

    public static TheoryData<int> Seeds => [.. TestRun.Seeds(TestRun.IsLong ? 20 : 2)];

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Area", "slow")]
    public void No_step_takes_a_quorum_or_a_second_voter_and_an_executed_plan_plans_nothing(int seed)
    {
        var random = new Random(seed);
        var simulation = Begin(random);
        for (var step = 0; step < Steps; step++)
        {
            Disturb(simulation, random);
            var plan = simulation.PlanAndReport();
            foreach (var delete in plan.Actions.OfType<DeletePod>())
            {
                CheckSafe(simulation, delete, $"seed {seed}, step {step}: {delete}");
            }

            CheckOrder(simulation, plan, $"seed {seed}, step {step}");
            if (random.Next(4) > 0)
            {
                var acceptors = DescribeAcceptors(simulation);
                simulation.Execute(plan);

                // A change, a retired claim or a deleted pod whose host seemed lost gives other acceptors. Their objects follow.
                var left = simulation.Plan().Actions
                    .Where(action => action is ApplyObject or GrowClaim or DeleteObject && !IsNextLearnerStep(plan, action))
                    .Where(_ => DescribeAcceptors(simulation) == acceptors).ToList();
                Assert.True(left.Count == 0, $"step {step}: {string.Join(", ", left)} after {string.Join(", ", plan.Actions)}");
                simulation.MakePods();
            }

            if (random.Next(3) > 0)
            {
                simulation.StartPods();
            }

            simulation.Now += TimeSpan.FromSeconds(random.Next(1, 90));
        }
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Area", "slow")]
    public void Whatever_has_happened_it_ends_well_once_the_disturbances_do(int seed)
    {
        var random = new Random(seed);
        var simulation = Begin(random);
        for (var step = 0; step < Steps; step++)
        {
            Disturb(simulation, random);
            simulation.Execute(simulation.Plan());
            simulation.MakePods();
            simulation.StartPods();
            simulation.Now += TimeSpan.FromSeconds(random.Next(1, 90));
        }

        simulation.BadVersions.Clear();
        foreach (var pod in simulation.Pods.Values.ToList())
        {
            Recover(simulation, pod);
        }

        simulation.Edit(spec => spec with { Paused = false });
        simulation.Run(passes: 200);

        Assert.Equal("Ready", simulation.Status().Phase);
        Assert.All(simulation.Pods.Values, pod => Assert.Equal(simulation.Cluster.Spec.Version, pod.Version));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Whatever_is_stuck_what_is_missing_is_made_again(int seed)
    {
        var random = new Random(seed);
        var simulation = Begin(random);
        var states = Enum.GetValues<PodState>();
        foreach (var pod in simulation.Pods.Values)
        {
            pod.Set(states[random.Next(states.Length)], simulation.Now);
        }

        simulation.Now += TimeSpan.FromMinutes(random.Next(30));
        var lost = simulation.Objects.Where(made => made is not V1PersistentVolumeClaim).OrderBy(_ => random.Next()).First();
        typeof(SimulatedCluster).GetMethod(nameof(SimulatedCluster.Remove))!
            .MakeGenericMethod(lost.GetType())
            .Invoke(simulation, [lost.Metadata.Name]);

        Assert.Contains(
            simulation.Plan().Actions.OfType<ApplyObject>(), action => action.Target.GetType() == lost.GetType()
                && action.Target.Metadata.Name == lost.Metadata.Name);
    }

    private static SimulatedCluster Begin(Random random)
    {
        var acceptors = new[] { 1, 3, 5, 7 }[random.Next(4)];
        return SimulatedClusters.Settled(spec => spec with
        {
            Acceptors = spec.Acceptors with { Replicas = acceptors },
            Proposers = spec.Proposers with { Replicas = random.Next(1, 4) },
            Learners = spec.Learners with { Replicas = random.Next(2, 4) },
        });
    }

    private static void Disturb(SimulatedCluster simulation, Random random)
    {
        var pods = simulation.Pods.Values.ToList();
        var pod = pods.Count == 0 ? null : pods[random.Next(pods.Count)];
        switch (random.Next(10))
        {
            case 0:
                simulation.Edit(spec => spec with { Version = $"0.8.{random.Next(1, 4)}" });
                break;
            case 1:
                simulation.BadVersions.Clear();
                simulation.BadVersions.Add($"0.8.{random.Next(2, 6)}");
                break;
            case 2 when pod is not null:
                simulation.Pods.Remove(pod.Name);
                break;
            case 3 when pod is not null:
                var states = Enum.GetValues<PodState>();
                pod.Set(states[random.Next(states.Length)], simulation.Now);
                break;
            case 4 when pod is not null:
                Recover(simulation, pod);
                break;
            case 5:
                var workload = simulation.Objects.OfType<V1StatefulSet>().MinBy(set => set.Metadata.Name, StringComparer.Ordinal)!;
                workload.Spec.ServiceName = "edited";
                break;
            case 6:
                simulation.Edit(spec => spec with { Learners = spec.Learners with { Replicas = random.Next(2, 4) } });
                break;
            case 7:
                simulation.Edit(spec => spec with { Paused = random.Next(4) == 0 });
                break;
            case 8:
                simulation.Edit(spec => spec with { NetworkPolicy = new NetworkPolicySpec { Enabled = random.Next(2) == 0 } });
                break;
        }
    }

    // As a controller of workloads would: what is stopping is gone, and what stands still goes on.
    private static void Recover(SimulatedCluster simulation, SimulatedPod pod)
    {
        if (pod.State == PodState.Terminating)
        {
            simulation.Pods.Remove(pod.Name);
        }
        else if (!simulation.BadVersions.Contains(pod.Version))
        {
            pod.Set(PodState.Ready, simulation.Now);
        }
    }

    private static string DescribeAcceptors(SimulatedCluster simulation)
    {
        var layout = new ClusterView(simulation.Cluster, simulation.Observe(), simulation.Now).Membership.Layout;
        return $"{string.Join(',', layout.Members)} to {string.Join(',', layout.Wanted)}, {layout.All.Count} with pods";
    }

    // The next learner goes in a later pass, and policies may follow it; nothing else may be left.
    private static bool IsNextLearnerStep(Plan executed, PlannedAction action) =>
        action.Subject.EndsWith("-learner", StringComparison.Ordinal)
        && executed.Actions.Any(done => done.Subject == action.Subject);

    private static void CheckSafe(SimulatedCluster simulation, DeletePod delete, string what)
    {
        var view = new ClusterView(simulation.Cluster, simulation.Observe(), simulation.Now);
        var node = view.Nodes.Single(candidate => candidate.Identity.Name == delete.Node);
        if (delete.IsForced)
        {
            Assert.True(!node.Identity.HasDisk && node.Report is null, $"{what} is forced on a node that has a disk or answers.");
            return;
        }

        Assert.True(node.IsOutdated, what);
        if (node is { Identity.IsAcceptor: true, IsRunning: true }
            && (node.Report?.Acceptor?.DiskState != "Blank" || node.IsVotingForLeader))
        {
            var others = view.Acceptors.Where(other => other != node).ToList();
            Assert.True(others.All(other => other.IsVoting || IsLongGone(view, other)), $"{what} takes a second voter.");
            Assert.True(
                view.Cluster.Spec.Acceptors.Replicas <= 2 || others.Count(other => other.IsVoting) >= view.Majority,
                $"{what} takes the quorum.");
        }

        if (node.IsReady)
        {
            Assert.All(view.Nodes, other => Assert.True(
                other.IsReady || IsLongGone(view, other), $"{what} is healthy, and {other.Identity.Name} is not ready."));
        }
    }

    private static bool IsLongGone(ClusterView view, NodeView node) =>
        node.Pod is not null && view.Now >= view.UnreadySinceOf(node) + TimeSpan.FromMinutes(10);

    private static void CheckOrder(SimulatedCluster simulation, Plan plan, string what)
    {
        var view = new ClusterView(simulation.Cluster, simulation.Observe(), simulation.Now);
        var running = plan.Actions.OfType<DeletePod>().Count(
            delete => !delete.IsForced && view.Nodes.Single(node => node.Identity.Name == delete.Node).IsRunning);
        Assert.True(running <= 1, $"{what}: {running} pods that run are deleted in one pass.");
        Assert.All(plan.Waits, wait => Assert.False(string.IsNullOrEmpty(wait.Message)));
        Assert.Equal(plan.Waits.Count, plan.Waits.Select(wait => wait.Subject).Distinct().Count());
        Assert.False(simulation.Cluster.Spec.Paused && plan.Actions.Count > 0, $"{what}: a paused cluster is changed.");
    }
}
