using Paxos.Operator.Api.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Updates a Swarm stack's services to match the PaxosCluster, by deploying a stack file with only the services to change.
/// </summary>
/// <param name="stack">The desired stack.</param>
/// <param name="image">The image for services that are not pinned to a digest or image ID yet.</param>
internal sealed class StackChange(DockerCli docker, StackPlan stack, string image) : IRollingUpdateTarget
{
    /// <summary>Gives each host this host's credentials for the registry. New credentials replace the container.</summary>
    private const string AuthOption = "--with-registry-auth";

    private readonly HashSet<string> updatedNodes = new(StringComparer.Ordinal);

    public StackPlan Stack => stack;

    public string Goal => "with its new settings";

    /// <summary>The acceptors' services that the resource no longer has.</summary>
    public IReadOnlyList<StackService> SurplusAcceptors(IEnumerable<StackService> services) =>
        [.. services.Where(service => service.Role == NodeNames.Acceptor && FindPlan(service) is null)];

    /// <summary>The fields that differ; none for a node that the resource no longer has.</summary>
    public IReadOnlyList<ServiceDifference> Differences(StackService service) =>
        FindPlan(service) is { } desired ? ServiceComparison.Compare(desired, service.Spec) : [];

    /// <summary>
    /// Whether a service needs no restart. Each is changed at most once, because a second restart would not remove a remaining difference.
    /// </summary>
    public bool IsCurrent(StackService service, IReadOnlyList<StackService> all, SwarmHosts hosts) => updatedNodes.Contains(service.Node)
        || (FindPlan(service) is not null && !Differences(service).Any(difference => difference.Restarts)
            && !IsCrowded(service, all, hosts));

    public string Describe(StackService service)
    {
        // Many variables and labels change together with the secrets, so they are not listed.
        var fields = string.Join(", ", Differences(service).Select(difference => IsTlsField(difference.Field) ? "TLS" : difference.Field)
            .Distinct());
        if (FindPlan(service) is null)
        {
            return "is removed";
        }

        return fields.Length > 0 ? fields : "spreading over the hosts";
    }

    public Task ChangeAsync(StackService service, IReadOnlyList<string> constraints, CancellationToken cancellationToken)
    {
        updatedNodes.Add(service.Node);

        if (FindPlan(service) is not { } desired)
        {
            return RemoveAsync([service], cancellationToken);
        }

        // Swarm moves a node whose host no longer meets the constraints, so a node that only has to move needs nothing else.
        var changed = PinImage(desired, service) with { Constraints = [.. desired.Constraints, .. constraints] };
        return DeployAsync([changed], cancellationToken, AuthOption);
    }

    public Task AddAsync(IReadOnlyCollection<string> nodes, CancellationToken cancellationToken) => DeployAsync(
        [.. stack.Services.Where(service => nodes.Contains(service.Name)).Select(service => PinImage(service, running: null))],
        cancellationToken,
        AuthOption);

    /// <summary>Creates or updates services from the given plans, which may differ from those in the desired stack.</summary>
    public Task StartAsync(IEnumerable<ServicePlan> services, IReadOnlyList<StackService> running, CancellationToken cancellationToken) =>
        DeployAsync(
            [.. services.Select(service => PinImage(service, running.FirstOrDefault(other => other.Node == service.Name)))],
            cancellationToken,
            AuthOption);

    /// <summary>Changes several services at once, although they all restart at the same time.</summary>
    public async Task ChangeAllAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        StackService[] surplus = [.. services.Where(service => FindPlan(service) is null)];
        if (surplus.Length > 0)
        {
            await RemoveAsync(surplus, cancellationToken);
        }

        ServicePlan[] changed = [.. services.Except(surplus).Select(service => PinImage(FindPlan(service)!, service))];
        if (changed.Length > 0)
        {
            await DeployAsync(changed, cancellationToken, AuthOption);
        }
    }

    /// <summary>Changes fields that replace no container. Credentials are not sent, because new ones would replace it.</summary>
    public Task ChangeWithoutRestartAsync(IEnumerable<StackService> services, CancellationToken cancellationToken) => DeployAsync(
        [.. services.Select(service => FindPlan(service)! with { PinnedImage = service.Image })], cancellationToken);

    private static bool IsTlsField(string field) => ServiceTls.IsVariable(field) || CertificateLabels.ChangesWithCertificates(field);

    private ServicePlan? FindPlan(StackService service) => stack.Services.FirstOrDefault(desired => desired.Name == service.Node);

    // Whether a diskless node should move to a host with fewer nodes of its role. A difference of one node counts as balanced.
    private static bool IsCrowded(StackService service, IReadOnlyList<StackService> all, SwarmHosts hosts)
    {
        var peerHosts = service.HostsOfOthers(all);
        return !service.HasDisk && service.Task.Runs
            && hosts.AvailableFor(service).Any(
                host => peerHosts.Count(other => other == host) < peerHosts.Count(other => other == service.Task.Host));
    }

    // Keep a running service's pinned image, even if its tag now points to another build.
    private ServicePlan PinImage(ServicePlan desired, StackService? running) => desired with
    {
        PinnedImage = running is not null && ImageName.IsPinned(running.Image) ? running.Image : image,
    };

    public Task<string> RemoveAsync(IEnumerable<StackService> services, CancellationToken cancellationToken) =>
        docker.RunAsync(["service", "rm", .. services.Select(service => service.Name)], cancellationToken);

    private Task<string> DeployAsync(IReadOnlyList<ServicePlan> services, CancellationToken cancellationToken, params string[] options) =>
        docker.RunAsync(
            ["stack", "deploy", "--resolve-image", "never", .. options, "--compose-file", "-", stack.Cluster],
            cancellationToken,
            ComposeFile.ToYaml(stack with { Services = services }));
}
