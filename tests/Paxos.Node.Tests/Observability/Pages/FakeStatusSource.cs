using Paxos.Node.Telemetry;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>A status that the test sets.</summary>
internal sealed class FakeStatusSource(NodeStatus status) : INodeStatusSource
{
    private volatile NodeStatus current = status;

    public NodeStatus Current
    {
        get => current;
        set => current = value;
    }
}
