using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;

namespace Paxos.Swarm.Rollout.Docker;

/// <summary>
/// Resolves an image tag to a digest or ID, so that a node runs the same build after a restart or on another host. A host that has that
/// build does not contact the registry, so nodes start even when DNS is down.
/// </summary>
internal sealed class ImageResolver(IReporter reporter, DockerCli docker, SwarmHosts hosts)
{
    /// <summary>An image has about 30 MB, and a distant registry may be slow.</summary>
    private static readonly TimeSpan PullTimeout = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Returns the name with the registry's digest; or the image's id, when no registry has it and there is only one host.
    /// </summary>
    /// <exception cref="CommandFailure">There is no such image, and this is the only host.</exception>
    public async Task<string> ResolveAsync(string image, CancellationToken cancellationToken)
    {
        if (ImageName.Digest(image) is not null || ImageName.IsId(image))
        {
            return image;
        }

        if ((await InspectAsync(image, cancellationToken) ?? await PullAsync(image, cancellationToken)) is not { } idAndDigests)
        {
            return image;
        }

        // Prefer the digest in the image's own repository. One that equals the image ID may exist only on this host, so it is used only if
        // there are other hosts and the registry has it.
        var repository = ImageName.Repository(image);
        if (idAndDigests.Skip(1).FirstOrDefault(digest => ImageName.Repository(digest) == repository) is { } repoDigest
            && (ImageName.Digest(repoDigest) != idAndDigests[0]
                || (hosts.All.Count > 1 && await IsInRegistryAsync(repoDigest, cancellationToken))))
        {
            return $"{image}@{ImageName.Digest(repoDigest)}";
        }

        if (hosts.All.Count == 1)
        {
            return idAndDigests[0];
        }

        reporter.Warn(
            $"{image} is not from a registry, so each of the {hosts.All.Count} hosts must have it: docker push {image}, "
            + "or copy it to each host with docker save and docker load.");
        return image;
    }

    // With containerd's image store, even an image that was never pushed has a digest, equal to its ID. A pull shows whether the registry
    // has it, and downloads no layer that is already here.
    private async Task<bool> IsInRegistryAsync(string reference, CancellationToken cancellationToken)
    {
        try
        {
            await docker.RunAsync(["pull", "--quiet", reference], cancellationToken, timeout: PullTimeout);
            return true;
        }
        catch (CommandFailure)
        {
            return false;
        }
    }

    // The first line is the image's id, and each further line one of its digests.
    private async Task<IReadOnlyList<string>?> InspectAsync(string image, CancellationToken cancellationToken)
    {
        try
        {
            return await docker.ReadLinesAsync(
                cancellationToken, "image", "inspect", "--format", "{{println .Id}}{{range .RepoDigests}}{{println .}}{{end}}", image);
        }
        catch (CommandFailure failure) when (failure.Message.Contains("No such image", StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }
    }

    private async Task<IReadOnlyList<string>?> PullAsync(string image, CancellationToken cancellationToken)
    {
        var progress = reporter.StartProgress();
        progress.Show($"Pulling {image}.");
        try
        {
            await docker.RunAsync(["pull", "--quiet", image], cancellationToken, timeout: PullTimeout);
        }
        catch (CommandFailure failure) when (hosts.All.Count > 1)
        {
            reporter.Warn(
                $"{image} is not on this host and cannot be pulled, so each host will run its own image of that name. {failure.Message}");
            return null;
        }
        catch (CommandFailure failure)
        {
            throw CommandFailure.Rejected($"No such image: {image}. It is not on this host and cannot be pulled. {failure.Message}");
        }
        finally
        {
            progress.End();
        }

        return await InspectAsync(image, cancellationToken);
    }
}
