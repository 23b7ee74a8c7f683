using Paxos.Protocol.Learning.Values;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Views;

namespace Paxos.Protocol.Learning;

/// <summary>
/// Executes reads that are ready: small ones inline, large ones on a worker thread, from a view (a point-in-time image of the store).
/// </summary>
internal sealed class QueryResponder(BaseNode node, AppliedState state, ValueStorage values, ReadGate gate)
{
    private readonly ViewTable views = new(node.Options.Views, node.Random);

    // Queries that wait for values from disk. Used to ignore the client node's retries.
    private readonly HashSet<ViewQuery> waiting = [];

    public int ViewCount => views.Count;

    /// <inheritdoc cref="HeldViews.OldestGeneration"/>
    public long OldestView => views.Held.OldestGeneration;

    public IEnumerable<Store.Engine.StoreView> Views => views.Held.Views;

    public void Respond(NodeId client, Query query)
    {
        var id = new ViewQuery(client, query.RequestId);
        var (operation, failure) = StateMachine.Decode(query.Operation);
        if (operation is null)
        {
            Send(id, failure);
        }
        else if (gate.IsOpen)
        {
            Execute(id, operation);
        }
        else if (waiting.Add(id))
        {
            ExecuteWithValues(id, operation);
        }
    }

    public void OnWorkDone(ViewWorkDone done)
    {
        views.OnDone(done);
        if (done.Unreadable is not { } name)
        {
            node.SendAtOnce(done.Query.Client, new QueryResponse(done.Query.RequestId, done.Result));
        }
        else if (values.Recheck(name))
        {
            Send(done.Query, values.DescribeLoss(name));
        }
    }

    public void Tick()
    {
        views.Tick(state.Machine.Store, node.Now);
        if (values.DoViewsPinTooMuch)
        {
            views.Held.CloseOldest();
            values.DoViewsPinTooMuch = false;
        }
    }

    private void ExecuteWithValues(ViewQuery query, Operation operation) => gate.Execute(
        operation,
        _ =>
        {
            Execute(query, operation);
            waiting.Remove(query);
        },
        lost =>
        {
            Send(query, lost);
            waiting.Remove(query);
        });

    private void Execute(ViewQuery query, Operation operation)
    {
        var (result, work) = Serve(query, operation);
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
        (var caller, ViewOperation viewed) => views.Serve(state.Machine.Store, query, caller, viewed, node.Now),
        (var caller, HashOperation hash) => views.Serve(state.Machine.Store, query, caller, hash),
        _ => (state.Machine.Store.Read(operation), null),
    };
}
