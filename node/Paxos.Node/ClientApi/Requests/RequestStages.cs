using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl;
using Paxos.Primitives;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>The stages that all client APIs share, in the order in which <see cref="StoreGateway"/> passes them.</summary>
internal sealed record RequestStages(
    NodeGate Node, ModeGate Mode, CallerStage Caller, CreditStage Credit, ClientRequests Queue, ReplicaGate Replica, CallRecorder Recorder)
{
    public static void Register(IServiceCollection services, string nodeName, TimeSpan electionTimeout = default)
    {
        services.AddSingleton<NodeGate>();
        services.AddSingleton<ModeGate>();
        services.AddSingleton<CallerStage>();
        services.AddSingleton<CreditStage>();
        services.AddSingleton(provider => new ClientRequests(
            provider.GetRequiredService<Inbox>(),
            new NodeId(nodeName, Role.Client),
            provider.GetRequiredService<NodeGate>(),
            provider.GetRequiredService<WriteGate>(),
            provider.GetRequiredService<TimeProvider>())
        {
            ElectionTimeout = electionTimeout,
        });
        services.AddSingleton<ReplicaGate>();
        services.AddSingleton<ResponseLog>();
        services.AddSingleton<TrafficMeter>();
        services.AddSingleton<CallRecorder>();
        services.AddSingleton<RequestStages>();
    }
}
