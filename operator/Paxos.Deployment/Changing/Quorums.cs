using Paxos.Deployment.Nodes;

namespace Paxos.Deployment.Changing;

/// <summary>How many nodes and copies a cluster needs.</summary>
public static class Quorums
{
    public static int Majority(int acceptors) => (acceptors / 2) + 1;

    /// <summary>How many of a role's nodes must run for the cluster to accept writes.</summary>
    public static int Needed(string role, int count) => role == NodeNames.Acceptor ? Majority(count) : 1;

    /// <summary>How many of a role's nodes may be down.</summary>
    public static int Spare(string role, int count) => count - Needed(role, count);

    /// <summary>How many of the learners that stay must have a complete copy of the store before the disk of another is given up.</summary>
    /// <param name="trimCopies">The copies that the acceptors wait for before they trim their log.</param>
    public static int CopiesToKeep(int staying, int trimCopies) => Math.Min(staying, Math.Max(trimCopies, Majority(staying)));
}
