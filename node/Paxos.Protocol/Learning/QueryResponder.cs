using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Views;

namespace Paxos.Protocol.Learning;

/// <summary>Answers reads that may be answered now: small ones at once, large ones from a frozen view, by work of the host.</summary>
internal sealed class QueryResponder(BaseNode node, AppliedState state)
{
    private readonly ViewTable views = new(node.Options.Views, node.Random);

    public int ViewCount => views.Count;

    public void Respond(NodeId client, Query query)
    {
        var (operation, failure) = StateMachine.Decode(query.Operation);
        var (result, work) = operation is null ? (failure, null) : Serve(new ViewQuery(client, query.RequestId), operation);
        if (result is not null)
        {
            node.SendAtOnce(client, new QueryResponse(query.RequestId, OperationResultCodec.Encode(result)));
        }
        else if (work is not null)
        {
            node.SendToHost(work);
        }
    }

    public void OnWorkDone(ViewWorkDone done)
    {
        views.OnDone(done);
        node.SendAtOnce(done.Query.Client, new QueryResponse(done.Query.RequestId, done.Result));
    }

    public void Tick() => views.Tick(state.Machine.Store, node.Now);

    private (OperationResult? Result, ViewWork? Work) Serve(ViewQuery query, Operation operation) => Caller.Unwrap(operation) switch
    {
        (var caller, ViewOperation viewed) => views.Serve(state.Machine.Store, query, caller, viewed, node.Now),
        (var caller, HashOperation hash) => views.Serve(state.Machine.Store, query, caller, hash),
        _ => (state.Machine.Store.Read(operation), null),
    };
}
