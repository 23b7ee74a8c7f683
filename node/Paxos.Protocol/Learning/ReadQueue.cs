using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;

namespace Paxos.Protocol.Learning;

/// <summary>
/// Answers reads. A linearizable one first waits for a read index of the leader, and then until the slot named there is applied. A read
/// that arrives after a request was sent waits for the next request. A repeated request has a new nonce, so that a response to the earlier
/// one, made before a later write, is not taken for the response to the new one (etcd issue 21399).
/// </summary>
internal sealed class ReadQueue(BaseNode node, AppliedState state, QueryResponder responder)
{
    private readonly List<(NodeId Client, Query Query)> arrived = [];
    private readonly SortedDictionary<ulong, (List<(NodeId Client, Query Query)> Reads, Instant SentAt)> requested = [];
    private readonly List<(Slot Slot, List<(NodeId Client, Query Query)> Reads)> released = [];
    private int count;

    /// <summary>Takes a linearizable read. Beyond the bound it is dropped, and its client node repeats it.</summary>
    public void Add(NodeId client, Query query)
    {
        if (count < node.Options.WaitingReadsMax)
        {
            count++;
            arrived.Add((client, query));
        }
    }

    /// <summary>
    /// Answers a read from the state as it is now. A user's read waits as a linearizable one does, because a learner that is behind does
    /// not know which rights were revoked, or that authentication was enabled. What diagnoses a cluster without a quorum does not wait,
    /// and neither does a step in a view.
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

    /// <summary>Takes the leader's read index; one whose request was given up is ignored.</summary>
    public void OnReadIndexResponse(ReadIndexResponse response)
    {
        if (requested.Remove(response.Nonce, out var request))
        {
            released.Add((response.Slot, request.Reads));
        }
    }

    /// <summary>Gives up the requests sent before <paramref name="limit"/>; their reads go into the next one.</summary>
    public void RetryBefore(Instant limit)
    {
        foreach (var (nonce, (reads, sentAt)) in requested.ToArray())
        {
            if (!sentAt.HasReached(limit))
            {
                arrived.InsertRange(0, reads);
                requested.Remove(nonce);
            }
        }
    }

    /// <summary>Requests one read index for all reads that arrived, and answers those whose slot is applied.</summary>
    public void Flush(NodeId? leader)
    {
        if (leader is { } known && arrived.Count > 0 && requested.Count < node.Options.ReadIndexesInFlightMax)
        {
            var nonce = node.Random.NextBits();
            requested.Add(nonce, ([.. arrived], node.Now));
            arrived.Clear();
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

    // A learner that has not seen authentication enabled would confirm that any user is root.
    private bool NeedsNoLeader(Operation operation) =>
        operation is StatisticsOperation or ViewStep or AuthorizeOperation { Right: Right.AnyUser }
        || (operation is AuthorizeOperation { Right: Right.Root } && state.Machine.Store.Access.State.IsEnabled);
}
