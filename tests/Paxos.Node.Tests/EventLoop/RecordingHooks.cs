using Paxos.Node.EventLoop;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.EventLoop;

/// <summary>Records what the event loop passes to the features.</summary>
internal sealed class RecordingHooks : IHostMessageHandler, ITickObserver, IRoleEventObserver
{
    public List<ClientResponse> Responses { get; } = [];

    public List<Instant> Ticks { get; } = [];

    public List<Event> Events { get; } = [];

    public bool TryHandle(NodeId from, Message message)
    {
        if (message is not ClientResponse response)
        {
            return false;
        }

        Responses.Add(response);
        return true;
    }

    public void AfterTick(HostedRoles roles, Instant now) => Ticks.Add(now);

    public void OnEvent(NodeId role, Event roleEvent) => Events.Add(roleEvent);
}
