using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;

namespace Paxos.Swarm;

/// <summary>Adapts a node's settings to its version, because a node refuses to start with a setting that it does not know.</summary>
internal static class VersionSettings
{
    public static readonly string InsecureVariable = NodeImage.VariableOf(NodeSettings.Insecure);
    public static readonly string PublicPagesVariable = NodeImage.VariableOf("public-pages");

    /// <summary>A version that knows every setting.</summary>
    private const string Newest = "999999.0.0";

    /// <summary>Settings added in 0.3.0 that are passed to a node only if the resource sets them.</summary>
    private static readonly string[] OptionalSettings =
        ["replace-after-seconds", "watch-progress-notify-interval", "max-txn-ops", "max-request-bytes"];

    /// <summary>The changes to a node's variables that another version needs. Added variables get the resource's defaults.</summary>
    /// <param name="version">The node's next version.</param>
    /// <param name="variables">The names of the variables that the node has.</param>
    /// <param name="isOpen">Whether the node has no TLS, or its stack no users.</param>
    public static (IReadOnlyList<string> Added, IReadOnlyList<string> Removed) Change(
        string version, IReadOnlyCollection<string> variables, bool isOpen)
    {
        var supported = DefaultVariables(version);
        if (isOpen && NodeVersion.IsAtLeast(version, NodeVersion.ClosedClusters))
        {
            supported[InsecureVariable] = "true";
        }

        var added = supported.Where(variable => !variables.Contains(variable.Key)).Select(variable => $"{variable.Key}={variable.Value}");

        // For a downgrade, remove what only later versions know: the settings with defaults, and then the optional ones.
        var removed = DefaultVariables(Newest).Keys.Except(supported.Keys)
            .Concat(ChangesAcceptors(version) ? [] : [KeptSettings.JoinOnly, .. OptionalSettings.Select(NodeImage.VariableOf)])
            .Concat(IsAtLeast(version, NodeVersion.PreferredLeaders) ? [] : [NodeImage.VariableOf("preferred-leaders")])
            .Concat(HasModes(version) ? [] : [NodeStart.RootVariable])
            .Concat(HasClosedClusters(version) ? [] : [InsecureVariable, PublicPagesVariable])
            .Where(variables.Contains);
        return ([.. added], [.. removed]);
    }

    /// <summary>Whether a version supports membership changes. A tag that is not a version number is assumed to.</summary>
    public static bool ChangesAcceptors(string version) =>
        !Version.TryParse(version.Split('-')[0], out _) || NodeVersion.CanReconfigure(version);

    /// <summary>Whether a version supports TLS and users. A tag that is not a version number is assumed to.</summary>
    public static bool HasTls(string version) => IsAtLeast(version, NodeVersion.Security);

    /// <summary>Whether a version can replicate a cluster. A tag that is not a version number is assumed to.</summary>
    public static bool HasReplicas(string version) => IsAtLeast(version, NodeVersion.Replicas);

    /// <summary>Whether a version has the settings of <see cref="NodeStart"/>. A tag that is not a version number is assumed to.</summary>
    public static bool HasModes(string version) => IsAtLeast(version, NodeVersion.Modes);

    /// <summary>Whether stacks of a version have aliases. Earlier ones get none, so that a new paxosctl alone restarts nothing.</summary>
    public static bool HasAliases(string version) => IsAtLeast(version, "0.8.0");

    /// <summary>Whether a version tells closed clusters from open ones. A tag that is not a version number is assumed to.</summary>
    public static bool HasClosedClusters(string version) => IsAtLeast(version, NodeVersion.ClosedClusters);

    private static bool IsAtLeast(string version, string minimum) =>
        !Version.TryParse(version.Split('-')[0], out var numbers) || numbers >= Version.Parse(minimum);

    private static Dictionary<string, string> DefaultVariables(string version) =>
        NodeSettings.For(new PaxosCluster { Spec = new ClusterSpec { Version = version } })
            .ToDictionary(setting => NodeImage.VariableOf(setting.Setting), setting => setting.Value, StringComparer.Ordinal);
}
