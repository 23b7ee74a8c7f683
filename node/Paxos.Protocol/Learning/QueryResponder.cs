using Paxos.Protocol.Learning.Values;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Views;

namespace Paxos.Protocol.Learning;

/// <summary>Answers reads that may be answered now: small ones at once, large ones from a frozen view, by work of the host.</summary>
internal sealed class QueryResponder(BaseNode node, AppliedState state, ValueKeeper values, ReadGate gate)
{
    private readonly ViewTable views = new(node.Options.Views, node.Random);

    // The queries that wait for values. A client node repeats them meanwhile.
    private readonly HashSet<ViewQuery> waiting = [];

    public int ViewCount => views.Count;

    /// <inheritdoc cref="HeldViews.OldestGeneration"/>
    public long OldestView => views.Held.OldestGeneration;

    public IEnumerable<Store.Engine.StoreView> Views => views.Held.Views;

    public void Respond(NodeId client, Query query)
    {
        var (asked, (operation, failure)) = (new ViewQuery(client, query.RequestId), StateMachine.Decode(query.Operation));
        if (operation is null)
        {
            Send(asked, failure);
        }
        else if (gate.IsOpen)
        {
            Answer(asked, operation);
        }
        else if (waiting.Add(asked))
        {
            AnswerWithValues(asked, operation);
        }
    }

    public void OnWorkDone(ViewWorkDone done)
    {
        views.OnDone(done);
        if (done.Unreadable is not { } name)
        {
            node.SendAtOnce(done.Query.Client, new QueryResponse(done.Query.RequestId, done.Result));
        }
        else if (values.Suspect(name))
        {
            Send(done.Query, values.DescribeLoss(name));
        }
    }

    public void Tick()
    {
        views.Tick(state.Machine.Store, node.Now);
        if (values.AreViewsCostly)
        {
            views.Held.CloseOldest();
            values.AreViewsCostly = false;
        }
    }

    private void AnswerWithValues(ViewQuery query, Operation operation) => gate.Answer(
        operation,
        _ =>
        {
            Answer(query, operation);
            waiting.Remove(query);
        },
        lost =>
        {
            Send(query, lost);
            waiting.Remove(query);
        });

    private void Answer(ViewQuery query, Operation operation)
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
