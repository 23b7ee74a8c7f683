using Paxos.Api.Text;
using Paxos.Node.Protos;

namespace Paxos.Cli.Output;

/// <summary>The table's columns about the members of a cluster.</summary>
internal static class NodesTable
{
    /// <summary>The titles. Slots are only in JSON: they come by gossip, are a second or two old, and cannot be compared.</summary>
    public static readonly string[] Titles = ["NAME", "ROLE", "STATUS", "LEADER", "BEHIND", "AGE", "ADDRESS"];

    public static string[] Row(NodeRecord node) =>
    [
        node.Name,
        string.Join(',', node.Roles),
        node.Status,
        node.Leader ? "yes" : "",
        node.BehindMilliseconds > 0 ? Age(node.BehindMilliseconds) : "",
        node.AwayMilliseconds > 0 ? $"away {Age(node.AwayMilliseconds)}" : Age(node.AgeMilliseconds),
        node.PeerAddress,
    ];

    /// <summary>The row of a node that the cluster does not know.</summary>
    public static string[] UnknownRow(string name, string role) => [name, role, "", "", "", "", ""];

    private static string Age(long milliseconds) => DurationText.FormatAge(TimeSpan.FromMilliseconds(milliseconds));
}
