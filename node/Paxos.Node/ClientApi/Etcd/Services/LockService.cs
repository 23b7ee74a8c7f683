using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>etcd's Lock service. Callers queue up as keys under the lock's name, and the owner of the oldest key holds the lock.</summary>
internal sealed class LockService(EtcdStore store, WatchRegistry watches, WatchGate gate, LeaderRequirement leaders)
    : Protos.Etcd.Lock.LockBase
{
    public override Task<LockResponse> Lock(LockRequest request, ServerCallContext context) =>
        leaders.RunAsync(context, gate.Guard(cancellation => EtcdErrors.MapToUnknownAsync(async () =>
        {
            var queue = new WaiterQueue(store, watches, Credentials.Of(context));
            var lease = await queue.GetOrGrantLeaseAsync(request.Lease, cancellation);
            var (revision, ownKey) = await queue.JoinAndWaitAsync(request.Name, lease, value: null, cancellation);
            return ownKey is not null
                ? new LockResponse { Header = store.HeaderAt(revision), Key = UnsafeByteOperations.UnsafeWrap(ownKey.Key) }
                : throw EtcdErrors.Unknown("mutex: session is expired");
        })));

    public override Task<UnlockResponse> Unlock(UnlockRequest request, ServerCallContext context) =>
        EtcdErrors.MapToUnknownAsync(async () =>
        {
            var delete = new DeleteRangeOperation(request.Key.Memory, default);
            var result = await store.RunAsync<DeletedResult>(
                Credentials.Of(context), delete, RequestKind.Write, context.CancellationToken);
            return new UnlockResponse { Header = store.HeaderAt(result.Revision) };
        });
}
