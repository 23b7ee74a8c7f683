using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;

namespace Paxos.Protocol.Learning;

/// <summary>
/// Queues reads until they may be served. A linearizable read waits for a read index that was requested after its arrival, and then until
/// that slot is applied.
/// </summary>
internal sealed class ReadQueue(BaseNode node, AppliedState state, QueryResponder responder)
{
    private readonly ReadIndexAttempts attempts = new(node);
    private readonly Queue<(NodeId Client, Query Query)> waiting = new();
    private readonly List<(Slot Slot, List<(NodeId Client, Query Query)> Reads)> released = [];
    private long lastRead;
    private int count;

    /// <summary>Queues a linearizable read. If the queue is full it is dropped, and the client node retries.</summary>
    public void Add(NodeId client, Query query)
    {
        if (count < node.Options.WaitingReadsMax)
        {
            count++;
            lastRead++;
            waiting.Enqueue((client, query));
        }
    }

    /// <summary>
    /// Serves a read from the local state. An authenticated user's read is queued like a linearizable one, because a lagging learner may
    /// not know that rights were revoked or authentication was enabled. Diagnostics, which must work without a quorum, and reads from an
    /// open view are not queued.
    /// </summary>
    public void AddSerializable(NodeId client, Query query)
    {
        if (OperationCodec.HasCaller(query.Operation)
            && StateMachine.Decode(query.Operation).Operation is CalledOperation { Caller.Kind: not CallerKind.Node } called
            && !NeedsNoLeader(called.Inner))
        {
            Add(client, query);
        }
        else
        {
            responder.Respond(client, query);
        }
    }

    /// <summary>Handles a read index from the leader, even a late one.</summary>
    public void OnReadIndexResponse(ReadIndexResponse response)
    {
        var later = lastRead - attempts.OnResponse(response.Nonce);
        var reads = new List<(NodeId Client, Query Query)>();
        while (waiting.Count > later)
        {
            reads.Add(waiting.Dequeue());
        }

        if (reads.Count > 0)
        {
            released.Add((response.Slot, reads));
        }
    }

    /// <inheritdoc cref="ReadIndexAttempts.OnLeaderChanged"/>
    public void OnLeaderChanged() => attempts.OnLeaderChanged();

    /// <summary>Requests one read index for all reads that arrived, and serves those whose slot is applied.</summary>
    public void Flush(NodeId? leader)
    {
        if (leader is { } known && waiting.Count > 0 && attempts.IsDue(lastRead))
        {
            var nonce = attempts.Add(lastRead);
            node.SendAtOnce(known, new ReadIndexRequest(nonce) { Confirmation = node.Context.LocalRoles.Confirm() });
        }

        if (released.Count > 0)
        {
            var ready = released.Where(entry => entry.Slot <= state.AppliedTo).SelectMany(entry => entry.Reads).ToArray();
            released.RemoveAll(entry => entry.Slot <= state.AppliedTo);
            count -= ready.Length;
            foreach (var (client, query) in ready)
            {
                responder.Respond(client, query);
            }
        }
    }

    // Root is checked locally only if authentication is on here: a learner that missed its enabling would treat any user as root.
    private bool NeedsNoLeader(Operation operation) =>
        operation is StatisticsOperation or ViewStep or AuthorizeOperation { Right: Right.AnyUser }
        || (operation is AuthorizeOperation { Right: Right.Root } && state.Machine.Store.Access.State.IsEnabled);
}
