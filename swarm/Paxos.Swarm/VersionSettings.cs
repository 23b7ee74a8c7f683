using Paxos.Deployment.Nodes;

namespace Paxos.Swarm;

/// <summary>Adapts a node's settings to its version, because a node refuses to start with a setting that it does not know.</summary>
public static class VersionSettings
{
    public static readonly string InsecureVariable = NodeImage.VariableOf(NodeSettings.Insecure);
    public static readonly string PublicPagesVariable = NodeImage.VariableOf("public-pages");

    /// <summary>The changes to a node's variables that another version needs.</summary>
    /// <param name="version">The node's next version. A tag that is no version changes nothing.</param>
    /// <param name="variables">The names of the variables that the node has.</param>
    /// <param name="isOpen">Whether the node has no TLS, or its stack no users.</param>
    public static (IReadOnlyList<string> Added, IReadOnlyList<string> Removed) Change(
        string version, IReadOnlyCollection<string> variables, bool isOpen)
    {
        var needsInsecure = isOpen && NodeVersion.IsAtLeast(version, NodeVersion.ClosedClusters) && !variables.Contains(InsecureVariable);
        string[] unknown = HasClosedClusters(version) ? [] : [InsecureVariable, PublicPagesVariable];
        return (needsInsecure ? [$"{InsecureVariable}=true"] : [], [.. unknown.Where(variables.Contains)]);
    }

    /// <summary>Whether a version tells closed clusters from open ones. A tag that is not a version number is assumed to.</summary>
    public static bool HasClosedClusters(string version) => !NodeVersion.IsBelow(version, NodeVersion.ClosedClusters);
}
