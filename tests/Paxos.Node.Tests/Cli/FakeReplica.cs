using System.Collections.Concurrent;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos;

namespace Paxos.Node.Tests.Cli;

/// <summary>A replica cluster that responds from a script, and then repeats its last response.</summary>
public sealed class FakeReplica : Replica.ReplicaBase
{
    private readonly ConcurrentQueue<object> script = new();
    private object last = new Status(StatusCode.Unimplemented, "unknown service");

    /// <summary>The requests, except those for the status.</summary>
    public ConcurrentQueue<IMessage> Changes { get; } = new();

    /// <param name="responses">Each is a <see cref="ReplicaInfo"/>, or the <see cref="Status"/> of a failure.</param>
    public void Respond(params object[] responses) => Array.ForEach(responses, script.Enqueue);

    public override Task<ReplicaInfo> GetStatus(GetReplicaStatusRequest request, ServerCallContext context) => NextAsync();

    public override Task<ReplicaInfo> Fence(FenceRequest request, ServerCallContext context) => ChangeAsync(request);

    public override Task<ReplicaInfo> Switchover(FenceRequest request, ServerCallContext context) => ChangeAsync(request);

    public override Task<ReplicaInfo> Promote(PromoteRequest request, ServerCallContext context) => ChangeAsync(request);

    public override Task<ReplicaInfo> Forget(ForgetRequest request, ServerCallContext context) => ChangeAsync(request);

    public override Task<ReplicaInfo> Reinitialize(ReinitializeRequest request, ServerCallContext context) => ChangeAsync(request);

    private Task<ReplicaInfo> ChangeAsync(IMessage request)
    {
        Changes.Enqueue(request);
        return NextAsync();
    }

    private Task<ReplicaInfo> NextAsync()
    {
        last = script.TryDequeue(out var next) ? next : last;
        return Task.FromResult(last as ReplicaInfo ?? throw new RpcException((Status)last));
    }
}
