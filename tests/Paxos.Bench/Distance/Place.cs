using Paxos.Bench.Rounds;

namespace Paxos.Bench.Distance;

/// <summary>How far apart the members of a cluster are. The client is near all of them.</summary>
/// <param name="Goals">The least ratio to etcd's rate that is aimed at, by the name of the load.</param>
internal sealed record Place(string Name, TimeSpan RoundTrip, IReadOnlyList<(string Load, double Ratio)> Goals)
{
    /// <summary>Added to each sync, as on a cloud volume.</summary>
    public static readonly TimeSpan SyncDelay = TimeSpan.FromMilliseconds(2);

    public static Place Zones { get; } = new(
        "zones",
        TimeSpan.FromMilliseconds(1),
        [("lone", 1.05), ("few", 1.4), ("put", 1.7), ("lone-get", 1.1), ("get", 1.2), ("update", 1.5), ("pod", 1.1)]);

    public static Place Regions { get; } = new(
        "regions",
        TimeSpan.FromMilliseconds(30),
        [("lone", 1.3), ("few", 1.5), ("put", 1.5), ("lone-get", 1.4), ("get", 1.7), ("update", 1.4), ("pod", 1.1), ("renew", 0)]);

    public IEnumerable<UsualLoad> Loads =>
        Goals.Select(goal => UsualLoad.All.Single(load => load.Name == goal.Load) with { Goal = goal.Ratio });
}
