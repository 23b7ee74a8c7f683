namespace Paxos.Operator.Api.Nodes;

/// <summary>Decides whether the nodes of a cluster may get another version one by one, on Kubernetes and on Swarm.</summary>
/// <remarks>
/// A cluster can run any program whose major and minor number are at least its cluster version, which only rises. A version that is no
/// number, such as the tag <c>latest</c>, cannot be judged and is ignored.
/// </remarks>
internal static class VersionChange
{
    /// <summary>The only version that works beside both earlier and later ones. Later ones report the cluster version.</summary>
    private static readonly Version Bridge = new(0, 7);

    /// <summary>Returns why the nodes may not get the target version; null if they may.</summary>
    /// <param name="working">The versions of the nodes that work. One that cannot start must not prevent a revert.</param>
    /// <param name="reported">The cluster version that the nodes report now; null if none does.</param>
    /// <param name="recorded">The cluster version that they reported earlier, which may have risen since.</param>
    public static VersionRefusal? Check(string target, IEnumerable<string?> working, string? reported, string? recorded = null)
    {
        if (MinorOf(target) is not { } wanted)
        {
            return null;
        }

        if (MinorOf(Highest([reported, recorded])) is { } cluster && wanted < cluster)
        {
            return new(VersionObstacle.ClusterVersion,
                $"The cluster version is {cluster}, so nodes of {target} cannot read its data. Choose {cluster}.0 or later.");
        }

        var running = working.Select(MinorOf).OfType<Version>().ToList();
        if (running.Find(other => (other < Bridge && wanted > Bridge) || (other > Bridge && wanted < Bridge)) is { } distant)
        {
            return new(VersionObstacle.Skip,
                $"Nodes of {target} do not work beside nodes of {distant}. Bring all nodes to {Bridge}.0 first.");
        }

        // The cluster version is not above the version of a node that works, so a half-finished upgrade can be reverted without asking.
        return reported is null && running.Min() is { } oldest && oldest > Bridge && wanted < oldest
            ? new(VersionObstacle.Unknown,
                $"The nodes run {oldest}, and none reports the cluster version, which decides whether {target} can read their data.")
            : null;
    }

    /// <summary>Whether a change lowers neither the major nor the minor number, so that the cluster version does not matter.</summary>
    public static bool IsForward(string? running, string target) => MinorOf(running) is { } from && from <= MinorOf(target);

    /// <summary>Returns the highest of some cluster versions; null if none is known.</summary>
    public static string? Highest(IEnumerable<string?> versions) => versions.Max(MinorOf)?.ToString();

    private static Version? MinorOf(string? version) =>
        Version.TryParse(version?.Split('-')[0], out var parsed) ? new(parsed.Major, parsed.Minor) : null;
}

/// <param name="Message">Sentences that name both versions.</param>
internal sealed record VersionRefusal(VersionObstacle Obstacle, string Message);

internal enum VersionObstacle
{
    /// <summary>The target is below the cluster version.</summary>
    ClusterVersion,

    /// <summary>The target does not work beside a version that runs.</summary>
    Skip,

    /// <summary>The target may be below the cluster version, which no node reports.</summary>
    Unknown,
}
