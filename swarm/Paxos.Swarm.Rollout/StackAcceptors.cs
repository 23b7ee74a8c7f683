using Paxos.Administration.Failures;
using Paxos.Administration.Reconfiguring;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;
using static Paxos.Swarm.Rollout.Planning.AcceptorChanges;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Carries out <see cref="AcceptorChanges"/>. A service is created before its acceptor joins, and removed once its disk is no longer
/// needed. Each step is derived from the current state, so an interrupted run can be repeated.
/// </summary>
/// <remarks>
/// A member is identified by its disk, and Swarm volumes are local, so an acceptor on another host must join again with an empty volume.
/// First the number is adjusted: start the new services, ask the leader for one membership change, and remove the surplus services. Then
/// the running acceptors that must change hosts move, with one membership change each.
/// </remarks>
internal sealed class StackAcceptors(RolloutContext context, DockerCli docker, StackChange change, StepWait wait)
{
    /// <summary>Whether a service or the set of acceptors was changed.</summary>
    public bool HasChanged { get; private set; }

    private StackDifference Difference => change.Difference;

    private SwarmHosts Hosts => Difference.Hosts;

    /// <summary>Returns false without changes if no leader is reachable and the deployment does not need one.</summary>
    /// <exception cref="CommandFailure">A change is refused, needs a leader, or does not end in time.</exception>
    public async Task<bool> TryRunAsync(StackAccess access, bool allowDowntime, CancellationToken cancellationToken)
    {
        using var members = new StackMembers(context, Difference.Services, Hosts, access);
        var leader = await members.AskLeaderAsync(cancellationToken);
        if (Plan(Difference, leader, allowDowntime) is not { } changes)
        {
            return false;
        }

        await ResizeAsync(members, leader.Acceptors!, changes, cancellationToken);
        foreach (var acceptor in changes.Moving)
        {
            // A node that has moved has taken its client port to another host.
            using var currentMembers = new StackMembers(context, await change.ReadServicesAsync(cancellationToken), Hosts, access);
            await MoveAsync(currentMembers, acceptor, cancellationToken);
        }

        return true;
    }

    private async Task ResizeAsync(StackMembers members, AcceptorsState state, AcceptorChanges changes, CancellationToken cancellationToken)
    {
        foreach (var acceptor in ListDesired(Difference.Stack).Except(changes.Moving).Except(changes.Starting))
        {
            await AcceptorVolumes.RecordAsync(docker, acceptor, Hosts, cancellationToken);
        }

        var surplus = Difference.Surplus(NodeNames.Acceptor);
        if (changes.Joining.Count == 0 && surplus.Count == 0 && state.HasNames(ListMembers(Difference.Stack, state)))
        {
            return;
        }

        await StartAsync(changes.Starting, cancellationToken);
        await AdmitAsync(members.Acceptors, changes.Joining, cancellationToken);
        if (surplus.Count > 0)
        {
            await PrepareRemovalAsync(members, surplus, cancellationToken);
            await change.RemoveAsync(surplus, cancellationToken);
            wait.Report($"Removed {string.Join(", ", surplus.Select(it => it.Node))}. Their volumes are kept; you can delete them.");
        }
    }

    // In the Combined layout an acceptor has all roles, so it may be the leader and hold the only snapshot of the trimmed log.
    private async Task PrepareRemovalAsync(StackMembers members, IReadOnlyList<StackService> leaving, CancellationToken cancellationToken)
    {
        var staying = ListDesired(Difference.Stack).Select(plan => plan.Name).Except(leaving.Select(service => service.Node)).ToList();
        if (staying.Count == 0 || !leaving.Any(service => service.Roles.Contains(NodeNames.Learner)))
        {
            return;
        }

        var copies = await wait.UntilCopiesAsync(members, staying, needed: (staying.Count / 2) + 1, cancellationToken);
        foreach (var service in leaving)
        {
            if ((await members.ReadNodeAsync(service, cancellationToken)).IsLeader)
            {
                await members.TransferLeadershipAsync(service.Node, copies[0], wait.Progress, cancellationToken);
            }
        }
    }

