using System.Globalization;
using Paxos.Administration.Failures;
using Paxos.Administration.Reconfiguring;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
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

        await ResizeAsync(members, AcceptorsReport.From(leader.Acceptors!), changes, cancellationToken);
        foreach (var acceptor in changes.Moving)
        {
            // A node that has moved has taken its client port to another host.
            using var currentMembers = new StackMembers(context, await change.ReadServicesAsync(cancellationToken), Hosts, access);
            await MoveAsync(currentMembers, acceptor, cancellationToken);
        }

        return true;
    }

    private async Task ResizeAsync(
        StackMembers members, AcceptorsReport report, AcceptorChanges changes, CancellationToken cancellationToken)
    {
        foreach (var acceptor in ListDesired(Difference.Stack).Except(changes.Moving).Except(changes.Starting))
        {
            await AcceptorVolumes.RecordAsync(docker, acceptor, Hosts, cancellationToken);
        }

        var surplus = Difference.Surplus(NodeNames.Acceptor);
        if (surplus.Count == 0 && ToChange(Difference.Stack, report, changes.Joining).IsDone(report))
        {
            return;
        }

        await StartAsync(changes.Starting, cancellationToken);
        await AdmitAsync(members, changes.Joining, cancellationToken);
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

        var setting = ListDesired(Difference.Stack)[0].Environment.GetValueOrDefault(NodeImage.VariableOf("trim-copies"), "1");
        var needed = Quorums.CopiesToKeep(staying.Count, int.Parse(setting, CultureInfo.InvariantCulture));
        var copies = await wait.UntilCopiesAsync(members, staying, needed, cancellationToken);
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
        await wait.UntilAsync(
            async () =>
            {
                var report = await ReadAsync(members, cancellationToken);
                return report.Names.FirstOrDefault(name => name != acceptor.Name && !report.Votes(name)) is { } down
                    ? $"{acceptor.Name} can move only while all other acceptors vote, and {down} does not"
                    : null;
            },
            cancellationToken);
        var service = Difference.ServiceOf(acceptor)!;
        await PrepareRemovalAsync(members, [service], cancellationToken);
        wait.Report($"{acceptor.Name} moves from {Hosts.NameOf(service.Task.Host)} to another host.");
        await StartAsync([acceptor], cancellationToken);
        await AdmitAsync(members, [acceptor], cancellationToken);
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
    private async Task AdmitAsync(StackMembers members, IReadOnlyList<ServicePlan> joining, CancellationToken cancellationToken)
    {
        HasChanged = true;
        var report = await WaitForDisksAsync(members, joining, acceptsRemoved: true, cancellationToken);
        if (joining.Where(acceptor => report.HasRemovedDisk(acceptor.Name)).ToArray() is [_, ..] withRemovedDisk)
        {
            foreach (var acceptor in withRemovedDisk)
            {
                wait.Report($"The volume {acceptor.Cluster}_{acceptor.Volume} belongs to a removed member, and can be deleted. "
                    + $"{acceptor.Name} gets a new volume.");
            }

            await StartAsync([.. withRemovedDisk.Select(acceptor => acceptor.OnNewVolume((uint)report.Epoch + 1))], cancellationToken);
            report = await WaitForDisksAsync(members, joining, acceptsRemoved: false, cancellationToken);
        }

        string[] clients = [.. Difference.Services.Where(it => it.Roles.Contains(NodeNames.Client)).Select(it => it.Node)];
        var run = new AcceptorChangeRun(members.OwnConnection, context.Reporter, clients);
        if (await run.RunAsync(ToChange(Difference.Stack, report, joining), wait.Timeout, cancellationToken) is { } complete)
        {
            wait.Report(complete.Summarise());
        }
    }

    private async Task<AcceptorsReport> WaitForDisksAsync(
        StackMembers members, IReadOnlyList<ServicePlan> joining, bool acceptsRemoved, CancellationToken cancellationToken)
    {
        AcceptorsReport? report = null;
        await wait.UntilAsync(
            async () =>
            {
                report = await ReadAsync(members, cancellationToken);
                return joining.FirstOrDefault(acceptor => !IsHeard(report, acceptor.Name)) is { } absent
                    ? $"{absent.Name} has not contacted the leader with an empty disk (docker service logs {absent.Cluster}_{absent.Name})"
                    : null;
            },
            cancellationToken);
        return report!;

        bool IsHeard(AcceptorsReport now, string name) =>
            now.Votes(name) || now.IsBlank(name) || (acceptsRemoved && now.HasRemovedDisk(name));
    }

    private async Task<AcceptorsReport> ReadAsync(StackMembers members, CancellationToken cancellationToken) =>
        AcceptorsReport.From(await members.Acceptors.ReadCompleteAsync(wait.Timeout, cancellationToken));
}
