using Paxos.Primitives;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Views;

namespace Paxos.Serving.Learning;

/// <summary>
/// Executes reads that are ready: small ones inline, large ones on a worker thread, from a view (a point-in-time image of the store).
/// </summary>
internal sealed class QueryResponder(ServingNode node, AppliedState state, ValueStorage values, ReadGate gate)
{
    private readonly ViewTable views = new(node.Options.Views, node.Random);

    // Queries that wait for values from disk. Used to ignore the client node's retries.
    private readonly HashSet<ViewQuery> queriesAwaitingValues = [];
    private readonly HashSet<ViewQuery> deferredQueries = [];

    public int ViewCount => views.Count;

    public LeaseReads Leases => field ??= new(node, state, views, Send);

    /// <inheritdoc cref="HeldViews.OldestGeneration"/>
    public long OldestView => views.Held.OldestGeneration;

    public IEnumerable<StoreView> Views => views.Held.Views;

    /// <summary>Serves a read in its turn. If too many wait it is dropped, and the client node retries.</summary>
    public void Respond(NodeId client, Query query)
    {
        var id = new ViewQuery(client, query.RequestId);
        if (!state.Reads.IsBusy)
        {
            state.Reads.Run((Responder: this, id, query), static it => it.Responder.RespondNow(it.id, it.query));
        }
        else if (deferredQueries.Count < node.Options.WaitingReadsMax && deferredQueries.Add(id))
        {
            Defer(id, query);
        }
    }

    /// <summary>
    /// Sends a worker thread's result. If it could not read a value, the query fails only if no running learner has that value. Otherwise
    /// nothing is sent, and the client node retries.
    /// </summary>
    public void OnWorkDone(ViewWorkDone done)
    {
        views.OnDone(done);
        if (done.Unreadable is not { } valueName)
        {
            node.SendAtOnce(done.Query.Client, new QueryResponse(done.Query.RequestId, done.Result));
        }
        else if (values.Recheck(valueName))
        {
            Send(done.Query, values.DescribeLoss(valueName));
        }
    }

    /// <summary>Responds from the worker thread to an authorized read that is too long for the event loop.</summary>
    public void RespondFromView(ViewQuery query, Operation read)
    {
        if (views.ServeLong(state.Machine.Store, query, Caller.Unwrap(read).Inner) is { } work)
        {
            node.SendToHost(work);
        }
    }

    public void Tick()
    {
        views.Tick(state.Machine.Store, node.Now);

        // Open views keep obsolete value files from being deleted.
        if (values.DoViewsPinTooMuch)
        {
            views.Held.CloseOldest();
            values.DoViewsPinTooMuch = false;
        }
    }

    private void Defer(ViewQuery id, Query query) => state.Reads.Defer(() =>
    {
        deferredQueries.Remove(id);
        RespondNow(id, query);
    });

    private void RespondNow(ViewQuery id, Query query)
    {
        var (isCaughtUp, read) = OperationCodec.Unmark(query.Operation);
        var (operation, failure) = StateMachine.Decode(read);
        if (operation is null)
        {
            Send(id, failure);
        }
        else if (query.Kind == RequestKind.LinearizableRead
            && ReplicaRules.FindLinearizableRefusal(state.Machine.Store.Replica, operation, isCaughtUp) is { } refusal)
        {
            Send(id, refusal);
        }
        else if (Caller.Unwrap(operation).Inner is TimeToLiveOperation)
        {
            Leases.Respond(id, query.Kind, operation);
        }
        else if (gate.IsOpen)
        {
            // All values are in memory, so the read does not wait for the disk.
            Execute(id, operation);
        }
        else if (queriesAwaitingValues.Add(id))
        {
            LoadValuesAndExecute(id, operation);
        }
    }

    private void LoadValuesAndExecute(ViewQuery query, Operation operation) => gate.Execute(
        operation,
        _ =>
        {
            Execute(query, operation);
            queriesAwaitingValues.Remove(query);
        },
        lossError =>
        {
            Send(query, lossError);
            queriesAwaitingValues.Remove(query);
        });

    private void Execute(ViewQuery query, Operation operation)
    {
        var (result, work) = Serve(query, operation);
        Send(query, result, work);
    }

    private void Send(ViewQuery query, OperationResult? result, ViewWork? work)
    {
        Send(query, result);
        if (work is not null)
        {
            node.SendToHost(work);
        }
    }

    private void Send(ViewQuery query, OperationResult? result)
    {
        if (result is not null)
        {
            node.SendAtOnce(query.Client, new QueryResponse(query.RequestId, OperationResultCodec.Encode(result)));
        }
    }

    private (OperationResult? Result, ViewWork? Work) Serve(ViewQuery query, Operation operation) => Caller.Unwrap(operation) switch
    {
        (var caller, ViewOperation viewOperation) => views.Serve(state.Machine.Store, query, caller, viewOperation, node.Now),
        (var caller, HashOperation hash) => views.Serve(state.Machine.Store, query, caller, hash),
        (_, var read) => state.Machine.Store.TryReadInOneStep(operation) is { } result
            ? (result, null)
            : (null, views.ServeLong(state.Machine.Store, query, read)),
    };
}
