using Paxos.Administration.Failures;
using Paxos.Deployment.Nodes;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Brings a stack's services to their plans. Each step is derived from their current state, so an interrupted run can be repeated.
/// </summary>
/// <param name="observed">What the plan was made from.</param>
/// <param name="timeout">The longest time to wait for each node.</param>
internal sealed class StackServices(
    RolloutContext context, DockerCli docker, StackAccess access, StackObservation observed, bool allowDowntime, TimeSpan timeout)
{
    private readonly StepWait wait = new(context, timeout);

    /// <summary>Returns the services once they are ready.</summary>
    /// <param name="image">The build for services that have none yet.</param>
    /// <exception cref="CommandFailure">A step is refused, or does not end in time.</exception>
    public async Task<IReadOnlyList<StackService>> ApplyAsync(StackPlan stack, string image, CancellationToken cancellationToken)
    {
        // Membership changes come first, because the rolling update cannot proceed while an acceptor has an empty or removed disk.
        var change = await CompareAsync();
        var acceptors = new StackAcceptors(context, docker, change, wait);
        var isReconciled = change.Difference.Services.Count > 0
            && await acceptors.TryRunAsync(access, allowDowntime, cancellationToken);
        change = acceptors.HasChanged ? await CompareAsync() : change;
        var (added, relabelled) = (change.Difference.Added, change.Difference.Relabelled);
        await change.DeployAsync(added, cancellationToken);
        await change.ChangeWithoutRestartAsync(relabelled, cancellationToken);
        change = await MoveLearnersAsync(change, cancellationToken) ? await CompareAsync() : change;
        if (change.Difference.Restarted is [_, ..] restarted)
        {
            await RestartAsync(change, restarted, cancellationToken);
        }
        else if (added.Count + relabelled.Count == 0 && !acceptors.HasChanged)
        {
            context.Reporter.Warn("All services are up to date.");
        }

        // Volumes left by a removed stack may hold a different acceptor membership, which can be corrected only once the nodes run.
        return await new StackReadiness(context, docker, stack.Cluster, access)
            .WaitAsync(observed.Hosts, timeout, isReconciled ? null : ReconcileMembershipAsync, cancellationToken);

        async Task<StackChange> CompareAsync()
        {
            var services = await StackState.ReadAsync(docker, stack.Cluster, cancellationToken);
            return new(docker, new(stack, services, observed.Hosts, observed.Record), image);
        }

        async Task ReconcileMembershipAsync() =>
            await new StackAcceptors(context, docker, await CompareAsync(), wait)
                .TryRunAsync(access, allowDowntime, cancellationToken);
    }

    /// <summary>Waits until the nodes have stopped, because they would draw new ones of the same names into their cluster.</summary>
    public async Task RemoveAsync(string stack, IEnumerable<StackService> services, CancellationToken cancellationToken)
    {
        string[] names = [.. services.Select(service => service.Name)];
        await docker.RunAsync(["service", "scale", "--detach", .. names.Select(name => $"{name}=0")], cancellationToken);
        var reachable = observed.Hosts.All.Where(host => host.IsUp).Select(host => host.Id).ToHashSet();
        await wait.UntilAsync(
            async () => (await StackState.ReadAsync(docker, stack, cancellationToken))
                .Where(service => names.Contains(service.Name) && service.Task.HasContainer && reachable.Contains(service.Task.Host))
                .Select(service => $"{service.Node} still runs").FirstOrDefault(),
            cancellationToken);
        await docker.RunAsync(["service", "rm", .. names], cancellationToken);
    }

    // A learner gives up its volume only while another has a complete copy of the store. Returns whether one has moved.
    private async Task<bool> MoveLearnersAsync(StackChange change, CancellationToken cancellationToken)
    {
        var difference = change.Difference;
        if (!DiskRules.CanMoveLearners(difference, observed))
        {
            return false;
        }

        var staying = difference.Stack.Services.Where(plan => plan.Role == NodeNames.Learner).Select(plan => plan.Name).ToList();
        var surplus = difference.Surplus(NodeNames.Learner).Select(service => service.Node).ToList();
        var moving = difference.ListMovingLearners();
        foreach (var learner in moving.OrderBy(plan => difference.ServiceOf(plan)!.Task.Runs))
        {
            await UntilCopyAsync([.. staying.Concat(surplus).Where(name => name != learner.Name)]);
            wait.Report($"{learner.Name} {difference.Describe(difference.ServiceOf(learner)!)}.");
            await change.StartAsync([learner], wait, cancellationToken);
        }

        if (surplus.Count > 0)
        {
            await UntilCopyAsync(staying);
        }

        return moving.Count > 0;

        async Task UntilCopyAsync(IReadOnlyList<string> learners)
        {
            using var members = new StackMembers(context, await change.ReadServicesAsync(cancellationToken), observed.Hosts, access);
            await wait.UntilCopiesAsync(members, learners, needed: 1, cancellationToken);
        }
    }

    private async Task RestartAsync(StackChange change, IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        // A cluster whose learners refuse to start serves nobody, and no node would become ready for a rolling update.
        var ports = new LearnerPorts(docker, access, observed.Hosts, change.Difference.Services);
        var isAtOnce = allowDowntime
            || (!observed.Serves.IsYes && await ports.FindRefusalAsync(cancellationToken) is not null);
        var lines = change.Difference.Describe(services).Prepend($"Changes {(isAtOnce ? "at once" : "one after another")}:");
        context.Reporter.Warn(string.Join('\n', lines));
        if (isAtOnce)
        {
            await change.ChangeAllAsync(services, cancellationToken);
            await UntilReplacedAsync(change, services, cancellationToken);
            return;
        }

        var update = new RollingUpdate(context, docker, change.Difference.Stack.Cluster, access, change, allowDowntime: false)
        {
            IsDown = observed.Health.Serves.IsNo,
        };
        await update.RunAsync(timeout, cancellationToken);
    }

    // The former containers may still report that they are ready.
    private Task UntilReplacedAsync(StackChange change, IReadOnlyList<StackService> before, CancellationToken cancellationToken)
    {
        var replaced = before.Where(old => change.Difference.PlanOf(old) is { } plan
            && (change.Difference.MustMove(plan) || change.Difference.Compare(old).Any(it => it.Restarts))).ToList();
        return wait.UntilAsync(
            async () => (await change.ReadServicesAsync(cancellationToken))
                .Where(service => service.Task.Runs && replaced.Any(old => old.Node == service.Node && old.Task.Id == service.Task.Id))
                .Select(service => $"{service.Node} has not restarted").FirstOrDefault(),
            cancellationToken);
    }
}
