using Paxos.Api.Text;
using Paxos.Node.Protos;

namespace Paxos.Cli.Output;

/// <summary>
/// Formats cluster members as table rows, as in <c>paxosctl nodes</c>. A learner is a node that applies the log and stores the keys; a slot
/// is a log index.
/// </summary>
internal static class NodesTable
{
    /// <summary>
    /// The column titles. Applied log slots appear only in JSON output: they arrive by gossip a second or two late, so they cannot be
    /// compared between nodes.
    /// </summary>
    public static readonly string[] Titles = ["NAME", "ROLE", "STATUS", "LEADER", "BEHIND", "AGE", "ADDRESS"];

    /// <summary>
    /// BEHIND is a learner's replication lag. AGE is the node's uptime or, after "away", the time since it last responded.
    /// </summary>
    public static string[] Row(NodeRecord node) =>
    [
        node.Name,
        string.Join(',', node.Roles),
        node.Status,
        node.Leader ? "yes" : "",
        node.BehindMilliseconds > 0 ? FormatAge(node.BehindMilliseconds) : "",
        node.AwayMilliseconds > 0 ? $"away {FormatAge(node.AwayMilliseconds)}" : FormatAge(node.AgeMilliseconds),
        node.PeerAddress,
    ];

    /// <summary>The row of a node that the cluster does not know.</summary>
    public static string[] UnknownRow(string name, string role) => [name, role, "", "", "", "", ""];

    private static string FormatAge(long milliseconds) => DurationText.FormatAge(TimeSpan.FromMilliseconds(milliseconds));
}
