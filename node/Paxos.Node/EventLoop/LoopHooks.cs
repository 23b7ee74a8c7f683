using Paxos.Protocol;

namespace Paxos.Node.EventLoop;

/// <summary>Periodic work of a feature. It runs on the event loop, where the roles may be read, so it must not block.</summary>
internal interface ITickObserver
{
    public void AfterTick(HostedRoles roles, Instant now);
}

/// <summary>Receives the events that the roles report, on the event loop.</summary>
internal interface IRoleEventObserver
{
    public void OnEvent(NodeId role, Event roleEvent);
}

/// <summary>Receives messages that a role addresses to its own process. Any thread may call it, and it must not block.</summary>
internal interface IHostMessageHandler
{
    /// <returns>False if the message is for another handler.</returns>
    public bool TryHandle(NodeId from, Message message);
}
