using Paxos.Primitives;

namespace Paxos.Simulator.Features;

/// <summary>
/// Draws the features of a mixed seed. Each is on or off by itself, because one that is always on hides what happens only without it.
/// </summary>
internal static class FeatureDraw
{
    /// <summary>The features that need an administrator, and more than one cluster or an object store.</summary>
    public const Feature OfLifecycle = Feature.Archive | Feature.Encryption | Feature.KeyRotation | Feature.Restore | Feature.DiskLoss
        | Feature.Standby | Feature.EtcdSource | Feature.Switchover | Feature.Failover;

    private const double LifecycleShare = 0.5;

    // A run's own generator starts from the plain seed, and must not repeat these draws.
    private const ulong Salt = 0x5EED_FEA7_0000_0000;

    // A prerequisite's own prerequisite comes after it.
    private static readonly (Feature AnyOf, Feature Needs)[] Prerequisites =
    [
        (Feature.KeyRotation, Feature.Encryption),
        (Feature.Encryption | Feature.Restore, Feature.Archive),
        (Feature.EtcdSource | Feature.Switchover | Feature.Failover, Feature.Standby),
    ];

    /// <summary>Each single feature.</summary>
    public static IReadOnlyList<Feature> All { get; } = [.. Enum.GetValues<Feature>().Where(feature => feature != Feature.None)];

    /// <summary>The features of a seed.</summary>
    public static Feature Of(ulong seed)
    {
        var random = new Prng(seed ^ Salt);
        var excluded = random.Chance(LifecycleShare) ? Feature.None : OfLifecycle;
        var density = random.Next(3, 8) / 10.0;
        var drawn = Feature.None;
        foreach (var feature in All)
        {
            drawn |= random.Chance(ShareOf(feature) ?? density) ? feature : Feature.None;
        }

        return WithPrerequisites(drawn & ~excluded);
    }

    /// <summary>Adds what the features cannot do without.</summary>
    public static Feature WithPrerequisites(Feature features) =>
        Prerequisites.Aggregate(features, (sum, rule) => (sum & rule.AnyOf) == Feature.None ? sum : sum | rule.Needs);

    /// <summary>As on a command line.</summary>
    public static string Format(Feature features) => features.ToString().Replace(" ", "", StringComparison.Ordinal);

    // While an etcd is the primary, no primary is restored or loses its disks.
    private static double? ShareOf(Feature feature) => feature switch
    {
        Feature.Faults => 0.9,
        Feature.EtcdSource => 0.25,
        _ => null,
    };
}
