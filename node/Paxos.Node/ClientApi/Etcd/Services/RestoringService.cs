using Grpc.Core;
using Paxos.Node.Protos;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// The Restoring gRPC service (snapshot.proto), used when a snapshot is restored through the API. Its only call, Advance, raises the
/// store's revision to a given number, which etcd's API cannot do.
/// </summary>
internal sealed class RestoringService(EtcdStore store) : Restoring.RestoringBase
{
    public override async Task<AdvanceResponse> Advance(AdvanceRequest request, ServerCallContext context)
    {
        var advance = new AdvanceOperation(request.Revision);
        if (OperationRules.Check(advance) is { } violation)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, violation.Message));
        }

        var result = await store.RunAsync<CompactedResult>(advance, RequestKind.Write, $"advance to {request.Revision}", context);
        return new AdvanceResponse { Revision = result.Revision };
    }
}
