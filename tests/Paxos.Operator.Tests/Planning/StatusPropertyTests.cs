using System.Text.RegularExpressions;
using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Reporting;

namespace Paxos.Operator.Tests.Planning;

/// <summary>
/// The status is compared with what the simulation knows to be true, in random states of both layouts. The nodes' own summary always
/// claims that one may fail, as it does for seconds after a failure.
/// </summary>
public sealed partial class StatusPropertyTests
{
    private const int Rounds = 6;
    private const int FaultsPerRound = 6;
    private const int SeedOfStoppingPodWithFormerClaim = 412_937;
    private const int SeedOfClaimDeletedWhileJoining = 412_922;

    private static readonly PodState[] States = Enum.GetValues<PodState>();

    public static TheoryData<NodeLayout, int> Seeds => SimulatedClusters.InBothLayouts(TestRun.Seeds(TestRun.IsLong ? 60 : 3));

    [Theory]
    [MemberData(nameof(Seeds))]
    [InlineData(NodeLayout.Combined, SeedOfStoppingPodWithFormerClaim)]
    [InlineData(NodeLayout.Combined, SeedOfClaimDeletedWhileJoining)]
    [Trait("Area", "slow")]
    public void The_status_is_true_in_every_state_and_every_wait_ends_without_writes(NodeLayout layout, int seed)
    {
        var random = new Random(seed);
        var outages = 0;
        for (var round = 0; round < Rounds || outages == 0; round++)
        {
            var simulation = Begin(layout, random);
            for (var fault = 0; fault < FaultsPerRound; fault++)
            {
                Disturb(simulation, random);
                var plan = simulation.PlanAndReport();
                outages += CheckAvailability(simulation) ? 0 : 1;
                CheckHosts(simulation);
                CheckAdvice(simulation, plan);
                simulation.Execute(plan);
                simulation.MakePods();
                simulation.Now += TimeSpan.FromSeconds(random.Next(3) == 0 ? 700 : random.Next(40));
            }

            Recover(simulation);
            Assert.True(simulation.Cluster.Status.Phase == "Ready", simulation.Condition("Ready").Message);
        }
    }

    private static SimulatedCluster Begin(NodeLayout layout, Random random)
    {
        var count = (random.Next(3) * 2) + 1;
        var simulation = SimulatedClusters.Settled(layout, spec => spec with { Acceptors = spec.Acceptors with { Replicas = count } });
        var hosts = random.Next(2, 12);
        foreach (var pod in simulation.Pods.Values)
        {
            pod.Host = $"host{random.Next(hosts)}";
        }

        // One learner has no snapshot of what is trimmed, and never takes one.
        simulation.TrimmedTo = 900;
        simulation.Snapshots[simulation.PodsWith("learner")[0].Node] = 100;
        SetAlarm(simulation, isRaised: false);
        return simulation;
    }

    private static void Disturb(SimulatedCluster simulation, Random random)
    {
        var pods = simulation.Pods.Values.ToList();
        var pod = pods[random.Next(pods.Count)];
        var state = States[random.Next(States.Length)];
        switch (random.Next(8))
        {
            case 0 or 1:
                pod.Set(state, simulation.Now);
                break;
            case 2:
                pods.FindAll(other => other.Role == pod.Role).ForEach(other => other.Set(state, simulation.Now));
                break;
            case 3:
                pods.FindAll(other => other.Host == pod.Host).ForEach(other => other.Set(PodState.HostLost, simulation.Now));
                break;
            case 4:
                var learners = simulation.PodsWith("learner");
                ClaimOf(simulation, learners[random.Next(learners.Count)]).Metadata.DeletionTimestamp = simulation.Now.UtcDateTime;
                break;
            case 5:
                SetAlarm(simulation, isRaised: simulation.Alarms.Count == 0);
                break;
            default:
                simulation.StartPods();
                break;
        }
    }

    private static void SetAlarm(SimulatedCluster simulation, bool isRaised)
    {
        simulation.Alarms.Clear();
        simulation.Alarms.AddRange(isRaised ? ["NOSPACE"] : []);
        simulation.ServiceState = isRaised ? "ReadsOnly" : "Serves";
        simulation.Sentence = isRaised ? "serves reads only: NOSPACE" : "serves, and 1 may fail";
    }

    private static void Recover(SimulatedCluster simulation)
    {
        SetAlarm(simulation, isRaised: false);
        foreach (var pod in simulation.Pods.Values)
        {
            pod.Set(PodState.Ready, simulation.Now);
        }

        foreach (var claim in simulation.Objects.OfType<V1PersistentVolumeClaim>())
        {
            claim.Metadata.DeletionTimestamp = null;
        }

        simulation.Run();
    }

