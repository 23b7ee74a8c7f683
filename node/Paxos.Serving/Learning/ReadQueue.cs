using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Serving.Learning;

/// <summary>
/// Queues reads until they may be served. A linearizable read waits for a read index that was requested after its arrival, and then until
/// that slot is applied. As in etcd, the read index is the leader's commit index, confirmed by a quorum.
/// </summary>
/// <remarks>
/// Reads are numbered in order of arrival. A read index releases the reads up to the last one that had arrived when it was requested. Later
/// reads wait for the next read index.
/// </remarks>
internal sealed class ReadQueue(ServingNode node, AppliedState state, RightsHorizon horizon, QueryResponder responder)
{
    private readonly ReadIndexAttempts attempts = new(node);
    private readonly Queue<(NodeId Client, Query Query)> awaitingReadIndex = new();
    private readonly List<(Slot Slot, List<(NodeId Client, Query Query)> Reads)> awaitingApply = [];
    private readonly Queue<(Slot Slot, NodeId Client, Query Query)> awaitingRights = new();
    private long lastRead;
    private int queuedCount;

    /// <summary>Queues a linearizable read. If the queue is full it is dropped, and the client node retries.</summary>
    public void Add(NodeId client, Query query)
    {
        if (queuedCount < node.Options.WaitingReadsMax)
        {
            queuedCount++;
            lastRead++;
            awaitingReadIndex.Enqueue((client, query));
        }
    }

    /// <summary>
    /// Serves a read from the local state. An authenticated user's read is queued like a linearizable one, because a lagging learner may
    /// not know that rights were revoked or authentication was enabled. Diagnostics, which must work without a quorum, and reads from an
    /// open view are not queued.
    /// </summary>
    public void AddSerializable(NodeId client, Query query)
    {
        // A CalledOperation wraps an operation (Inner) with the identity of its caller.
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
        while (awaitingReadIndex.Count > later)
        {
            var (client, query) = awaitingReadIndex.Dequeue();
            if (response.Slot > state.ReadableTo && NeedsOnlyRights(query))
            {
                awaitingRights.Enqueue((response.Slot, client, query));
            }
            else
            {
                reads.Add((client, query));
            }
        }

        if (reads.Count > 0)
        {
            responder.Leases.LeaderTime = response.ClusterTime;
            awaitingApply.Add((response.Slot, reads));
        }
    }

    /// <inheritdoc cref="ReadIndexAttempts.OnLeaderChanged"/>
    public void OnLeaderChanged() => attempts.OnLeaderChanged();

    /// <summary>Requests one read index for all reads that arrived, and serves those whose slot is applied.</summary>
    public void Flush(NodeId? leader)
    {
        if (leader is { } leaderId && awaitingReadIndex.Count > 0 && attempts.IsDue(lastRead))
        {
            var nonce = attempts.Add(lastRead);
            node.SendAtOnce(leaderId, new ReadIndexRequest(nonce) { Confirmation = node.Context.LocalRoles.Confirm() });
        }

        if (awaitingRights.Count > 0)
        {
            ServeWithRightsOf(horizon.Advance());
        }

        if (awaitingApply.Count > 0)
        {
            var ready = awaitingApply.Where(entry => entry.Slot <= state.ReadableTo).SelectMany(entry => entry.Reads).ToArray();
            awaitingApply.RemoveAll(entry => entry.Slot <= state.ReadableTo);
            queuedCount -= ready.Length;
            foreach (var (client, query) in ready)
            {
                responder.Respond(client, query);
            }
        }
    }

    private static bool NeedsOnlyRights(Query query) => query.Kind == RequestKind.SerializableRead
        && StateMachine.Decode(query.Operation).Operation
            is CalledOperation { Inner: RangeOperation or TransactionOperation or BoundedReadOperation };

    private void ServeWithRightsOf(Slot slot)
    {
        while (awaitingRights.TryPeek(out var read) && read.Slot <= slot)
        {
            awaitingRights.Dequeue();
            queuedCount--;
            responder.Respond(read.Client, read.Query);
        }
    }

    // A ViewStep continues a read from an open view (a point-in-time image of the store). The root role is checked locally only if
    // authentication is enabled here: a learner that missed its enabling would treat any user as root.
    private bool NeedsNoLeader(Operation operation) =>
        operation is StatisticsOperation or ViewStep or AuthorizeOperation { Right: Right.AnyUser }
        || (operation is AuthorizeOperation { Right: Right.Root } && state.Machine.Store.Access.State.IsEnabled);
}
