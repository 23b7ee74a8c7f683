using Paxos.Administration.Failures;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>Upgrades the nodes of a stack to another image, one by one.</summary>
public sealed class StackUpgrade(RolloutContext context, DockerCli docker, string stack, StackAccess access, string image)
    : IRollingUpdateTarget
{
    private string pinnedImage = "";
    private StackRecord? record;

    public string Goal => image;

    /// <param name="timeout">The longest time for each node, and for the other nodes to become ready before it.</param>
    /// <returns>The number of nodes that were changed.</returns>
    /// <exception cref="CommandFailure">The image is missing or refused, a node may not be replaced, or one does not come back.</exception>
    public async Task<int> RunAsync(bool allowDowntime, TimeSpan timeout, CancellationToken cancellationToken)
    {
        await docker.CheckManagerAsync(cancellationToken);
        var services = await StackState.ReadExistingAsync(docker, stack, cancellationToken);
        var hosts = await SwarmHosts.ReadAsync(docker, cancellationToken);
        new PlacementLabels(hosts, stack).Check(services.SelectMany(service => service.Constraints));
        if (ImageName.Tag(image) is { } version)
        {
            await CheckVersionChangeAsync(version, services, hosts, cancellationToken);
        }

        record = await new StackRecords(docker, stack).ReadAsync(cancellationToken);
        pinnedImage = await new ImageResolver(context.Reporter, docker, hosts).ResolveAsync(image, cancellationToken);
        await new PinnedBuilds(docker, stack).KeepAsync(services, pinnedImage, cancellationToken);
        return await new RollingUpdate(context, docker, stack, access, this, allowDowntime).RunAsync(timeout, cancellationToken);
    }

    /// <summary>Whether a service runs the image. Exact builds are compared only if both are pinned to a digest or ID.</summary>
    public bool IsCurrent(StackService service, IReadOnlyList<StackService> all, SwarmHosts hosts) =>
        ImageName.IsSame(service.NamedImage, image)
        && (service.Image == pinnedImage || !ImageName.IsPinned(service.Image) || !ImageName.IsPinned(pinnedImage));

    public string Describe(StackService service) => $"{service.NamedImage} becomes {image}";

    /// <summary>
    /// Changes the image and everything else that depends on the version, so that a later deployment of a resource with that version finds
    /// nothing to change.
    /// </summary>
    public async Task ChangeAsync(StackService service, IReadOnlyList<string> constraints, CancellationToken cancellationToken)
    {
        List<string> options =
        [
            "--image", pinnedImage,
            "--label-add", $"{ServiceComparison.StackImageLabel}={image}",
            "--label-add", $"{ServicePlan.ImageLabel}={image}",
        ];
        if (ImageName.Tag(image) is { } version)
        {
            var label = $"{ClusterLabels.Version}={version}";
            var settings = VersionSettings.Change(version, service.Variables, service.IsOpen);
            options.AddRange("--label-add", label, "--container-label-add", label);
            options.AddRange(settings.Added.SelectMany(variable => new[] { "--env-add", variable }));
            options.AddRange(settings.Removed.SelectMany(variable => new[] { "--env-rm", variable }));
            options.AddRange(StampVolume.ListUpgradeOptions(stack, service.Spec, version, record?.Choice));
        }

        options.AddRange(constraints.SelectMany(constraint => new[] { "--constraint-add", constraint }));
        await docker.RunAsync(
            ["service", "update", "--detach", "--quiet", "--with-registry-auth", "--no-resolve-image", .. options, service.Name],
            cancellationToken);
    }

    private async Task CheckVersionChangeAsync(
        string version, IReadOnlyList<StackService> services, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        if (NodeVersion.FindTooOld([version]) is { } tooOld)
        {
            throw CommandFailure.Rejected($"No service of '{stack}' was changed. {tooOld}");
        }

        using var members = new StackMembers(context, services, hosts, access);
        var reported = services.All(service => VersionChange.IsForward(ImageName.Tag(service.NamedImage), version))
            ? null
            : await members.ReadClusterVersionAsync(cancellationToken);
        var working = services.Where(service => service.Task.Runs).Select(service => ImageName.Tag(service.NamedImage));
        if (VersionChange.Check(version, working, reported) is { } refusal)
        {
            var advice = refusal.Obstacle == VersionObstacle.Unknown ? $"Try again when a client node is ready. {members.Failure}" : "";
            throw CommandFailure.Rejected($"No service of '{stack}' was changed. {refusal.Message} {advice}".TrimEnd());
        }
    }
}
