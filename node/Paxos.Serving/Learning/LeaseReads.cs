using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Views;

namespace Paxos.Serving.Learning;

/// <summary>
/// Serves a lease's time to live as a linearizable read. The store's own time stands still between batches, so the remaining seconds are
/// counted by the leader's clock, which comes with the read index (rule C5 in protocol.md).
/// </summary>
internal sealed class LeaseReads(
    ServingNode node, AppliedState state, ViewTable views, Action<ViewQuery, OperationResult?, ViewWork?> respond)
{
    // A learner of version 0.8 answers with the same code, and the client node then asks through the log.
    private static readonly FailedResult NoClock = new(StoreError.Malformed, "A time to live is read only with the leader's clock.");

    private readonly SortedDictionary<(NodeId Client, ulong RequestId), Operation> waiting = [];

    /// <summary>The time in the latest read index; null if its leader has not sent one.</summary>
    public long? LeaderTime { get; set; }

    /// <summary>Serves a read whose read index is applied.</summary>
    public void Respond(ViewQuery query, RequestKind kind, Operation operation)
    {
        var (caller, inner) = Caller.Unwrap(operation);
        var read = (TimeToLiveOperation)inner;
        if (kind != RequestKind.LinearizableRead || LeaderTime is not { } time)
        {
            respond(query, NoClock, null);
        }
        else if (!read.HasKeys || !state.Machine.Store.KeySpace.IsPartlyChanged)
        {
            var (result, work) = views.Serve(state.Machine.Store, query, caller, read, time, node.Now);
            respond(query, result, work);
        }
        else if (waiting.Count < node.Options.WaitingReadsMax)
        {
            // A paused operation hides its changes of the tree from readers, but not those of the leases' keys (rule M7).
            waiting[(query.Client, query.RequestId)] = operation;
        }
    }

    /// <summary>Serves the reads that have waited for the end of an operation.</summary>
    public void Flush()
    {
        if (waiting.Count > 0 && !state.Machine.Store.KeySpace.IsPartlyChanged && !state.IsPartlyApplied)
        {
            foreach (var ((client, requestId), operation) in waiting)
            {
                Respond(new(client, requestId), RequestKind.LinearizableRead, operation);
            }

            waiting.Clear();
        }
    }
}
