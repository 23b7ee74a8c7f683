using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;
using Entry = Paxos.Store.KeyValue;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// etcd's Election service. Candidates queue up as keys under the election's name; the owner of the oldest key is the leader, and that
/// key's value is the proclaimed value.
/// </summary>
internal sealed class ElectionService(
    EtcdStore store, WatchRegistry watches, WatchGate gate, LeaderRequirement leaders, WholeRanges ranges) : Election.ElectionBase
{
    public override Task<CampaignResponse> Campaign(CampaignRequest request, ServerCallContext context) =>
        leaders.RunAsync(context, gate.Guard(cancellation => EtcdErrors.MapToUnknownAsync(async () =>
        {
            var queue = QueueOf(context);
            var lease = await queue.GetOrGrantLeaseAsync(request.Lease, cancellation);
            var (revision, ownKey) = await queue.JoinAndWaitAsync(request.Name, lease, request.Value, cancellation);
            return ownKey is null ? throw EtcdErrors.Unknown("election: session is expired") : new CampaignResponse
            {
                Header = store.HeaderAt(revision),
                Leader = new LeaderKey
                {
                    Name = request.Name,
                    Key = UnsafeByteOperations.UnsafeWrap(ownKey.Key),
                    Rev = ownKey.CreateRevision,
                    Lease = lease,
                },
            };
        })));

    public override Task<ProclaimResponse> Proclaim(ProclaimRequest request, ServerCallContext context) =>
        EtcdErrors.MapToUnknownAsync(async () =>
        {
            var leader = RequireLeaderKey(request.Leader);
            var update = new PutOperation(leader.Key.Memory, request.Value.Memory) { Lease = leader.Lease };
            var result = await RunIfLeadingAsync(leader, update, context);
            return new ProclaimResponse { Header = store.HeaderAt(result.Revision) };
        });

    public override Task<ResignResponse> Resign(ResignRequest request, ServerCallContext context) =>
        EtcdErrors.MapToUnknownAsync(async () =>
        {
            var leader = RequireLeaderKey(request.Leader);
            var result = await RunIfLeadingAsync(leader, new DeleteRangeOperation(leader.Key.Memory, default), context);
            return new ResignResponse { Header = store.HeaderAt(result.Revision) };
        });

    public override Task<LeaderResponse> Leader(LeaderRequest request, ServerCallContext context) =>
        EtcdErrors.MapToUnknownAsync(async () =>
        {
            using var first = await ReadFirstAsync(request.Name, context, context.CancellationToken);
            return first.Result is { KeyValues: [var leader] }
                ? await first.RespondAsync(ToWire(leader, first.Result.Revision), context)
                : throw EtcdErrors.Unknown("election: no leader");
        });

    public override Task Observe(
        LeaderRequest request, IServerStreamWriter<LeaderResponse> responseStream, ServerCallContext context) =>
        leaders.RunAsync(context, gate.Guard(cancellation => EtcdErrors.MapToUnknownAsync<bool>(async () =>
        {
            var queue = QueueOf(context);
            while (true)
            {
                var first = await ReadFirstAsync(request.Name, context, cancellation);

                // An observer may stay for days, so only the reading counts against the memory for responses.
                first.Dispose();
                await ObserveLeaderAsync(queue, request.Name, first.Result, responseStream, cancellation);
            }
        })));

    private static LeaderKey RequireLeaderKey(LeaderKey? leader) => leader ?? throw EtcdErrors.Unknown("\"leader\" field must be provided");

    private WaiterQueue QueueOf(ServerCallContext context) => new(store, watches, Credentials.Of(context));

    private Task<WholeRange> ReadFirstAsync(ByteString name, ServerCallContext context, CancellationToken cancellationToken) =>
        ranges.ReadAsync(store, WaiterQueue.FirstOf(name), RequestKind.LinearizableRead, summary: null, context, cancellationToken);

    // Sends what one leader proclaims until its key is deleted. Without a leader it waits until a caller joins the queue.
    private async Task ObserveLeaderAsync(
        WaiterQueue queue,
        ByteString name,
        RangeResult first,
        IServerStreamWriter<LeaderResponse> responseStream,
        CancellationToken cancellationToken)
    {
        var revision = first.Revision;
        if (first.KeyValues is not [var leaderKey])
        {
            await queue.WatchAsync(WaiterQueue.RangeOf(name), revision + 1, cancellationToken)
                .AnyAsync(key => !key.IsTombstone, cancellationToken);
            return;
        }

        await responseStream.WriteAsync(ToWire(leaderKey, revision), cancellationToken);
        var blockedWrite = Task.CompletedTask;
        var changes = queue.WatchAsync(new KeyRange(leaderKey.Key, default), revision + 1, cancellationToken);
        await foreach (var key in changes.TakeWhile(key => !key.IsTombstone))
        {
            var write = responseStream.WriteAsync(ToWire(key, key.ModRevision), cancellationToken);
            if (await Task.WhenAny(write, queue.Evicted) != write)
            {
                // The watch was evicted because the caller is not reading. Skip the queued values; the next round sends the latest.
                blockedWrite = write;
                break;
            }

            await write;
        }

        await blockedWrite;
    }

    // A caller whose lease has expired must get an error, because another caller may have led since.
    private async Task<TransactionResult> RunIfLeadingAsync(LeaderKey leader, Operation operation, ServerCallContext context)
    {
        var result = await QueueOf(context).RunIfPresentAsync(leader.Key, leader.Rev, operation, context.CancellationToken);
        return result.Succeeded ? result : throw EtcdErrors.Unknown("election: not leader");
    }

    private LeaderResponse ToWire(Entry leader, long revision) =>
        new() { Header = store.HeaderAt(revision), Kv = EtcdResponses.ToKeyValue(leader) };
}
