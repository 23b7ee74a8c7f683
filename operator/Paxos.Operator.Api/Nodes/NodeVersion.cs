using System.Globalization;
using Paxos.Operator.Api.Resource;
using Paxos.Protocol.Gossip;

namespace Paxos.Operator.Api.Nodes;

/// <summary>
/// Compares <c>spec.version</c> with the first version that supports a feature; each field is such a version, from
/// <see cref="FeatureVersions"/>. A node refuses to start with an unknown setting, so older nodes must not receive newer settings.
/// </summary>
public static class NodeVersion
{
    /// <summary>The listen address <c>::</c> also works on hosts without IPv6.</summary>
    public static readonly string AnyAddress = FeatureVersions.AnyAddress.ToString();

    /// <summary>Membership changes of the acceptors (voting members).</summary>
    public static readonly string Reconfiguration = FeatureVersions.Reconfiguration.ToString();

    /// <summary>TLS, users and roles.</summary>
    public static readonly string Security = FeatureVersions.Users.ToString();

    /// <summary>Writes are refused before the store outgrows the memory limit.</summary>
    public static readonly string MemoryBudget = FeatureVersions.MemoryBudget.ToString();

    /// <summary>MemberList without authentication.</summary>
    public static readonly string AnonymousMemberList = FeatureVersions.AnonymousMemberList.ToString();

    /// <summary>Continuous backups, and restoring from them.</summary>
    public static readonly string Archive = FeatureVersions.Archive.ToString();

    /// <summary>The backup fields timeline (a branch of the archived history), allowEmpty, caSecret and addressing.</summary>
    public static readonly string Timelines = FeatureVersions.Timelines.ToString();

    /// <summary>Quotas for key prefixes.</summary>
    public static readonly string Quotas = FeatureVersions.Quotas.ToString();

    /// <summary>All roles in each node.</summary>
    public static readonly string CombinedLayout = FeatureVersions.CombinedLayout.ToString();

    /// <summary>Nodes report the size and free space of their volume.</summary>
    public static readonly string DiskUsage = FeatureVersions.DiskUsage.ToString();

    /// <summary>The field <c>spec.preferredLeaders</c>.</summary>
    public static readonly string PreferredLeaders = FeatureVersions.PreferredLeaders.ToString();

    /// <summary>Replica clusters.</summary>
    public static readonly string Replicas = FeatureVersions.Replicas.ToString();

    /// <summary>A switchover that the replica completes or undoes by itself.</summary>
    internal static readonly string Switchover = FeatureVersions.Switchover.ToString();

    /// <summary>Root's first password from a file, and learners that prefer a source to a restore.</summary>
    internal static readonly string Modes = FeatureVersions.Modes.ToString();

    /// <summary>A blank learner without a source waits beside its archive's current history.</summary>
    internal static readonly string ArchiveCheck = FeatureVersions.ArchiveCheck.ToString();

    /// <summary>Learners keep the applications' CA and passwords in the archive.</summary>
    internal static readonly string ArchivedCredentials = FeatureVersions.ArchivedCredentials.ToString();

    /// <summary>A cluster that is founded with it gets the defaults of <see cref="ClusterDefaults"/>.</summary>
    internal static readonly string FittedDefaults = FeatureVersions.FittedDefaults.ToString();

    /// <summary>The settings <c>insecure</c>, <c>public-pages</c> and <c>metrics-port</c>.</summary>
    internal static readonly string ClosedClusters = FittedDefaults;

    /// <summary>Whether nodes of this version can change their acceptors.</summary>
    public static bool CanReconfigure(string version) => IsAtLeast(version, Reconfiguration);

    /// <summary>Whether a cluster's nodes have at least this version. A pre-release counts as its release.</summary>
    public static bool IsAtLeast(PaxosCluster cluster, string version) => IsAtLeast(cluster.Spec.Version, version);

    public static bool IsAtLeast(string actual, string version) => NumbersOf(actual).CompareTo(NumbersOf(version)) >= 0;

    private static (decimal Major, decimal Minor, decimal Patch) NumbersOf(string version)
    {
        var numbers = version.Split('-')[0].Split('.').Select(text =>
            decimal.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0).ToArray();
        return numbers is [var major, var minor, var patch] ? (major, minor, patch) : default;
    }
}
