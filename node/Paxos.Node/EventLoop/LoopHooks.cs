using Paxos.Primitives;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Is called after each timer tick of the event loop, which runs the node's roles (proposer, acceptor, learner, client). It may read their
/// state, and must not block.
/// </summary>
internal interface ITickObserver
{
    public void AfterTick(HostedRoles roles, Instant now);
}

/// <summary>Receives the events that the roles report, such as the start of a leadership transfer. It runs on the event loop.</summary>
internal interface IRoleEventObserver
{
    public void OnEvent(NodeId role, Event roleEvent);
}

/// <summary>
/// Receives messages that a role addresses to the process that hosts it and not to another role, such as the response to a client request.
/// Any thread may call it, and it must not block.
/// </summary>
internal interface IHostMessageHandler
{
    /// <returns>False if the message is for another handler.</returns>
    public bool TryHandle(NodeId from, Message message);
}
