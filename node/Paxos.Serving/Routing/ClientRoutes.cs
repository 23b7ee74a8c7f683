using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Store.Codecs;

namespace Paxos.Serving.Routing;

/// <summary>
/// A client node's current leader and learner, with helpers to send them requests and to respond to the host (the API layer that submitted
/// the request).
/// </summary>
public sealed class ClientRoutes(ServingNode node)
{
    /// <summary>The name of the leader, which takes the commands; empty while none is known.</summary>
    public string Leader
    {
        get;
        set
        {
            field = value;
            LeaderRoute.Follow(value);
        }
    } = string.Empty;

    internal LeaderRoute LeaderRoute { get; } = new(node);

    /// <summary>The name of the learner that responds to commands, reads and watches; empty while none is known.</summary>
    public string Learner { get; set; } = string.Empty;

    /// <summary>Is told of the end of each write that may be heavy.</summary>
    internal WriteWeigher? Weigher { get; set; }

    /// <summary>How many have been completed.</summary>
    public long LinearizableReads { get; private set; }

    /// <summary>For error messages: why this client node is not ready, or else its current leader and learner.</summary>
    public string Description => node.NotReadyReason is { Length: > 0 } reason ? reason : $"leader {Leader}, learner {Learner}";

    /// <summary>The error text for a request that has timed out.</summary>
    public string TimeOutReason => $"no response in time; {Description}";

    // Mixed into each request id, because ids restart at 1 with the process, and a learner may respond to an earlier process.
    private ulong RequestIdMask =>
        node.Context.IncarnationId << 16;

    public void Submit(IReadOnlyList<Command> commands) =>
        node.SendAtOnce(new NodeId(LeaderRoute.FirstHop, Role.Proposer), new Submit(commands));

    public void Query(string learner, ClientRequest request, RequestKind kind, long waitMilliseconds = 0) => node.SendAtOnce(
        new NodeId(learner, Role.Learner),
        new Query(request.RequestId ^ RequestIdMask, kind, request.Operation) { WaitMilliseconds = waitMilliseconds });

    /// <summary>
    /// Recovers the request id from a learner's response. A response to an earlier run of this process matches no request.
    /// </summary>
    internal ulong RequestIdOf(QueryResponse response) => response.RequestId ^ RequestIdMask;

    public void Complete(ClientRequest request, ReadOnlyMemory<byte> result, StoredChanges? changes = null, long visits = 0)
    {
        LinearizableReads += request.Kind == RequestKind.LinearizableRead ? 1 : 0;
        visits = End(request, visits);
        node.SendToHost(new ClientResponse(request.RequestId, ClientResponseKind.Done, result, "") { Changes = changes, Visits = visits });
    }

    public void Fail(ClientRequest request, ClientResponseKind kind, string reason, long visits = 0)
    {
        End(request, reportedVisits: 0);
        node.SendToHost(new ClientResponse(request.RequestId, kind, default, reason) { Visits = visits });
    }

    private long End(ClientRequest request, long reportedVisits) =>
        request.Weighable is null ? 0 : Weigher!.OnEnded(request, reportedVisits);
}
