using Grpc.Core;
using Paxos.Api.Backups;
using Paxos.Node.ClientApi.Etcd.Backups;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Capacity;
using Paxos.Store.Values;
using Action = Paxos.Node.Protos.Etcd.AlarmRequest.Types.AlarmAction;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>etcd's Maintenance service.</summary>
internal sealed class MaintenanceService(
    EtcdStore store,
    ViewOpener views,
    SnapshotTurns snapshotTurns,
    SlowCallers slowCallers,
    INodeStatusSource status,
    AdminRelay relay,
    CallAudit audit,
    NodeOptions options,
    TimeProvider timeProvider) : Maintenance.MaintenanceBase, IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);

    // A learner computes one hash at a time and drops other requests for one. Of many that are all sent again, most would time out.
    private readonly SemaphoreSlim hashTurn = new(1);

    public void Dispose() => hashTurn.Dispose();

    public override async Task<StatusResponse> Status(StatusRequest request, ServerCallContext context)
    {
        var statistics = await ReadStatisticsAsync(RequestKind.SerializableRead, context);
        var cluster = store.Cluster;
        var nodeStatus = status.Current;
        var quota = new EffectiveQuota(options.QuotaBytes, nodeStatus.StoreMemory, nodeStatus.StoreDiskBytes);

        // If the learners' memory limits the store before the configured quota does, response trailers report the configured quota and the
        // size up to which values are kept in memory.
        if (quota is { IsMemory: true, IsDisk: false })
        {
            new MemoryBound(quota.QuotaBytes, ValuePlace.SmallBytesMax).AddTo(context.ResponseTrailers);
        }

        var response = new StatusResponse
        {
            Header = cluster.HeaderAt(statistics.Revision),
            Version = EtcdVersion.Server,
            StorageVersion = EtcdVersion.Storage,

            // etcdctl divides by this value.
            DbSize = Math.Max(1, statistics.Bytes),
            DbSizeInUse = Math.Max(1, statistics.Bytes),
            DbSizeQuota = quota.Bytes,
            Leader = cluster.Leader,
            RaftTerm = cluster.Term,
            RaftIndex = (ulong)nodeStatus.ChosenSlot,
            RaftAppliedIndex = (ulong)nodeStatus.AppliedSlot,
            IsLearner = nodeStatus.AwaitsPromotion,
            DowngradeInfo = new DowngradeInfo(),
        };
        if (cluster.Leader == 0)
        {
            response.Errors.Add(EtcdStatus.NoLeader.Detail);
        }

        response.Errors.AddRange(statistics.Alarms.Select(alarm => $"memberID:{alarm.MemberId} alarm:{NodeStatus.NameOf(alarm.Kind)} "));
        return response;
    }

    public override async Task<AlarmResponse> Alarm(AlarmRequest request, ServerCallContext context)
    {
        if (request.Action is not (Action.Get or Action.Activate or Action.Deactivate))
        {
            throw new RpcException(new Status(
                StatusCode.InvalidArgument, $"etcdserver: an alarm's action must be 0 to 2. It is {(int)request.Action}."));
        }

        if (request.Action == Action.Get || request.Alarm == AlarmType.None)
        {
            var statistics = await ReadStatisticsAsync(RequestKind.LinearizableRead, context);
            var alarms = request.Action == Action.Get
                ? statistics.Alarms.Where(alarm => request.Alarm == AlarmType.None || (int)alarm.Kind == (int)request.Alarm)
                : [];
            return ToWire(statistics.Revision, alarms);
        }

        if (!Enum.IsDefined((AlarmKind)request.Alarm))
        {
            throw new RpcException(new Status(
                StatusCode.InvalidArgument, $"etcdserver: an alarm must be 0 to 2. It is {(int)request.Alarm}."));
        }

        var operation = new AlarmOperation(request.MemberID, (AlarmKind)request.Alarm, request.Action == Action.Activate);
        var result = await store.RunAsync<AlarmResult>(operation, RequestKind.Write, $"alarm {request.Action}", context);
        audit.Record(Credentials.Of(context), $"{request.Action} alarm {request.Alarm}: done");
        return ToWire(result.Revision, result.Alarms);
    }

    /// <summary>Only waits, because the store frees space by itself after a compaction.</summary>
    public override async Task<DefragmentResponse> Defragment(DefragmentRequest request, ServerCallContext context)
    {
        await store.AwaitSweepAsync(context);
        return new DefragmentResponse();
    }

    public override async Task<HashResponse> Hash(HashRequest request, ServerCallContext context)
    {
        var result = await ReadHashAsync(revision: 0, context);
        return new HashResponse { Header = store.HeaderAt(result.Revision), Hash = result.Hash };
    }

    public override async Task<HashKVResponse> HashKV(HashKVRequest request, ServerCallContext context)
    {
        var result = await ReadHashAsync(request.Revision, context);
        return new HashKVResponse
        {
            Header = store.HeaderAt(result.Revision),
            Hash = result.Hash,

            // etcd returns -1 for a store that was never compacted.
            CompactRevision = result.CompactRevision > 0 ? result.CompactRevision : -1,
            HashRevision = result.HashRevision,
        };
    }

    public override Task Snapshot(
        SnapshotRequest request, IServerStreamWriter<SnapshotResponse> responseStream, ServerCallContext context) =>
        new SnapshotSender(store, views, snapshotTurns, slowCallers, context).SendAsync(responseStream);

    public override async Task<MoveLeaderResponse> MoveLeader(MoveLeaderRequest request, ServerCallContext context)
    {
        var cluster = store.Cluster;
        if (cluster.Leader != cluster.Self)
        {
            throw new RpcException(EtcdStatus.NotLeader);
        }

        if (request.TargetID == cluster.Leader)
        {
            return new MoveLeaderResponse();
        }

        // The leader refuses a member that has no proposer.
        var target = cluster.Members.FirstOrDefault(member => member.ID == request.TargetID && !member.IsLearner)
            ?? throw new RpcException(EtcdStatus.BadLeaderTransferee);
        try
        {
            await relay.MoveLeaderAsync(target.Name, context.CancellationToken);
            await WaitForLeaderAsync(target.Name, context.CancellationToken);
            return new MoveLeaderResponse();
        }
        catch (RpcException failure) when (failure.StatusCode == StatusCode.FailedPrecondition)
        {
            throw new RpcException(EtcdStatus.BadLeaderTransferee);
        }
    }

    public override Task<DowngradeResponse> Downgrade(DowngradeRequest request, ServerCallContext context) =>
        throw new RpcException(request.Action == DowngradeRequest.Types.DowngradeAction.Cancel
            ? EtcdStatus.NoDowngrade
            : EtcdStatus.InvalidDowngrade);

    private async Task WaitForLeaderAsync(string name, CancellationToken cancellationToken)
    {
        var start = timeProvider.GetTimestamp();
        while (status.Current.Leader != name)
        {
            if (timeProvider.GetElapsedTime(start) >= RequestTimeouts.Maximum)
            {
                throw new RpcException(EtcdStatus.Timeout);
            }

            await Task.Delay(PollInterval, timeProvider, cancellationToken);
        }
    }

    private Task<StatisticsResult> ReadStatisticsAsync(RequestKind kind, ServerCallContext context) =>
        store.RunAsync<StatisticsResult>(new StatisticsOperation(), kind, "statistics", context);

    // A hash of 0 is reported as 1: JSON omits zero fields, so an empty store would seem to have no hash.
    private async Task<HashResult> ReadHashAsync(long revision, ServerCallContext context)
    {
        if (!await hashTurn.WaitAsync(store.DeadlineOf(context), context.CancellationToken))
        {
            throw new RpcException(EtcdStatus.Timeout);
        }

        try
        {
            var result = await store.RunAsync<HashResult>(new HashOperation(revision), RequestKind.SerializableRead, "hash", context);
            return result with { Hash = Math.Max(1, result.Hash) };
        }
        finally
        {
            hashTurn.Release();
        }
    }

    private AlarmResponse ToWire(long revision, IEnumerable<Alarm> alarms) => new()
    {
        Header = store.HeaderAt(revision),
        Alarms = { alarms.Select(alarm => new AlarmMember { MemberID = alarm.MemberId, Alarm = (AlarmType)alarm.Kind }) },
    };
}
