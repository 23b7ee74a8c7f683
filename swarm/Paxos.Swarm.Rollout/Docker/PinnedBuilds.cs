using Paxos.Administration.Failures;

namespace Paxos.Swarm.Rollout.Docker;

/// <summary>
/// Gives a tag to each build that a stack runs by its id. containerd's image store deletes an image when its last tag moves to a new build,
/// and no node could restart.
/// </summary>
internal sealed class PinnedBuilds(DockerCli docker, string stack)
{
    private const int TagLength = 12;

    private string Repository => $"localhost/paxos-pinned/{stack}";

    /// <summary>Keeps the builds of the services and a new one, and releases all others.</summary>
    /// <returns>The services whose build this host has lost.</returns>
    public async Task<IReadOnlyList<StackService>> KeepAsync(IReadOnlyList<StackService> services, string next, CancellationToken token)
    {
        var ids = services.Select(service => service.Image).Append(next).Where(ImageName.IsId).Distinct().ToList();
        var lost = new List<StackService>();
        foreach (var id in ids)
        {
            try
            {
                await docker.RunAsync(["image", "tag", id, NameOf(id)], token);
            }
            catch (CommandFailure failure) when (failure.Message.Contains("No such image", StringComparison.OrdinalIgnoreCase))
            {
                lost.AddRange(services.Where(service => service.Image == id));
            }
        }

        var kept = await docker.ReadLinesAsync(token, "image", "ls", "--format", "{{.Repository}}:{{.Tag}}", Repository);
        foreach (var name in kept.Except(ids.Select(NameOf)))
        {
            try
            {
                await docker.RunAsync(["image", "rm", name], token);
            }
            catch (CommandFailure failure) when (failure.Message.Contains("conflict", StringComparison.Ordinal))
            {
                // Swarm keeps a node's last containers, which hold their image. A later call releases it.
            }
        }

        return lost;
    }

    private string NameOf(string id) => $"{Repository}:{string.Concat(id.Split(':')[^1].Take(TagLength))}";
}
