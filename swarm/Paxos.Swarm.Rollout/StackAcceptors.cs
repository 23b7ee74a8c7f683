using System.Diagnostics;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Reconfiguring;
using Paxos.Cli.Streams;
using Paxos.Node.Protos;
using Paxos.Operator.Api.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Reconciles the number and hosts of a running stack's acceptors with the resource. A service is created before its acceptor joins, and
/// removed once its disk is no longer needed. Each step is derived from the current state, so an interrupted run can be repeated.
/// </summary>
/// <remarks>
/// Acceptors are the voting members, the stack is the cluster's Docker Swarm services, and the resource is its PaxosCluster file. A member
/// is identified by its disk, and Swarm volumes are local, so an acceptor on another host must join again with an empty volume. First the
/// number is adjusted: start the new services, ask the leader for one membership change, and remove the surplus services. Then the running
/// acceptors that must change hosts move, with one membership change each.
/// </remarks>
/// <param name="services">The services as they are at the start.</param>
/// <param name="timeout">The longest time for each step.</param>
internal sealed class StackAcceptors(
    CommandContext context, DockerCli docker, StackChange change, IReadOnlyList<StackService> services, SwarmHosts hosts, TimeSpan timeout)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private readonly ProgressLine progress = new(context.Environment);
    private readonly ServicePlan[] desired = [.. change.Stack.Services.Where(service => service.Role == NodeNames.Acceptor)];

    /// <summary>Whether a service or the set of acceptors was changed.</summary>
    public bool HasChanged { get; private set; }

    private IReadOnlyList<StackService> Surplus => change.SurplusAcceptors(services);

    /// <summary>Returns false without changes if no leader is reachable and the deployment does not need one.</summary>
    /// <exception cref="CommandFailure">A change is refused, needs a leader, or does not end in time.</exception>
    public async Task<bool> TryRunAsync(StackAccess access, string version, bool allowDowntime, CancellationToken cancellationToken)
    {
        using var members = new StackMembers(context, services, hosts, access);
        AcceptorsState state;
        try
        {
            state = VersionSettings.ChangesAcceptors(version)
                ? await members.ReadAcceptorsAsync(cancellationToken)
                : throw CommandFailure.Rejected(
                    $"This requires version 0.3.0 or later, and the nodes run {version}. Run paxosctl swarm upgrade first.");
        }
        catch (CommandFailure failure)
        {
            CheckWithoutLeader(failure, allowDowntime);
            return false;
        }

        // Running members that must change hosts; they move one at a time, unresponsive ones first. Answers means that the acceptor
        // responds to the leader.
        ServicePlan[] moving =
        [
            .. desired.Where(it => MustMove(it) && state.DiskOf(it.Name) is { } disk && (disk.Answers || ServiceOf(it)!.Task.Runs))
                .OrderBy(acceptor => state.DiskOf(acceptor.Name)!.Answers),
        ];
        if (moving.Length > 0 && desired.Length < 3 && !allowDowntime)
        {
            throw CommandFailure.Rejected($"{Join(moving)} would move to an empty volume, but with {desired.Length} acceptors the quorum "
                + "needs all of them. Scale to 3 acceptors first; or stop the node, copy its volume to the new host, and add "
                + "--allow-downtime.");
        }

        try
        {
            await ResizeAsync(members, state, [.. desired.Except(moving)], cancellationToken);
            foreach (var acceptor in moving)
            {
                // A node that has moved has taken its client port to another host.
                var currentServices = await StackState.ReadExistingAsync(docker, change.Stack.Cluster, cancellationToken);
                using var currentMembers = new StackMembers(context, currentServices, hosts, access);
                await MoveAsync(currentMembers, acceptor, cancellationToken);
            }
        }
        finally
        {
            progress.End();
        }

        return true;
    }

    // Missing services may be recreated without a leader, because the cluster may need them to elect one.
    private void CheckWithoutLeader(CommandFailure failure, bool allowDowntime)
    {
        var isGrowing = desired.Any(acceptor => ServiceOf(acceptor) is null)
            && !services.Any(service => KeptSettings.ListsAcceptors(service.Spec, desired.Length));
        if (isGrowing || Surplus.Count > 0)
        {
            throw new CommandFailure(failure.ExitCode, $"spec.acceptors.replicas is {desired.Length} and the stack has "
                + $"{services.Count(service => service.Role == NodeNames.Acceptor)}, which only the cluster's leader can change. "
                + $"{failure.Message} No service was changed.");
        }

        if (!allowDowntime && desired.Where(acceptor => MustMove(acceptor) && ServiceOf(acceptor)!.Task.Runs).ToArray() is [_, ..] moving)
        {
            throw new CommandFailure(failure.ExitCode, $"{Join(moving)} would move to an empty volume, which only the cluster's leader can "
                + $"admit. {failure.Message} If the new host has the acceptor's volume, pass --allow-downtime.");
        }
    }

    // Moved acceptors that are already down, for example after a host loss, join in the same membership change as new ones.
    private async Task ResizeAsync(StackMembers members, AcceptorsState state, ServicePlan[] others, CancellationToken cancellationToken)
    {
        ServicePlan[] starting = [.. others.Where(acceptor => ServiceOf(acceptor) is null || MustMove(acceptor))];
        ServicePlan[] joining = [.. starting.Union(others.Where(it => !state.Names.Contains(it.Name) || HasRemovedDisk(state, it)))];
        if (TargetNames(state).Count() > state.Names.Count
            && others.Except(joining).Where(it => !IsReachable(state, it)).ToArray() is [_, ..] down)
        {
            throw CommandFailure.Rejected($"Acceptors can be added only while all members vote, and {Join(down)} cannot. No service was "
                + "changed. Repair that first; 'paxosctl swarm status' shows the tasks.");
        }

        foreach (var acceptor in others.Except(starting))
        {
            await AcceptorVolumes.RecordAsync(docker, acceptor, hosts, cancellationToken);
        }

        if (joining.Length == 0 && Surplus.Count == 0 && state.HasNames(TargetNames(state)))
        {
            return;
        }

        await StartAsync(starting, cancellationToken);
        await AdmitAsync(members.Acceptors, joining, cancellationToken);
        if (Surplus.Count > 0)
        {
            await PrepareRemovalAsync(members, Surplus, cancellationToken);
            await change.RemoveAsync(Surplus, cancellationToken);
            Report($"Removed {string.Join(", ", Surplus.Select(service => service.Node))}. Their volumes are kept; you can delete them.");
        }
    }

    // In the Combined layout an acceptor has all roles, so it may be the leader and hold the only snapshot of the trimmed log.
    private async Task PrepareRemovalAsync(StackMembers members, IReadOnlyList<StackService> leaving, CancellationToken cancellationToken)
    {
        var staying = desired.Select(acceptor => acceptor.Name).Except(leaving.Select(service => service.Node)).ToList();
        if (staying.Count == 0 || !leaving.Any(service => service.Roles.Contains(NodeNames.Learner)))
        {
            return;
        }

        var clock = Stopwatch.StartNew();
        IReadOnlyList<string> copies = [];
        await WaitAsync(
            async () =>
            {
                copies = await members.FindCopiesAsync(staying, clock.Elapsed, cancellationToken);
                return copies.Count > staying.Count / 2 ? null : "there is no complete copy of the store on "
                    + $"{string.Join(", ", staying.Except(copies))}";
            },
            cancellationToken);
        foreach (var service in leaving)
        {
            if ((await members.ReadStateAsync(service, cancellationToken)).IsLeader)
            {
                await members.TransferLeadershipAsync(service.Node, copies[0], progress, cancellationToken);
            }
        }
    }

    private async Task MoveAsync(StackMembers members, ServicePlan acceptor, CancellationToken cancellationToken)
    {
        var leader = members.Acceptors;
        await WaitAsync(
            async () =>
            {
                var state = await leader.ReadCompleteAsync(timeout, cancellationToken);
                return state.Names.FirstOrDefault(name => name != acceptor.Name && state.DiskOf(name) is not { Answers: true }) is { } down
                    ? $"{acceptor.Name} can move only while all other acceptors vote, and {down} does not"
                    : null;
            },
            cancellationToken);
        await PrepareRemovalAsync(members, [ServiceOf(acceptor)!], cancellationToken);
        Report($"{acceptor.Name} moves from {hosts.NameOf(ServiceOf(acceptor)!.Task.Host)} to another host.");
        await StartAsync([acceptor], cancellationToken);
        await AdmitAsync(leader, [acceptor], cancellationToken);
    }

    // Returns when the new containers run: until then the leader may report on the old ones.
    private async Task StartAsync(ServicePlan[] acceptors, CancellationToken cancellationToken)
    {
        if (acceptors.Length == 0)
        {
            return;
        }

        foreach (var acceptor in acceptors)
        {
            await AcceptorVolumes.RecordAsync(docker, acceptor, hosts, cancellationToken);
        }

        var before = await StackState.ReadExistingAsync(docker, change.Stack.Cluster, cancellationToken);
        await change.StartAsync(acceptors.Select(acceptor => acceptor.AsJoining()), before, cancellationToken);
        await WaitAsync(
            async () => (await StackState.ReadExistingAsync(docker, change.Stack.Cluster, cancellationToken))
                .Where(current => acceptors.Any(acceptor => acceptor.Name == current.Node))
                .Where(current => !current.Task.Runs || before.Any(old => old.Node == current.Node && old.Task.Id == current.Task.Id))
                .Select(current => $"the new task of {current.Name} does not run yet {current.Task.Error}".TrimEnd())
                .FirstOrDefault(),
            cancellationToken);
    }

    // Adds the joining acceptors by a membership change, which starts a new epoch. A blank disk is an empty one that can join.
    private async Task AdmitAsync(AcceptorsConnection leader, ServicePlan[] joining, CancellationToken cancellationToken)
    {
        HasChanged = true;
        var state = await WaitForDisksAsync(
            leader, joining, (state, it) => IsReachable(state, it) || HasRemovedDisk(state, it), cancellationToken);
        if (joining.Where(acceptor => HasRemovedDisk(state, acceptor)).ToArray() is [_, ..] withRemovedDisk)
        {
            foreach (var acceptor in withRemovedDisk)
            {
                Report($"The volume {acceptor.Cluster}_{acceptor.Volume} belongs to a removed member, and can be deleted. {acceptor.Name} "
                    + "gets a new volume.");
            }

            await StartAsync([.. withRemovedDisk.Select(acceptor => acceptor.OnNewVolume(state.Epoch + 1))], cancellationToken);
            state = await WaitForDisksAsync(leader, joining, IsReachable, cancellationToken);
        }

        var request = ChangeRequests.Set(state, TargetNames(state));
        request.Replace.AddRange(request.Names.Intersect(state.Names).Where(name => state.Find(name, AcceptorStanding.Blank) is not null));
        if (request.Replace.Count > 0 || !state.HasNames(request.Names))
        {
            var decided = await leader.ChangeAsync(state, request, timeout, cancellationToken);
            if (state.Epoch == 0)
            {
                Report(AcceptorsOutput.FirstChangeIsFinal);
            }

            Report(AcceptorsOutput.Summarise(await leader.WaitAsync(decided.Epoch, AcceptorsPhase.Complete, timeout, cancellationToken)));
        }
    }

    private async Task<AcceptorsState> WaitForDisksAsync(
        AcceptorsConnection leader,
        ServicePlan[] joining,
        Func<AcceptorsState, ServicePlan, bool> isDiskReady,
        CancellationToken cancellationToken)
    {
        AcceptorsState state = new();
        await WaitAsync(
            async () =>
            {
                state = await leader.ReadCompleteAsync(timeout, cancellationToken);
                return joining.FirstOrDefault(acceptor => !isDiskReady(state, acceptor)) is { } absent
                    ? $"{absent.Name} has not contacted the leader with an empty disk (docker service logs {absent.Cluster}_{absent.Name})"
                    : null;
            },
            cancellationToken);
        return state;
    }

    private async Task WaitAsync(Func<Task<string?>> findObstacle, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        while (await findObstacle() is { } obstacle)
        {
            if (clock.Elapsed > timeout)
            {
                throw CommandFailure.Unreachable($"Timed out after {timeout.TotalSeconds:0} s: {obstacle}. Fix that and run the same "
                    + "command again, or undo the change by deploying the previous PaxosCluster file.");
            }

            progress.Show($"Waiting: {obstacle}.");
            await Task.Delay(PollInterval, cancellationToken);
        }

        progress.End();
    }

    private void Report(string sentence)
    {
        progress.Show(sentence);
        progress.End();
    }

    // The desired membership. It keeps members that run outside the stack, recognized by names other than "acceptor" plus one digit.
    private IEnumerable<string> TargetNames(AcceptorsState state) => desired.Select(acceptor => acceptor.Name)
        .Concat(state.Names.Where(name => name[..^1] != NodeNames.Acceptor || !char.IsAsciiDigit(name[^1])));

    private StackService? ServiceOf(ServicePlan acceptor) => services.FirstOrDefault(service => service.Node == acceptor.Name);

    private bool MustMove(ServicePlan acceptor) => ServiceOf(acceptor) is { } service
        && !service.Constraints.SequenceEqual(acceptor.Constraints)
        && !hosts.All.Any(host => host.Id == service.Task.Host && (hosts.All.Count == 1 || host.Satisfies(acceptor.Constraints)));

    private static bool IsReachable(AcceptorsState state, ServicePlan acceptor) =>
        state.DiskOf(acceptor.Name) is { Answers: true } || state.Find(acceptor.Name, AcceptorStanding.Blank) is not null;

    private static bool HasRemovedDisk(AcceptorsState state, ServicePlan acceptor) =>
        !IsReachable(state, acceptor) && state.Find(acceptor.Name, AcceptorStanding.Removed) is not null;

    private static string Join(IEnumerable<ServicePlan> acceptors) => string.Join(", ", acceptors.Select(acceptor => acceptor.Name));
}
