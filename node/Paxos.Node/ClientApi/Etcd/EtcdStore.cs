using Grpc.Core;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Node.ClientApi.Etcd;

/// <summary>The store as etcd's services see it: with etcd's statuses and headers. Thread-safe.</summary>
internal sealed class EtcdStore(
    ClientRequests requests,
    ResponseLog responses,
    KnownAccess access,
    CallAudit audit,
    INodeStatusSource status,
    LeaderRequirement leaders,
    NodeOptions options,
    TimeProvider timeProvider) : StoreGateway(requests, responses, access, audit, timeProvider, EtcdStatus.Conventions)
{
    /// <summary>One heartbeat interval: no node has fresher knowledge of the leader than that.</summary>
    private static readonly TimeSpan RecentTime = TimeSpan.FromMilliseconds(100);

    private readonly TimeProvider clock = timeProvider;
    private readonly OperationLimits limits = OperationLimits.Full with { TransactionOperationsMax = options.MaxTxnOps };
    private readonly OperationLimits basicLimits = OperationLimits.Basic with
    {
        TransactionOperationsMax = Math.Min(options.MaxTxnOps, OperationLimits.Basic.TransactionOperationsMax),
    };

    private CachedCluster? cached;
    private long lastPutAt;

    /// <summary>Whether a put has just succeeded, which requires a leader, a quorum, a learner and a store without alarms.</summary>
    public bool HasRecentPut => Volatile.Read(ref lastPutAt) is not 0 and var at && clock.GetElapsedTime(at) < RecentTime;

    /// <summary>The cluster according to the newest status.</summary>
    public EtcdCluster Cluster
    {
        get
        {
            // The status changes a few times a second, but headers are made thousands of times.
            var current = status.Current;
            var last = Volatile.Read(ref cached);
            if (last is null || !ReferenceEquals(last.Status, current))
            {
                last = new CachedCluster(current, EtcdCluster.FromStatus(current));
                Volatile.Write(ref cached, last);
            }

            return last.Cluster;
        }
    }

    /// <summary>A header for a response at a revision.</summary>
    public ResponseHeader HeaderAt(long revision) => Cluster.HeaderAt(revision);

    /// <summary>The members older than a version, including those that are down, because they read the log when they return.</summary>
    public IEnumerable<ClusterMember> FindOlderMembers(Version version) =>
        status.Current.Members.Where(member => ProgramVersion.IsOlder(member.Version, version));

    /// <summary>The quotas that a caller may see. A learner that does not know the operation has none.</summary>
    /// <exception cref="RpcException">The store does not respond, or refuses the caller.</exception>
    public async Task<IReadOnlyList<QuotaUse>> ReadQuotasAsync(Credentials credentials, CancellationToken cancellationToken) =>
        await TryRunAsync(credentials, new QuotasOperation(), RequestKind.LinearizableRead, DeadlineMaximum, cancellationToken)
            is not FailedResult { Error: StoreError.Malformed } and var result ? Cast<QuotasResult>(result).Quotas : [];

    protected override void CheckCaller(ServerCallContext context) => leaders.Check(context);

    protected override FailedResult? CheckOperation(Operation operation, RequestKind kind) =>
        OperationRules.Check(operation, basicLimits) is not { } excess ? null
        : OperationRules.Check(operation, limits) ?? (kind == RequestKind.Write ? CheckLearners(excess) : null);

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

    private FailedResult? CheckLearners(FailedResult excess) =>
        FindOlderMembers(FeatureVersions.FullLimits).FirstOrDefault(member => member.Roles.Contains("learner")) is { } older
        ? new FailedResult(StoreError.Malformed, $"{excess.Message} To raise the limit, upgrade {older.Name} from version {older.Version}.")
        : null;

    private sealed record CachedCluster(NodeStatus Status, EtcdCluster Cluster);
}
