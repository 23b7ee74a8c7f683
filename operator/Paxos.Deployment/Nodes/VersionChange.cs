using Paxos.Primitives;

namespace Paxos.Deployment.Nodes;

/// <summary>Decides whether the nodes of a cluster may get another version one by one, on Kubernetes and on Swarm.</summary>
/// <remarks>
/// A cluster can run any program whose major and minor number are at least its cluster version, which only rises. A version that is no
/// number, such as the tag <c>latest</c>, cannot be judged and is ignored.
/// </remarks>
public static class VersionChange
{
    /// <summary>Returns why the nodes may not get the target version; null if they may.</summary>
    /// <param name="working">The versions of the nodes that work. One that cannot start must not prevent a revert.</param>
    /// <param name="reported">The cluster version that the nodes report now; null if none does.</param>
    /// <param name="recorded">The cluster version that they reported earlier, which may have risen since.</param>
    public static VersionRefusal? Check(string target, IEnumerable<string?> working, string? reported, string? recorded = null)
    {
        if (VersionText.ParseMinor(target) is not { } wanted)
        {
            return null;
        }

        if (VersionText.ParseMinor(Highest([reported, recorded])) is { } cluster && wanted < cluster)
        {
            return new(VersionObstacle.ClusterVersion,
                $"The cluster version is {cluster}, so nodes of {target} cannot read its data. Choose {cluster}.0 or later.");
        }

        // The cluster version is not above the version of a node that works, so a half-finished upgrade can be reverted without asking.
        return reported is null && working.Min(VersionText.ParseMinor) is { } oldest && wanted < oldest
            ? new(VersionObstacle.Unknown,
                $"The nodes run {oldest}, and none reports the cluster version, which decides whether {target} can read their data.")
            : null;
    }

    /// <summary>Whether a change lowers neither the major nor the minor number, so that the cluster version does not matter.</summary>
    public static bool IsForward(string? running, string target) =>
        VersionText.ParseMinor(running) is { } from && from <= VersionText.ParseMinor(target);

    /// <summary>Returns the highest of some cluster versions; null if none is known.</summary>
    public static string? Highest(IEnumerable<string?> versions) => versions.Max(VersionText.ParseMinor)?.ToString();
}

/// <param name="Message">Sentences that name both versions.</param>
public sealed record VersionRefusal(VersionObstacle Obstacle, string Message);

public enum VersionObstacle
{
    /// <summary>The target is below the cluster version.</summary>
    ClusterVersion,

    /// <summary>The target may be below the cluster version, which no node reports.</summary>
    Unknown,
}
