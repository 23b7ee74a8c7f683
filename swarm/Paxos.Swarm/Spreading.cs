namespace Paxos.Swarm;

/// <summary>
/// Spreads the nodes of one role over the hosts. Swarm's own placement preferences only spread the containers of one service, and each node
/// is a service of its own: Swarm puts it where the fewest containers of any kind are, such as on a host that has just come back.
/// </summary>
public static class Spreading
{
    /// <summary>The hosts that should not take a node, because another host has fewer nodes of its role.</summary>
    /// <param name="hosts">Hosts that may run the node.</param>
    /// <param name="others">The host of each other node of the role.</param>
    public static IReadOnlyList<string> FindCrowded(IReadOnlyCollection<string> hosts, IReadOnlyCollection<string> others)
    {
        var fewest = hosts.Select(Count).DefaultIfEmpty().Min();
        return [.. hosts.Where(host => Count(host) > fewest).Order(StringComparer.Ordinal)];

        int Count(string host) => others.Count(other => other == host);
    }
}
