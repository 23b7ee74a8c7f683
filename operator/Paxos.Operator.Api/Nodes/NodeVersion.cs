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
    public static readonly string AnyAddress = FeatureVersions.AnyAddress.ToString();
    public static readonly string Reconfiguration = FeatureVersions.Reconfiguration.ToString();
    public static readonly string Security = FeatureVersions.Users.ToString();
    public static readonly string MemoryBudget = FeatureVersions.MemoryBudget.ToString();
    public static readonly string AnonymousMemberList = FeatureVersions.AnonymousMemberList.ToString();
    public static readonly string Archive = FeatureVersions.Archive.ToString();
    public static readonly string Timelines = FeatureVersions.Timelines.ToString();
    public static readonly string Quotas = FeatureVersions.Quotas.ToString();
    public static readonly string CombinedLayout = FeatureVersions.CombinedLayout.ToString();
    public static readonly string DiskUsage = FeatureVersions.DiskUsage.ToString();
    public static readonly string PreferredLeaders = FeatureVersions.PreferredLeaders.ToString();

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
