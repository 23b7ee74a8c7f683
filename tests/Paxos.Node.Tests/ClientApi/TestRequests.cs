using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl;
using Paxos.Primitives;

namespace Paxos.Node.Tests.ClientApi;

/// <summary>A client node's queue of requests, without the other stages.</summary>
internal static class TestRequests
{
    public static ClientRequests Create(Inbox inbox, TimeProvider time, bool isOpen = true, TimeSpan electionTimeout = default)
    {
        var node = new NodeGate(time);
        node.Observe(isReady: isOpen);
        return new(inbox, new NodeId("c1", Role.Client), node, new WriteGate(time), time) { ElectionTimeout = electionTimeout };
    }
}
