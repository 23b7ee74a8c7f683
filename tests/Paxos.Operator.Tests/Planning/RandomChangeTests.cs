using k8s.Models;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>
/// Resizes, moves, losses and updates in any order, with an operator that does only a part of each plan. The simulation itself fails a
/// change that a leader would refuse, and the removal of a disk that is needed.
/// </summary>
public sealed class RandomChangeTests
{
    public static TheoryData<NodeLayout, int> Seeds => SimulatedClusters.InBothLayouts(TestRun.Seeds(TestRun.IsLong ? 40 : 1));

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Area", "slow")]
    public void No_voter_is_stopped_during_a_change_and_the_cluster_ends_as_the_spec_says(NodeLayout layout, int seed)
    {
        var random = new Random(seed);
        var simulation = SimulatedClusters.Settled(layout);
        var acceptors = simulation.Acceptors;
        for (var step = 0; step < 50; step++)
        {
            Disturb(simulation, random);
            simulation.PlanAndReport();
            foreach (var action in simulation.Plan().Actions.Where(action => action is ApplyObject { IsNew: true } || random.Next(5) > 0))
            {
                if (action is DeletePod delete && simulation.Pods[delete.Pod].Disk is var disk && acceptors.IsNeeded(disk)
                    && acceptors.Answers(disk))
                {
                    Assert.True(acceptors.Phase == ChangePhase.Complete && delete.Reason != Reasons.ClaimReplaced, $"{step}: {delete}");
                }

                simulation.Execute(action);
            }

            simulation.MakePods();
            simulation.StartPods();
            acceptors.Advance();
            simulation.Now += TimeSpan.FromSeconds(random.Next(1, 40));
        }

        simulation.Run(20);
        AdmitRecreatedClaims(simulation);
        simulation.Run();

        Assert.True(simulation.Cluster.Status.Phase == "Ready", simulation.Condition("Ready").Message);
        Assert.Equal(simulation.Cluster.Spec.Acceptors.Replicas, acceptors.Members.Values.Count(acceptors.Answers));
        Assert.Equal(
            acceptors.Members.Keys.Select(name => simulation.PodOf(name).Claim).Order(),
            simulation.Objects.OfType<V1PersistentVolumeClaim>()
                .Where(claim => claim.GetLabel("paxos.dev/role") == "acceptor" && claim.GetLabel("paxos.dev/retired") is null)
                .Select(claim => claim.Name()).Order());
        Assert.NotEmpty(acceptors.Changes);
    }

    // A claim that is lost just as its acceptor joins is made again as a newcomer's. The cluster admits that disk after its own delay.
    private static void AdmitRecreatedClaims(SimulatedCluster simulation)
    {
        var acceptors = simulation.Acceptors;
        var made = simulation.Done.OfType<ApplyObject>().Where(apply => apply.IsNew).Select(apply => apply.Target.Name())
            .Concat(simulation.Done.OfType<ReplaceClaim>().Select(replace => replace.Target.Name())).ToList();
        var blank = acceptors.Members.Keys.Select(simulation.PodOf)
            .Where(pod => acceptors.FaultOf(pod) == "Blank" && made.Count(name => name == pod.Claim) > 1)
            .Select(pod => pod.Node).ToList();
        if (blank.Count > 0)
        {
            acceptors.Change(new ChangeAcceptors("", acceptors.Changes.Count, [.. acceptors.Members.Keys], blank));
        }
    }

    private static void Disturb(SimulatedCluster simulation, Random random)
    {
        var members = simulation.Acceptors.Members;
        var voters = members.Where(member => simulation.Acceptors.Answers(member.Value)).Select(member => member.Key).ToList();
        var pod = simulation.PodOf(voters[random.Next(voters.Count)]);
        var hasSpare = voters.Count - 1 > members.Count / 2;
        switch (random.Next(14))
        {
            case 0 or 1:
                simulation.Resize(random.Next(simulation.Cluster.Spec.IsCombined ? 3 : 4) * 2 + 1);
                break;
            case 2:
                simulation.AskToMove(pod.Claim!);
                break;
            case 3:
                simulation.Edit(spec => spec with { Version = $"0.8.{random.Next(3)}" });
                break;
            case 4 when hasSpare:
                simulation.LoseClaim(pod.Node);
                break;
            case 5 when hasSpare:
                simulation.Acceptors.Quarantined.Add(pod.Disk);
                break;
            case 6 when hasSpare:
                pod.Set(PodState.Silent, simulation.Now);
                simulation.Leader = simulation.Leader == pod.Node ? null : simulation.Leader;
                break;
            case 7:
                simulation.Leader = null;
                break;
        }
    }
}
