using Grpc.Core;
using Paxos.Node.ClientApi.Users;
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
        // A dry run on every learner comes first: a learner too old for the operation would diverge permanently from the others.
        var advance = new AdvanceOperation(request.Revision);
        var dryRun = await store.TryRunAsync(
            Credentials.Of(context), advance, RequestKind.EveryLearner, EtcdStatus.Conventions.DefaultDeadline, context.CancellationToken);
        if (dryRun is FailedResult failed)
        {
            // Auth errors pass through. Otherwise, if the operation is valid by this version's rules, the learner must be older.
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
