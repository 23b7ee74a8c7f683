namespace Paxos.Node.Telemetry;

/// <summary>Adds a feature's fields and warnings to the node's status. It is called on the event loop, so it must not block.</summary>
internal interface IStatusContributor
{
    public NodeStatus AddTo(NodeStatus status);
}
