using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Store.Work;

namespace Paxos.Serving.Routing;

/// <summary>Connects a <see cref="WriteWeigher"/> to a client node's learner, its sessions and its host.</summary>
internal sealed class WeighingHost(ServingNode node, ClientRoutes routes, SessionWrites writes, CallMonitor calls) : IWeighingHost
{
    public Instant Now => node.Now;

    // A local learner that the node does not use may be far behind.
    public IStoreSizes? LocalStore =>
        string.Equals(routes.Learner, node.Context.Name, StringComparison.Ordinal) ? node.Context.LocalStore.FindSizes?.Invoke() : null;

    public long RoundTrip => node.Membership.RoundTripTo(routes.Learner);

    public void Ask(ulong id, ReadOnlyMemory<byte> question)
    {
        if (routes.Learner.Length > 0)
        {
            routes.Query(routes.Learner, new ClientRequest(id, question, RequestKind.SerializableRead, 0), RequestKind.SerializableRead);
        }
    }

    public void Submit(ClientRequest write, Instant deadline)
    {
        writes.Add(write, deadline);
        calls.ExpectCommit();
    }

    public void Refuse(ClientRequest write, ClientResponseKind kind, long visits) =>
        routes.Fail(write, kind, kind == ClientResponseKind.Heavy ? string.Empty : routes.TimeOutReason, visits);
}
