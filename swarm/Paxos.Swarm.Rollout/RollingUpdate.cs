using System.Diagnostics;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Deployment.Changing;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>What a rolling update changes about the nodes of a stack.</summary>
internal interface IRollingUpdateTarget
{
    /// <summary>The desired state, as the end of the sentence <c>learner1 does not run …</c>.</summary>
    public string Goal { get; }

    /// <summary>Whether the service is already up to date.</summary>
    public bool IsCurrent(StackService service, IReadOnlyList<StackService> all, SwarmHosts hosts);

    /// <summary>What changes about a service, in a few words.</summary>
    public string Describe(StackService service);

    /// <summary>Changes or removes a service.</summary>
    /// <param name="constraints">Further constraints for the next container; the caller removes them later.</param>
    public Task ChangeAsync(StackService service, IReadOnlyList<string> constraints, CancellationToken cancellationToken);
}

/// <summary>Changes a stack node by node, in the order of <see cref="RollingUpdatePlan"/>.</summary>
/// <remarks>
/// Used by <c>paxosctl swarm deploy</c> and <c>upgrade</c>. Each node is a Docker Swarm service of its own, so Swarm cannot order their
/// updates. Each round reads the stack again, waits until a node can stop safely, transfers the leadership if that node leads, changes its
/// service, and waits for its new container.
/// </remarks>
/// <param name="allowDowntime">Whether an acceptor may be replaced although writes stop until it is back.</param>
internal sealed class RollingUpdate(
    RolloutContext context, DockerCli docker, string stack, StackAccess access, IRollingUpdateTarget target, bool allowDowntime)
{
    /// <summary>A node is changed again only when another node has moved to its host meanwhile.</summary>
    private const int AttemptsMax = 3;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Swarm replaces a container within seconds, or not at all when the change needs no new container.</summary>
    private static readonly TimeSpan RestartTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Longer than a container may take to stop: until then it keeps its ports, and no host is free for the next one.</summary>
    private static readonly TimeSpan SchedulingTimeout = TimeSpan.FromSeconds(30);

    private readonly IProgressLine progress = context.Reporter.StartProgress();
    private readonly RollingFacts facts = new(target);

    /// <summary>Whether the cluster said before the update that it does not serve.</summary>
    public bool IsDown { get; init; }

    /// <summary>Updates all nodes that need it, and returns their number.</summary>
    /// <param name="timeout">The longest time for each node, and for the other nodes to become ready before it.</param>
    /// <exception cref="CommandFailure">A node may not be replaced, or does not come back.</exception>
    public async Task<int> RunAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var updateCounts = new Dictionary<string, int>(StringComparer.Ordinal);
        while (true)
        {
            var services = await StackState.ReadExistingAsync(docker, stack, cancellationToken);
            var hosts = await SwarmHosts.ReadAsync(docker, cancellationToken);
            using var members = new StackMembers(context, services, hosts, access);
            if (await WaitForNextAsync(members, services, hosts, timeout, cancellationToken) is not var (next, nextLeader))
            {
                progress.End();
                return updateCounts.Count;
            }

            var service = services.Single(service => service.Node == next.Name);
            updateCounts[next.Name] = updateCounts.GetValueOrDefault(next.Name) + 1;
            if (updateCounts[next.Name] > AttemptsMax)
            {
                progress.End();
                throw CommandFailure.Rejected(
                    $"{next.Name} was changed {AttemptsMax} times and still differs from the desired state: {target.Describe(service)}. "
                    + "Something else seems to change it back. The rolling update has stopped. Compare: docker service inspect "
                    + $"{service.Name}");
            }

            if (next.IsLeader)
            {
                await members.TransferLeadershipAsync(next.Name, nextLeader ?? "", progress, cancellationToken);
            }

            await ChangeAsync(service, services, hosts, timeout, cancellationToken);
            facts.NoteReplaced(next.Name);
        }
    }

    private async Task<RollingUpdateStep.Replace?> WaitForNextAsync(
        StackMembers members, IReadOnlyList<StackService> services, SwarmHosts hosts, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            var rules = await facts.ReadAsync(members, services, hosts, cancellationToken);

            // A node that has become ready in time still has to settle.
            var limit = rules.FindPause()?.Cause == PauseCause.Settling ? timeout + RollingRules.ReadyTimeMin : timeout;
            switch (RollingUpdatePlan.Next(rules, allowDowntime, IsDown))
            {
                case RollingUpdateStep.Finish:
                    return null;
                case RollingUpdateStep.Replace replace:
                    return replace;
                case RollingUpdateStep.Reject rejection:
                    throw CommandFailure.Rejected(rejection.Reason);
                case RollingUpdateStep.Wait wait when clock.Elapsed > limit:
                    progress.End();
                    throw CommandFailure.Rejected($"The rolling update has stopped: {wait.Reason} {members.Failure}".TrimEnd()
                        + " Fix that and run the same command again.");
                case RollingUpdateStep.Wait wait:
                    progress.Show($"Waiting: {wait.Reason}");
                    break;
            }

            await Task.Delay(PollInterval, cancellationToken);
            services = await StackState.ReadExistingAsync(docker, stack, cancellationToken);
        }
    }

    private async Task ChangeAsync(
        StackService service, IReadOnlyList<StackService> all, SwarmHosts hosts, TimeSpan timeout, CancellationToken cancellationToken)
    {
        string[] constraints = [.. CrowdedHosts(service, all, hosts).Select(host => $"node.id != {host}")];
        progress.Show($"{service.Node}: {target.Describe(service)}.");
        await target.ChangeAsync(service, constraints, cancellationToken);
        var clock = Stopwatch.StartNew();
        while (true)
        {
            var services = await StackState.ReadAsync(docker, stack, cancellationToken);
            if (services.FirstOrDefault(other => other.Node == service.Node) is not { } current)
            {
                return;
            }

            var isNewTask = current.Task.Id != service.Task.Id;
            if (current.Task.Runs && (isNewTask || clock.Elapsed > RestartTimeout))
            {
                await RemoveConstraintsAsync(service, constraints, cancellationToken);
                return;
            }

            if (constraints.Length > 0 && current.Task.FindsNoHost && clock.Elapsed > SchedulingTimeout)
            {
                // It is better to share a host with another node of the role than not to run.
                await RemoveConstraintsAsync(service, constraints, cancellationToken);
                constraints = [];
            }

            if ((isNewTask && current.UpdatePaused) || clock.Elapsed > timeout)
            {
                await RemoveConstraintsAsync(service, constraints, cancellationToken);
                throw CreateFailure(current, timeout);
            }

            await Task.Delay(PollInterval, cancellationToken);
        }
    }

    // The hosts to avoid, because they run more nodes of this role than another host does. Nodes with a disk never move.
    private static IReadOnlyList<string> CrowdedHosts(StackService service, IReadOnlyList<StackService> all, SwarmHosts hosts) =>
        service.HasDisk ? [] : Spreading.FindCrowded(hosts.AvailableFor(service.Constraints), service.HostsOfOthers(all));

    // Removing the temporary constraints restarts nothing, and lets Swarm reschedule the node on any host later.
    private async Task RemoveConstraintsAsync(StackService service, string[] constraints, CancellationToken cancellationToken)
    {
        if (constraints.Length > 0)
        {
            string[] options = [.. constraints.SelectMany(constraint => new[] { "--constraint-rm", constraint })];
            await docker.RunAsync(["service", "update", "--detach", "--quiet", .. options, service.Name], cancellationToken);
        }
    }

    private CommandFailure CreateFailure(StackService current, TimeSpan timeout)
    {
        progress.End();
        var when = current.UpdatePaused ? "and Swarm has paused its update" : $"after {timeout.TotalSeconds:0} s";
        return CommandFailure.Unreachable(
            $"{current.Node} does not run {target.Goal} {when}: {current.Task.State}. {current.Task.Error} The rolling update has "
            + $"stopped. Fix the node and run the same command again, or roll back: docker service rollback {current.Name}");
    }
}
