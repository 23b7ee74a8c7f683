using Paxos.Deployment.Resource;
using Paxos.Primitives;

namespace Paxos.Deployment.Nodes;

/// <summary>
/// The first versions that have a feature. A node refuses to start with an unknown setting, so older nodes must not receive newer settings.
/// </summary>
public static class NodeVersion
{
    /// <summary>The oldest version that this operator and this paxosctl manage.</summary>
    public const string Oldest = "0.8.0";

    /// <summary>A blank learner without a source waits beside its archive's current history.</summary>
    internal const string ArchiveCheck = "0.9.0";

    /// <summary>Learners keep the applications' CA and passwords in the archive.</summary>
    internal const string ArchivedCredentials = "0.9.0";

    /// <summary>A cluster that is founded with it gets the defaults of <see cref="ClusterDefaults"/>.</summary>
    internal const string FittedDefaults = "0.9.0";

    /// <summary>The settings <c>insecure</c>, <c>public-pages</c> and <c>metrics-port</c>.</summary>
    public const string ClosedClusters = "0.9.0";

    /// <summary>A learner can be sent the snapshot that it is to start from.</summary>
    public const string SnapshotUploads = "0.9.0";

    /// <summary>The setting <c>volume-stamp</c>, and the image's folder for the stamps.</summary>
    public const string VolumeStamps = "0.9.0";

    /// <summary>Whether a cluster's nodes have at least this version. A pre-release counts as its release.</summary>
    public static bool IsAtLeast(PaxosCluster cluster, string version) => IsAtLeast(cluster.Spec.Version, version);

    /// <summary>False for a tag that is no version.</summary>
    public static bool IsAtLeast(string? actual, string version) => VersionText.ParseMinor(actual) >= VersionText.ParseMinor(version);

    /// <summary>False for a tag that is no version.</summary>
    public static bool IsBelow(string? actual, string version) =>
        VersionText.ParseMinor(actual) is { } known && known < VersionText.ParseMinor(version);

    /// <summary>Returns why nodes of these versions are not managed, with the next step; null if none is too old.</summary>
    public static string? FindTooOld(IEnumerable<string?> versions) => versions.FirstOrDefault(it => IsBelow(it, Oldest)) is { } version
        ? $"Nodes of {version} are too old: this release manages {Oldest} and later. Use a later version. If a cluster still has such "
            + $"nodes, upgrade it to {Oldest} first, with the operator or the paxosctl of {Oldest}."
        : null;
}
