using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm;

/// <summary>
/// Assigns consecutive published web UI ports. Running nodes keep theirs and a new node gets the next free one, so that scaling one role
/// does not restart the others.
/// </summary>
internal static class WebUiPorts
{
    /// <summary>Returns each node's port; empty if the web UI is not published.</summary>
    /// <param name="nodes">The names of all nodes, in their order.</param>
    /// <param name="running">The ports of nodes that run already.</param>
    public static IReadOnlyDictionary<string, int> Assign(
        ClusterSpec spec, IReadOnlyList<string> nodes, IReadOnlyDictionary<string, int> running)
    {
        var ports = new Dictionary<string, int>(StringComparer.Ordinal);
        if (spec.Publish.WebFrom is not { } firstPort)
        {
            return ports;
        }

        var clientCount = NodeNames.CountOf(spec, NodeNames.Client);

        // Reserve the client ports, which are consecutive from spec.publish.clientFrom.
        HashSet<int> taken = spec.Publish.ClientFrom is { } from ? [.. Enumerable.Range(from, clientCount)] : [];

        // Keep existing ports only if spec.publish.webFrom is unchanged, that is, if the first node still has that port.
        if (running.GetValueOrDefault(nodes[0]) == firstPort)
        {
            foreach (var node in nodes)
            {
                if (running.TryGetValue(node, out var port) && port >= firstPort && taken.Add(port))
                {
                    ports[node] = port;
                }
            }

            // A node that is to be removed still has its port while the new ones start.
            taken.UnionWith(running.Values);
        }

        var next = firstPort;
        foreach (var node in nodes.Where(node => !ports.ContainsKey(node)))
        {
            while (!taken.Add(next))
            {
                next++;
            }

            ports[node] = next;
        }

        return ports;
    }
}
