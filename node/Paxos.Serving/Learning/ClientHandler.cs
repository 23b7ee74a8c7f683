using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Store.Views;

namespace Paxos.Serving.Learning;

/// <summary>The part of a learner that serves client nodes: their reads, watches and subscriptions to command results.</summary>
internal sealed class ClientHandler
{
    private readonly AppliedState state;
    private readonly CurrentLeader leader;
    private readonly RestoreCoordinator restore;
    private readonly BatchGate gate;
    private readonly ReadQueue reads;

    public ClientHandler(
        ServingNode node,
        AppliedState state,
        LearnWindow window,
        ValueStorage values,
        CurrentLeader leader,
        RestoreCoordinator restore,
        BatchGate gate,
        Func<bool> mayServe)
    {
        this.state = state;
        this.leader = leader;
        this.restore = restore;
        this.gate = gate;
        var readGate = new ReadGate(state, values, mayServe);
        Subscriptions = new Subscriptions(node, state);
        Responder = new QueryResponder(node, state, values, readGate);
        reads = new ReadQueue(node, state, new RightsHorizon(state, window), Responder);
        Watches = new WaitingWatches(node, state, readGate, Responder);
        node.Context.LocalStore.FindSizes = () => state.Machine.Store.Sizes;
    }

    public Subscriptions Subscriptions { get; }

    public QueryResponder Responder { get; }

    public WaitingWatches Watches { get; }

    public void OnMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case Query or SubscribeRequest when restore.IsPending || state.IsPartlyApplied:
            case SubscribeRequest when gate.WaitingReason.Length > 0:
                // This learner cannot serve now: it is restoring, or waits for large values. Drop the request, so that the client node
                // retries or moves to another learner.
                break;
            case Query { Kind: RequestKind.LinearizableRead } query:
                reads.Add(from, query);
                break;
            case Query { Kind: RequestKind.Watch } query:
                Watches.Add(from, query);
                break;
            case Query query:
                reads.AddSerializable(from, query);
                break;
            case ReadIndexResponse response:
                reads.OnReadIndexResponse(response);
                break;
            case ViewWorkDone done:
                // A worker thread has finished a large read from a view (a point-in-time image of the store).
                Responder.OnWorkDone(done);
                break;
            case SubscribeRequest request:
                Subscriptions.OnSubscribeRequest(from, request, leader.Name);
                break;
        }
    }

    public void OnLeaderChanged()
    {
        reads.OnLeaderChanged();
        Subscriptions.AnnounceLeader(leader.Name);
    }

    /// <summary>Removes the subscriptions that timed out, and the watches of their client nodes.</summary>
    public void RemoveSilent()
    {
        foreach (var client in Subscriptions.RemoveSilent())
        {
            Watches.RemoveAll(client);
        }
    }

    /// <summary>Sends the responses that are ready, and requests a read index for the waiting reads.</summary>
    public void Flush()
    {
        reads.Flush(leader.Node);
        state.Reads.Flush();
        Responder.Leases.Flush();
        Watches.EndExpired();
        Subscriptions.Flush();
    }
}
