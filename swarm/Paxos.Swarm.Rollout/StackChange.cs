using System.Diagnostics;
using Paxos.Administration.Failures;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Updates a Swarm stack's services to match the PaxosCluster, by deploying a stack file with only the services to change.
/// </summary>
/// <param name="image">The image for services that are not pinned to a digest or image ID yet.</param>
internal sealed class StackChange(DockerCli docker, StackDifference difference, string image) : IRollingUpdateTarget
{
    /// <summary>Gives each host this host's credentials for the registry. New credentials replace the container.</summary>
    private const string AuthOption = "--with-registry-auth";

    /// <summary>Docker lists a removed stack's network until the former nodes have stopped, and so creates no new one.</summary>
    private static readonly TimeSpan RemovalTimeout = 2 * ServicePlan.StopGracePeriod;

    private static readonly TimeSpan RemovalPause = TimeSpan.FromSeconds(1);

    private readonly HashSet<string> updatedNodes = new(StringComparer.Ordinal);

    public StackDifference Difference => difference;

    public string Goal => "with its new settings";

    /// <summary>Each service is changed at most once, because a second restart would not remove a remaining difference.</summary>
    public bool IsCurrent(StackService service, IReadOnlyList<StackService> all, SwarmHosts hosts) =>
        updatedNodes.Contains(service.Node) || difference.IsCurrent(service, all, hosts);

    public string Describe(StackService service) => difference.Describe(service);

    public Task<IReadOnlyList<StackService>> ReadServicesAsync(CancellationToken cancellationToken) =>
        StackState.ReadExistingAsync(docker, difference.Stack.Cluster, cancellationToken);

    public Task ChangeAsync(StackService service, IReadOnlyList<string> constraints, CancellationToken cancellationToken)
    {
        updatedNodes.Add(service.Node);

        // Swarm moves a node whose host no longer meets the constraints, so a node that only has to move needs nothing else.
        return difference.PlanOf(service) is { } plan
            ? DeployAsync([plan with { Constraints = [.. plan.Constraints, .. constraints] }], cancellationToken)
            : RemoveAsync([service], cancellationToken);
    }

    /// <summary>Creates or updates services, and returns when their new containers run. Until then nodes report on the old ones.</summary>
    public async Task StartAsync(IReadOnlyList<ServicePlan> plans, StepWait wait, CancellationToken cancellationToken)
    {
        var before = await ReadServicesAsync(cancellationToken);
        await DeployAsync(plans, cancellationToken);
        await wait.UntilAsync(
            async () => (await ReadServicesAsync(cancellationToken))
                .Where(current => plans.Any(plan => plan.Name == current.Node))
                .Where(current => !current.Task.Runs || before.Any(old => old.Node == current.Node && old.Task.Id == current.Task.Id))
                .Select(current => $"the new task of {current.Name} does not run yet {current.Task.Error}".TrimEnd())
                .FirstOrDefault(),
            cancellationToken);
    }

    /// <summary>Changes several services at once, although they all restart at the same time.</summary>
    public async Task ChangeAllAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        if (services.Where(service => difference.PlanOf(service) is null).ToArray() is [_, ..] surplus)
        {
            await RemoveAsync(surplus, cancellationToken);
        }

        await DeployAsync([.. services.Select(difference.PlanOf).OfType<ServicePlan>()], cancellationToken);
    }

    /// <summary>Changes fields that replace no container. Credentials are not sent, because new ones would replace it.</summary>
    public Task ChangeWithoutRestartAsync(IEnumerable<StackService> services, CancellationToken cancellationToken) =>
        RunDeployAsync([.. services.Select(it => difference.PlanOf(it)! with { PinnedImage = it.Image })], cancellationToken);

    public Task DeployAsync(IEnumerable<ServicePlan> plans, CancellationToken cancellationToken) =>
        RunDeployAsync([.. plans.Select(PinImage)], cancellationToken, AuthOption);

    public Task<string> RemoveAsync(IEnumerable<StackService> services, CancellationToken cancellationToken) =>
        docker.RunAsync(["service", "rm", .. services.Select(service => service.Name)], cancellationToken);

    // Keep a running service's pinned image, even if its tag now points to another build.
    private ServicePlan PinImage(ServicePlan plan) => plan with
    {
        PinnedImage = difference.ServiceOf(plan) is { } running && ImageName.IsPinned(running.Image) ? running.Image : image,
    };

    private async Task RunDeployAsync(IReadOnlyList<ServicePlan> plans, CancellationToken cancellationToken, params string[] options)
    {
        var clock = Stopwatch.StartNew();
        var stack = difference.Stack with { Services = plans };
        while (plans.Count > 0)
        {
            try
            {
                await docker.RunAsync(
                    ["stack", "deploy", "--resolve-image", "never", .. options, "--compose-file", "-", stack.Cluster],
                    cancellationToken,
                    ComposeFile.ToYaml(stack));
                return;
            }
            catch (CommandFailure failure) when (clock.Elapsed < RemovalTimeout
                && failure.Message.Contains($"network {stack.Cluster}_{ComposeFile.Network} not found", StringComparison.Ordinal))
            {
                await Task.Delay(RemovalPause, cancellationToken);
            }
        }
    }
}
