using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;

namespace Paxos.Serving.Learning;

/// <summary>
/// Tracks the client nodes that subscribed to this learner, and sends them the responses to their commands. Subscriptions are limited in
/// number, and expire unless they are renewed.
/// </summary>
/// <remarks>
/// A client node (the role that serves etcd's API) sends its writes to the leader, but gets their results from the learner that applies
/// them. Its subscription lists its sessions. A session numbers the writes and caches their responses in the replicated state, so a client
/// node that moves to another learner can get the responses that it missed. An incarnation is one run of a client node's process; the
/// generation rises each time that it chooses a learner.
/// </remarks>
internal sealed class Subscriptions(ServingNode node, AppliedState state) : IResultReceiver
{
    // Further client nodes are not registered until a subscription expires.
    private const int ClientsMax = 1_024;

    // A client node repeats its subscription every 250 ms. After a silence as long as this it is gone, or uses another learner.
    private const long TimeoutMilliseconds = 10_000;

    private readonly SortedDictionary<NodeId, (SubscribeRequest Request, Instant ReceivedAt)> clients = [];
    private readonly Dictionary<SessionId, (NodeId Client, Awaiter Awaiter)> clientsBySession = [];
    private readonly SortedDictionary<NodeId, List<CommandResponse>> responses = [];
    private readonly Queue<(SessionId Session, NodeId Client, Instant OpenedAt)> recentlyOpened = new();

    public int WholeBytesMax => node.Options.WholeResultBytesMax;

    /// <summary>Adds or renews a subscription. A new one receives all cached responses of its sessions again.</summary>
    public void OnSubscribeRequest(NodeId client, SubscribeRequest request, string leader)
    {
        foreach (var (session, ackedBelow) in UpdateSubscription(client, request))
        {
            if (!state.Machine.Sessions.Contains(session) && session.OpenedIn <= state.AppliedTo)
            {
                QueueResponse(client, new CommandResponse(new CommandKey(session, 0), CommandResponseKind.SessionExpired, default));
                continue;
            }

            foreach (var cached in state.Machine.Sessions.ResponsesFrom(session, ackedBelow))
            {
                var key = new CommandKey(session, cached.Sequence);
                var response = state.Machine.Sessions.ResponseFor(AwaiterOf(session), key, cached.Response);
                QueueResponse(client, new CommandResponse(key, CommandResponseKind.Executed, response));
            }
        }

        AcknowledgeSubscription(client, request, leader);
    }

    public Awaiter AwaiterOf(SessionId session) => clientsBySession.GetValueOrDefault(session).Awaiter;

    public void OnSessionOpened(ulong nonce, SessionId session)
    {
        if (FindClientByNonce(nonce) is { } client)
        {
            clientsBySession[session] = (client, AwaiterOf(client));
            recentlyOpened.Enqueue((session, client, node.Now));
            node.SendAtOnce(client, new SessionOpened(nonce, session));
        }
    }

    /// <summary>Sends a command's result to the client node that waits for it, if that subscribed here.</summary>
    public void OnResponse(CommandResponse response)
    {
        node.Context.WriteObserver?.OnApplied(response.Key, response.Result);
        if (clientsBySession.TryGetValue(response.Key.Session, out var subscriber))
        {
            var isReported = response.Visits >= WorkLimits.LightVisits && ReadsVisits(subscriber.Client);
            QueueResponse(subscriber.Client, isReported ? response : response with { Visits = 0 });
        }
    }

    public void AnnounceLeader(string leader)
    {
        foreach (var (client, (request, _)) in clients)
        {
            AcknowledgeSubscription(client, request, leader);
        }
    }

    /// <summary>Sends the responses that gathered since the last call, in messages of bounded length.</summary>
    public void Flush()
    {
        if (responses.Count == 0)
        {
            return;
        }

        foreach (var (client, list) in responses)
        {
            var chunk = new List<CommandResponse>();
            var bytes = 0;
            foreach (var response in list)
            {
                if (chunk.Count > 0 && bytes + response.Result.Length > node.Options.ChunkBytesMax)
                {
                    node.SendAtOnce(client, new CommandResponses(chunk));
                    chunk = [];
                    bytes = 0;
                }

                chunk.Add(response);
                bytes += response.Result.Length;
            }

            node.SendAtOnce(client, new CommandResponses(chunk));
        }

        responses.Clear();
    }