    private async Task MoveAsync(StackMembers members, ServicePlan acceptor, CancellationToken cancellationToken)
    {
        var leader = members.Acceptors;
        await wait.UntilAsync(
            async () =>
            {
                var state = await leader.ReadCompleteAsync(wait.Timeout, cancellationToken);
                return state.Names.FirstOrDefault(name => name != acceptor.Name && state.DiskOf(name) is not { Answers: true }) is { } down
                    ? $"{acceptor.Name} can move only while all other acceptors vote, and {down} does not"
                    : null;
            },
            cancellationToken);
        var service = Difference.ServiceOf(acceptor)!;
        await PrepareRemovalAsync(members, [service], cancellationToken);
        wait.Report($"{acceptor.Name} moves from {Hosts.NameOf(service.Task.Host)} to another host.");
        await StartAsync([acceptor], cancellationToken);
        await AdmitAsync(leader, [acceptor], cancellationToken);
    }

    private async Task StartAsync(IReadOnlyList<ServicePlan> acceptors, CancellationToken cancellationToken)
    {
        foreach (var acceptor in acceptors)
        {
            await AcceptorVolumes.RecordAsync(docker, acceptor, Hosts, cancellationToken);
        }

        await change.StartAsync([.. acceptors.Select(acceptor => acceptor.AsJoining())], wait, cancellationToken);
    }

    // Adds the joining acceptors by a membership change, which starts a new epoch. A blank disk is an empty one that can join.
    private async Task AdmitAsync(AcceptorsConnection leader, IReadOnlyList<ServicePlan> joining, CancellationToken cancellationToken)
    {
        HasChanged = true;
        var state = await WaitForDisksAsync(
            leader, joining, (state, it) => IsReachable(state, it) || HasRemovedDisk(state, it), cancellationToken);
        if (joining.Where(acceptor => HasRemovedDisk(state, acceptor)).ToArray() is [_, ..] withRemovedDisk)
        {
            foreach (var acceptor in withRemovedDisk)
            {
                wait.Report($"The volume {acceptor.Cluster}_{acceptor.Volume} belongs to a removed member, and can be deleted. "
                    + $"{acceptor.Name} gets a new volume.");
            }

            await StartAsync([.. withRemovedDisk.Select(acceptor => acceptor.OnNewVolume(state.Epoch + 1))], cancellationToken);
            state = await WaitForDisksAsync(leader, joining, IsReachable, cancellationToken);
        }

        var request = ChangeRequests.Set(state, ListMembers(Difference.Stack, state));
        request.Replace.AddRange(request.Names.Intersect(state.Names).Where(name => state.Find(name, AcceptorStanding.Blank) is not null));
        if (request.Replace.Count > 0 || !state.HasNames(request.Names))
        {
            var decided = await leader.ChangeAsync(state, request, wait.Timeout, cancellationToken);
            var complete = await leader.WaitAsync(decided.Epoch, AcceptorsPhase.Complete, wait.Timeout, cancellationToken);
            wait.Report(complete.Summarise());
        }
    }

    private async Task<AcceptorsState> WaitForDisksAsync(
        AcceptorsConnection leader,
        IReadOnlyList<ServicePlan> joining,
        Func<AcceptorsState, ServicePlan, bool> isDiskReady,
        CancellationToken cancellationToken)
    {
        AcceptorsState state = new();
        await wait.UntilAsync(
            async () =>
            {
                state = await leader.ReadCompleteAsync(wait.Timeout, cancellationToken);
                return joining.FirstOrDefault(acceptor => !isDiskReady(state, acceptor)) is { } absent
                    ? $"{absent.Name} has not contacted the leader with an empty disk (docker service logs {absent.Cluster}_{absent.Name})"
                    : null;
            },
            cancellationToken);
        return state;
    }
}
