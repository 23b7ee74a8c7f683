using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Connections;
using Paxos.Primitives;
using Paxos.Serving.Roles;

namespace Paxos.Node.ClientApi;

/// <summary>Opens the API when the client role is ready, and drains it at shutdown.</summary>
internal sealed class ClientApiLifetime : ITickObserver
{
    private readonly Client? client;
    private readonly NodeGate node;
    private readonly ClientRequests requests;
    private readonly ClientConnections connections;

    // Implements etcd's require-leader option, and cancels long-running calls at shutdown.
    private readonly LeaderRequirement leaderCheck;

    public ClientApiLifetime(
        HostedRoles roles, NodeGate node, ClientRequests requests, ClientConnections connections, LeaderRequirement leaderCheck)
    {
        client = roles.Find<Client>();
        this.node = node;
        this.requests = requests;
        this.connections = connections;
        this.leaderCheck = leaderCheck;

        // Recovery from disk is complete by now. This restarts the startup timer, so that it excludes the recovery.
        node.OnDisksRead();
    }

    public void AfterTick(HostedRoles roles, Instant now)
    {
        if (client is null)
        {
            return;
        }

        leaderCheck.Observe(client.Leader.Length > 0);
        node.Observe(isReady: client.NotReadyReason.Length == 0);
    }

    /// <summary>Sends callers to other nodes, and completes the requests in flight.</summary>
    public async Task DrainAsync(CancellationToken cancellationToken)
    {
        await connections.BeginCloseAsync(cancellationToken);
        await leaderCheck.StopAsync();
        await connections.WaitForCloseAsync(cancellationToken);
        await requests.DrainAsync(requests.Timeouts.Drain, cancellationToken);
    }
}
