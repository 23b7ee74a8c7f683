using Paxos.Cli.Docker;
using Paxos.Cli.Failures;
using Paxos.Cli.Verbs;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Swarm;

namespace Paxos.Cli.Swarm;

/// <summary>Deploys a resource as a stack, or changes the running stack to it, and waits until all nodes are ready.</summary>
/// <param name="allowDowntime">Whether all changed nodes may restart at once, although nothing can be written until most are back.</param>
internal sealed class StackDeployment(CommandContext context, DockerCli docker, PaxosCluster cluster, bool allowDowntime)
{
    private string Name => cluster.Metadata.Name;

    /// <summary>Deploys the stack and prints its nodes.</summary>
    /// <param name="timeout">The longest time to wait for each node.</param>
    /// <exception cref="CommandFailure">
    /// The stack of that name was not made from a PaxosCluster, would lose its quorum, or is not ready in time.
    /// </exception>
    public async Task RunAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        await docker.CheckManagerAsync(cancellationToken);
        var services = await StackState.ReadAsync(docker, Name, cancellationToken);
        var stack = await PlanAsync(services, cancellationToken);
        var image = stack.Services[0].Image;
        CheckAcceptors(services);
        CheckImage(services, image);
        if (services.Count > 0)
        {
            await CheckNetworkAsync(stack, cancellationToken);
        }

        var hosts = await SwarmHosts.ReadAsync(docker, cancellationToken);
        await new PlacementLabels(context, docker, hosts, Name)
            .EnsureAsync([.. stack.Services.SelectMany(service => service.Constraints)], cancellationToken);
        var pinned = await new ImageResolver(context, docker, hosts).ResolveAsync(image, cancellationToken);
        WarnOfOtherBuild(services, image, pinned);
        await ChangeAsync(new StackChange(docker, stack, pinned), stack, services, hosts, timeout, cancellationToken);
        await new StackReadiness(context, docker, Name).WaitAsync(hosts, timeout, cancellationToken);
    }

    // Nodes that run keep the ports of their pages, even when the number of other nodes changes.
    private async Task<StackPlan> PlanAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        var pages = services.Where(service => service.Ports.ContainsKey(NodeImage.WebPort))
            .ToDictionary(service => service.Node, service => service.Ports[NodeImage.WebPort], StringComparer.Ordinal);
        return StackGenerator.Generate(cluster, pages)
            .AdaptTo(await docker.LoggingDriverAsync(cancellationToken), await docker.MajorVersionAsync(cancellationToken));
    }

    private void CheckAcceptors(IReadOnlyList<StackService> services)
    {
        var acceptors = services.Count(service => service.Role == NodeNames.Acceptor);
        if (services.Count > 0 && acceptors != cluster.Spec.Acceptors.Replicas)
        {
            throw CommandFailure.Rejected(
                $"spec.acceptors.replicas must stay as the running stack '{Name}' has it. It is {cluster.Spec.Acceptors.Replicas} and the "
                + $"stack has {acceptors}: {Scaling.AcceptorsReason}");
        }
    }

    // The resource may be older than the running stack, so a deployment never changes the image by the way.
    private void CheckImage(IReadOnlyList<StackService> services, string image)
    {
        if (services.FirstOrDefault(service => !ImageName.IsSame(service.NamedImage, image)) is { } other)
        {
            throw CommandFailure.Rejected(
                $"The stack '{Name}' runs {other.NamedImage} ({other.Node}), and the resource says {image}. Upgrade the nodes first: "
                + $"paxosctl swarm upgrade --stack {Name} --image {image}; or set spec.version to what runs.");
        }
    }

    // Swarm creates the network once and never changes it, so other options would silently have no effect.
    private async Task CheckNetworkAsync(StackPlan stack, CancellationToken cancellationToken)
    {
        var name = $"{stack.Cluster}_{ComposeFile.Network}";
        var options = await docker.ReadJsonAsync(cancellationToken, "network", "inspect", name, "--format", "{{json .Options}}");
        foreach (var (option, wanted) in stack.NetworkOptions)
        {
            var found = (string?)options[option];
            if (wanted != found)
            {
                throw CommandFailure.Rejected(
                    $"The network {name} has the option {option}={found ?? "(none)"}, and the resource wants {wanted ?? "none"}. Swarm "
                    + "cannot change a network. Remove the stack and deploy it again; the data stays in volumes, and the cluster does not "
                    + $"serve meanwhile: docker stack rm {stack.Cluster}");
            }
        }
    }

    private void WarnOfOtherBuild(IReadOnlyList<StackService> services, string image, string pinned)
    {
        if (ImageName.IsPinned(pinned)
            && services.Any(service => ImageName.IsPinned(service.Image) && !ImageName.IsSame(service.Image, pinned)))
        {
            context.WriteWarning(
                $"{image} now means another build than the one that runs, which stays. To upgrade the nodes to the new build: "
                + $"paxosctl swarm upgrade --stack {Name} --image {image}");
        }
    }

    private async Task ChangeAsync(
        StackChange change,
        StackPlan stack,
        IReadOnlyList<StackService> services,
        SwarmHosts hosts,
        TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        string[] added = [.. stack.Services.Select(service => service.Name).Except(services.Select(service => service.Node))];
        StackService[] restarted = [.. services.Where(service => !change.IsCurrent(service, services, hosts))];
        StackService[] relabelled = [.. services.Except(restarted).Where(service => change.Differences(service).Count > 0)];
        if (!allowDowntime)
        {
            CheckQuorum(restarted, services, stack);
        }

        if (added.Length > 0)
        {
            await change.AddAsync(added, cancellationToken);
        }

        if (relabelled.Length > 0)
        {
            await change.ChangeWithoutRestartAsync(relabelled, cancellationToken);
        }

        if (restarted.Length > 0)
        {
            await RestartAsync(change, restarted, timeout, cancellationToken);
        }
        else if (services.Count > 0 && added.Length + relabelled.Length == 0)
        {
            context.WriteWarning("Every service is as the resource says.");
        }
    }

    private async Task RestartAsync(
        StackChange change, IReadOnlyList<StackService> services, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var reasons = services.GroupBy(change.Describe, service => service.Node);
        context.WriteWarning($"Changes {(allowDowntime ? "at once" : "one after another")}:"
            + string.Concat(reasons.Select(reason => $"\n  {string.Join(", ", reason)}: {reason.Key}")));
        if (allowDowntime)
        {
            await change.ChangeAllAsync(services, cancellationToken);
        }
        else
        {
            await new RollingUpdate(context, docker, Name, change, allowDowntime: false).RunAsync(timeout, cancellationToken);
        }
    }

    // Restarting a node that does not run stops no writes.
    private static void CheckQuorum(IReadOnlyList<StackService> restarted, IReadOnlyList<StackService> services, StackPlan stack)
    {
        foreach (var role in restarted.Where(service => service.Task.Runs).GroupBy(service => service.Role))
        {
            var names = stack.Services.Where(service => service.Role == role.Key).Select(service => service.Name)
                .Union(services.Where(service => service.Role == role.Key).Select(service => service.Node));
            var all = names.Count();
            var needed = role.Key == NodeNames.Acceptor ? (all / 2) + 1 : 1;
            if (all - 1 < needed)
            {
                throw CommandFailure.Rejected(
                    $"{string.Join(", ", role.Select(service => service.Node))} must restart, and of {all} {role.Key}s {needed} must "
                    + "answer: nothing can be written until it is back. If that may be: --allow-downtime.");
            }
        }
    }
}