    /// <summary>Forgets every subscription. A client node's next one counts as new, so that it gets every response again.</summary>
    public void Clear()
    {
        clients.Clear();
        clientsBySession.Clear();
    }

    /// <summary>Removes the client nodes whose subscriptions timed out, and returns them.</summary>
    public IReadOnlyList<NodeId> RemoveSilent()
    {
        var expired = clients.Where(client => node.Now.Since(client.Value.ReceivedAt) >= TimeoutMilliseconds).ToArray();
        foreach (var (client, (request, _)) in expired)
        {
            clients.Remove(client);
            UnmapSessions(client, request.Sessions);
        }

        ReleaseUnusedSessions();
        return [.. expired.Select(client => client.Key)];
    }

    // A retried OpenSession opens an extra session that no subscription lists, so nothing else would release it.
    private void ReleaseUnusedSessions()
    {
        while (recentlyOpened.TryPeek(out var oldest) && node.Now.Since(oldest.OpenedAt) >= TimeoutMilliseconds)
        {
            recentlyOpened.Dequeue();
            if (!clients.TryGetValue(oldest.Client, out var client) || client.Request.Sessions.All(used => used.Session != oldest.Session))
            {
                UnmapSessions(oldest.Client, [new SubscribedSession(oldest.Session, AckedBelow: 0)]);
            }
        }
    }

    private void AcknowledgeSubscription(NodeId client, SubscribeRequest request, string leader) => node.SendAtOnce(
        client, new SubscribeResponse(request.Generation, state.AppliedTo, leader) { Reconfiguration = state.Machine.Reconfiguration });

    // A client node of version 0.8 does not weigh writes. Without these reports it would take them all for cheap.
    private bool ReadsVisits(NodeId client) =>
        ClusterVersion.OfProgram(node.Membership.Find(client.Name)?.Version ?? "") == ClusterVersion.Previous;

    // If gossip is outdated, the older program fails to decode the outline. It never takes one for the whole result.
    private Awaiter AwaiterOf(NodeId client) =>
        node.Membership.RunsProgramAfter(client.Name, ClusterVersion.Previous) ? Awaiter.ReadsOutlines : Awaiter.NeedsWholeResults;

    private void QueueResponse(NodeId client, CommandResponse response)
    {
        if (!responses.TryGetValue(client, out var list))
        {
            responses.Add(client, list = []);
        }

        list.Add(response);
    }

    // Returns the sessions whose cached responses must be sent again: all of a new subscription, and those new in a repeated one.
    private SubscribedSession[] UpdateSubscription(NodeId client, SubscribeRequest request)
    {
        var isKnown = clients.TryGetValue(client, out var before);

        // A client node that has restarted counts its generations from 1 again.
        var isSameIncarnation = isKnown && request.IncarnationId == before.Request.IncarnationId;
        if ((isSameIncarnation && request.Generation < before.Request.Generation) || (!isKnown && clients.Count >= ClientsMax))
        {
            return [];
        }

        var isRenewal = isSameIncarnation && request.Generation == before.Request.Generation;
        var sessionsToResend = request.Sessions.Where(session => !isRenewal || !IsClientOf(client, session.Session)).ToArray();
        clients[client] = (request, node.Now);
        var awaiter = AwaiterOf(client);
        foreach (var session in request.Sessions)
        {
            clientsBySession[session.Session] = (client, awaiter);
        }

        if (isKnown)
        {
            var listed = request.Sessions.Select(session => session.Session);
            UnmapSessions(client, before.Request.Sessions.ExceptBy(listed, session => session.Session));
        }

        return sessionsToResend;
    }

    // The upper 48 bits of an OpenSession nonce are the incarnation id of the client node that sent the command.
    private NodeId? FindClientByNonce(ulong nonce) => clients
        .Where(client => client.Value.Request.IncarnationId == nonce >> 16)
        .Select(client => (NodeId?)client.Key)
        .FirstOrDefault();

    private bool IsClientOf(NodeId client, SessionId session) =>
        clientsBySession.TryGetValue(session, out var known) && known.Client == client;

    private void UnmapSessions(NodeId client, IEnumerable<SubscribedSession> sessions)
    {
        foreach (var session in sessions.Where(session => IsClientOf(client, session.Session)))
        {
            clientsBySession.Remove(session.Session);
        }
    }
}