    // Returns whether a write would be accepted.
    private static bool CheckAvailability(SimulatedCluster simulation)
    {
        var status = simulation.Cluster.Status;
        var leads = simulation.Pods.Values.Any(pod => pod.Node == simulation.Leader && Runs(pod));
        if (leads && simulation.Alarms.Count == 0 && HasAllRoles(simulation, lostHost: null))
        {
            return true;
        }

        var degraded = status.Find("Degraded")!;
        Assert.NotEqual("True", status.Find("Ready")!.Status);
        Assert.NotEqual("True", status.Find("QuorumAvailable")!.Status);
        Assert.NotEqual("False", degraded.Status);
        if (simulation.Pods.Values.All(pod => pod.State != PodState.Unheard))
        {
            var causes = simulation.Pods.Values.Where(pod => !Works(simulation, pod)).SelectMany(pod => new[] { pod.Node, pod.Name })
                .Concat(simulation.Alarms)
                .Concat(leads ? [] : ["no proposer leads"]);
            Assert.Equal("True", degraded.Status);
            Assert.True(causes.Any(cause => degraded.Message.Contains(cause, StringComparison.Ordinal)), degraded.Message);
            Assert.Equal(status.Acceptors!.Voting <= simulation.Acceptors.Members.Count / 2, degraded.Reason == "QuorumLost");
            Assert.DoesNotContain("may fail", status.Service ?? "", StringComparison.Ordinal);
        }

        return false;
    }

    private static void CheckHosts(SimulatedCluster simulation)
    {
        var status = simulation.Cluster.Status;
        foreach (var host in simulation.Pods.Values.Select(pod => pod.Host))
        {
            Assert.True(status.Service != "serves, and 1 may fail" || HasAllRoles(simulation, host), $"{host} may not fail.");
            Assert.True(status.Acceptors!.FaultTolerance == 0 || HasQuorum(simulation, host), $"The quorum needs {host}.");
        }
    }

    // A claim that is being deleted goes with its pod.
    private static void CheckAdvice(SimulatedCluster simulation, Plan plan)
    {
        var cluster = simulation.Cluster;
        var texts = plan.Waits.Select(wait => (wait.Reason, wait.Message))
            .Concat(cluster.Status.Conditions.Select(condition => (condition.Reason, condition.Message)))
            .Select(said => $"{said.Message} {NextSteps.For(cluster, said.Reason, said.Message)}");
        var advice = string.Join('\n', texts);
        var deleted = Deletion().Matches(advice).Select(match => match.Groups[1].Value)
            .Concat([.. cluster.Status.Acceptors!.RetiredClaims ?? [], .. cluster.Status.Learners!.RetiredClaims ?? []])
            .ToHashSet();
        var learners = simulation.PodsWith("learner");
        var lost = learners.FindAll(pod => ClaimOf(simulation, pod) is var claim
            && (deleted.Contains(claim.Name()) || (deleted.Contains(pod.Name) && claim.DeletionTimestamp() is not null)));

        Assert.True(lost.Count == 0 || learners.Except(lost).Any(pod => Works(simulation, pod)), advice);
    }

    private static bool HasAllRoles(SimulatedCluster simulation, string? lostHost) => HasQuorum(simulation, lostHost)
        && simulation.PodsWith("proposer").Exists(pod => pod.Host != lostHost && Runs(pod))
        && simulation.PodsWith("learner").Exists(pod => pod.Host != lostHost && Works(simulation, pod))
        && simulation.PodsWith("client").Exists(pod => pod.Host != lostHost && Works(simulation, pod));

    private static bool HasQuorum(SimulatedCluster simulation, string? lostHost) =>
        simulation.Pods.Values.Count(pod => pod.Host != lostHost && Runs(pod) && simulation.Acceptors.Members.ContainsValue(pod.Disk))
        > simulation.Acceptors.Members.Count / 2;

    private static bool Runs(SimulatedPod pod) => pod.IsResponding || pod.State == PodState.Unheard;

    private static bool Works(SimulatedCluster simulation, SimulatedPod pod) =>
        pod.State is PodState.Ready or PodState.Unheard && simulation.Acceptors.FaultOf(pod) is null;

    private static V1PersistentVolumeClaim ClaimOf(SimulatedCluster simulation, SimulatedPod pod) =>
        simulation.Find<V1PersistentVolumeClaim>(pod.Claim ?? $"data-{pod.Name}");

    [GeneratedRegex(@"[Dd]elete (?:pvc|pod|the claim and the pod) ([-\w]+)")]
    private static partial Regex Deletion();
}
