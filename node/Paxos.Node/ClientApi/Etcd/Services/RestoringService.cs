using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// The service Restoring of snapshot.proto: what restoring a snapshot needs beside etcd's own calls. It advances the store's revision.
/// </summary>
internal sealed class RestoringService(EtcdStore store) : Restoring.RestoringBase
{
    public override async Task<AdvanceResponse> Advance(AdvanceRequest request, ServerCallContext context)
    {
        // First checks that every learner supports the operation: one that did not would differ from the others for ever.
        var advance = new AdvanceOperation(request.Revision);
        var check = await store.TryRunAsync(
            Credentials.Of(context), advance, RequestKind.EveryLearner, EtcdStatus.Conventions.DefaultDeadline, context.CancellationToken);
        if (check is FailedResult failed)
        {
            throw new RpcException(CallerStatus.Find(failed) ?? (OperationRules.Check(advance) is null
                ? new Status(
                    StatusCode.FailedPrecondition,
                    "a learner runs an older version, which cannot advance the revision: upgrade it first")
                : new Status(StatusCode.InvalidArgument, failed.Message)));
        }

        var result = await store.RunAsync<CompactedResult>(advance, RequestKind.Write, $"advance to {request.Revision}", context);
        return new AdvanceResponse { Revision = result.Revision };
    }
}
