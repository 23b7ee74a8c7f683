using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// A standby proposer's service for client nodes that do not reach the leader (rule Q6 in protocol.md). It passes their probes and commands
/// on, and keeps none. Only client nodes are served, so nothing takes more than one extra hop.
/// </summary>
internal sealed class CommandRelay(BaseNode node)
{
    private const int ClientsMax = 1_024;

    // A client node repeats its probe every second for as long as it needs the relay.
    private const long ExpiryMilliseconds = 5_000;

    private readonly SortedList<NodeId, Instant> clients = [];

    /// <param name="leader">The leader that this proposer follows; empty if there is none.</param>
    /// <returns>Whether the message was passed on.</returns>
    public bool TryPass(NodeId from, Message message, string leader)
    {
        switch (message)
        {
            case RouteProbe probe when from == new NodeId(probe.Client, Role.Client) && (clients.Count < ClientsMax || Serves(from)):
                clients[from] = node.Now;
                return TrySend(leader, message);
            case Submit or CommandsInquiry when Serves(from):
                return TrySend(leader, message);
            case RouteProbeResponse response when new NodeId(response.Client, Role.Client) is var client && Serves(client):
                node.SendAtOnce(client, message);
                return true;
            case CommandsAbsent absent when new NodeId(absent.Client, Role.Client) is var client && Serves(client):
                node.SendAtOnce(client, message);
                return true;
            case Rejected:
                // A client node ignores the commands of sessions that are not its own.
                foreach (var each in clients.Keys)
                {
                    node.SendAtOnce(each, message);
                }

                return true;
            default:
                return false;
        }
    }

    public void Tick()
    {
        for (var index = clients.Count - 1; index >= 0; index--)
        {
            if (node.Now.Since(clients.GetValueAtIndex(index)) >= ExpiryMilliseconds)
            {
                clients.RemoveAt(index);
            }
        }
    }

    private bool Serves(NodeId client) => clients.ContainsKey(client);

    private bool TrySend(string leader, Message message)
    {
        if (leader.Length > 0)
        {
            node.SendAtOnce(new NodeId(leader, Role.Proposer), message);
        }

        return leader.Length > 0;
    }
}
