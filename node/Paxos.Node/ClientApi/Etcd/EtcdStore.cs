using Grpc.Core;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Node.ClientApi.Etcd;

/// <summary>Runs store operations for the etcd services, with etcd's gRPC error codes and response headers. Thread-safe.</summary>
internal sealed class EtcdStore(
    RequestStages stages,
    INodeStatusSource nodeStatus,
    LeaderRequirement leaderRequirement,
    NodeOptions options,
    TimeProvider timeProvider) : StoreGateway(stages, nodeStatus, timeProvider, EtcdStatus.Conventions)
{
    /// <summary>One heartbeat interval: no node has fresher knowledge of the leader than that.</summary>
    private static readonly TimeSpan RecentPutWindow = TimeSpan.FromMilliseconds(100);

    private readonly TimeProvider clock = timeProvider;
    private readonly OperationLimits limits = OperationLimits.Full with { TransactionOperationsMax = options.MaxTxnOps };
    private CachedCluster? cachedCluster;
    private long lastPutAt;
    private long sweptRevision;

    /// <summary>Whether a put has just succeeded, which requires a leader, a quorum, a learner and a store without alarms.</summary>
    public bool HasRecentPut => Volatile.Read(ref lastPutAt) is not 0 and var putAt && clock.GetElapsedTime(putAt) < RecentPutWindow;

    /// <summary>The cluster's id, members and leader, from this node's latest <see cref="NodeStatus"/>.</summary>
    public EtcdCluster Cluster
    {
        get
        {
            // Cached, because the node status changes a few times a second, while thousands of headers a second need it.
            var current = StatusSource.Current;
            var last = Volatile.Read(ref cachedCluster);
            if (last is null || !ReferenceEquals(last.Status, current))
            {
                last = new CachedCluster(current, EtcdCluster.FromStatus(current));
                Volatile.Write(ref cachedCluster, last);
            }

            return last.Cluster;
        }
    }

    /// <summary>A header for a response at a revision.</summary>
    public ResponseHeader HeaderAt(long revision) => Cluster.HeaderAt(revision);

    /// <summary>The quotas that a caller may see.</summary>
    /// <exception cref="RpcException">The store does not respond, or refuses the caller.</exception>
    public async Task<IReadOnlyList<QuotaUse>> ReadQuotasAsync(Credentials credentials, CancellationToken cancellationToken) =>
        (await RunAsync<QuotasResult>(credentials, new QuotasOperation(), RequestKind.LinearizableRead, cancellationToken)).Quotas;

    /// <summary>
    /// Waits until the space of all compacted revisions is free. It returns earlier if the store takes no writes or the caller's time is
    /// nearly up, because the learners finish by themselves.
    /// </summary>
    public async Task AwaitSweepAsync(ServerCallContext context)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(context.CancellationToken);
        limit.CancelAfter((int)Math.Clamp(0.8 * (context.Deadline - clock.GetUtcNow().UtcDateTime).TotalMilliseconds, 0, int.MaxValue));
        try
        {
            var (_, compacted, _, bytes, _) = await ReadAsync();
            var batches = compacted == Volatile.Read(ref sweptRevision) ? 0 : KeyValueStore.SweepBatchesMax(bytes);
            for (var batch = 0; batch < batches; batch++)
            {
                // Each batch frees a part, and this write without an effect forces one.
                await RunAsync<OperationResult>(Credentials.Node, new TimeToLiveOperation(0, false), RequestKind.Write, limit.Token);
            }

            // Afterwards the learner that answers this node's next status has applied them too.
            await ReadAsync();
            Volatile.Write(ref sweptRevision, compacted);
        }
        catch (Exception failure) when (failure is RpcException or OperationCanceledException)
        {
            // The call has succeeded anyway.
        }

        Task<StatisticsResult> ReadAsync() =>
            RunAsync<StatisticsResult>(Credentials.Node, new StatisticsOperation(), RequestKind.LinearizableRead, limit.Token);
    }

    protected override void CheckCaller(ServerCallContext context) => leaderRequirement.Check(context, StatusSource);

    protected override FailedResult? CheckOperation(Operation operation) => OperationRules.Check(operation, limits);

    protected override void OnResult(OperationResult result)
    {
        if (result is WrittenResult or TransactionResult { Results: [WrittenResult, ..] })
        {
            Volatile.Write(ref lastPutAt, clock.GetTimestamp());
        }
        else if (result is AlarmResult or FailedResult)
        {
            Volatile.Write(ref lastPutAt, 0);
        }
    }

    private sealed record CachedCluster(NodeStatus Status, EtcdCluster Cluster);
}
