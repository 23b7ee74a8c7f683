using Grpc.Core;
using Paxos.Node.ClientApi.Scheduling;
using Paxos.Node.Loop;
using Paxos.Node.Memory;
using Paxos.Node.Monitoring;
using Paxos.Node.Settings;
using Paxos.Node.Users;
using Paxos.Protocol;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Node.ClientApi.Etcd.Compaction;

/// <summary>
/// Compacts the store's history: what the settings no longer keep, and what would make the store exceed its quota or a learner's memory.
/// When that does not help, it raises the alarm NOSPACE; then the store refuses everything that makes it larger, until a person ends the
/// alarm. Every client node checks the store, and the leading one compacts it.
/// </summary>
internal sealed partial class StoreCompactor(
    EtcdStore store,
    ClientRequests requests,
    StoreSpace space,
    INodeStatusSource status,
    NodeOptions options,
    NodeFailure failure,
    TimeProvider timeProvider,
    ILogger<StoreCompactor> logger) : BackgroundService
{
    /// <summary>Compactions in a row before the alarm is raised: other clients write meanwhile.</summary>
    private const int RoundsMax = 3;

    private const int BatchesBetweenChecks = 10;

    // A store under constant writes is compacted every few seconds.
    private static readonly TimeSpan ReportInterval = TimeSpan.FromMinutes(1);

    // Writes that wait for others to end must not cause checks without a pause.
    private static readonly TimeSpan DemandIntervalMin = TimeSpan.FromMilliseconds(5);

    private readonly long start = timeProvider.GetTimestamp();
    private readonly RetentionRule retention = new(options.RetainedTime, options.RetainedRevisions);
    private readonly QuotaRule quota = new(options.QuotaBytes);
    private StoreLimit limit = new(options.QuotaBytes, Room: null);
    private StoreRooms rooms = StoreRooms.Unknown;
    private int clientNodes = 1;
    private bool hasLimit;
    private long checkedTotal;
    private TimeSpan nextReport;

    private TimeSpan Now => timeProvider.GetElapsedTime(start);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!options.Roles.Contains(Role.Client))
        {
            return;
        }

        try
        {
            var delay = QuotaRule.IntervalMax;
            while (true)
            {
                await Task.Delay(DemandIntervalMin, timeProvider, stoppingToken);
                await Task.WhenAny(space.Demand, Task.Delay(delay, timeProvider, stoppingToken));
                stoppingToken.ThrowIfCancellationRequested();
                delay = await CheckAsync(stoppingToken);
            }
        }
        catch (OperationCanceledException)
        {
            // The process stops.
        }
#pragma warning disable CA1031 // Ends the process.
        catch (Exception bug)
#pragma warning restore CA1031
        {
            failure.EndForBug(bug);
        }
    }

    /// <returns>The time until the next check.</returns>
    private async Task<TimeSpan> CheckAsync(CancellationToken cancellationToken)
    {
        // Without requests this node has not made the store larger. At the start it still looks for the learners' room, to warn early.
        var isIdle = requests.Total == checkedTotal && !space.Demand.IsCompleted;
        if (isIdle && hasLimit && !retention.IsDue(Now))
        {
            return QuotaRule.IntervalMax;
        }

        ReadLimit();
        var ended = space.Ended;
        StatisticsResult? statistics = null;
        try
        {
            if (!retention.IsDue(Now) && (isIdle || !quota.IsEnabled))
            {
                return QuotaRule.IntervalMax;
            }

            statistics = await ReadStatisticsAsync(cancellationToken);
            if (retention.FindRevisionToCompact(Now, statistics, IsLeading) is { } old)
            {
                await CompactAsync(old, cancellationToken);
                LogRetention(old);
                statistics = await SweepAsync(cancellationToken);
            }

            statistics = await KeepBelowQuotaAsync(statistics, cancellationToken);
            return quota.DelayUntilNextCheck(Now, statistics.Bytes);
        }
        catch (RpcException)
        {
            // The store does not answer, or another client compacted at the same time.
            return QuotaRule.IntervalMax;
        }
        finally
        {
            checkedTotal = requests.Total;
            var (room, bytes) = rooms.FindTightest(statistics?.Bytes ?? 0, statistics?.ApartBytes ?? 0);
            space.Renew(ended, statistics is null ? null : bytes, limit with { Room = room }, clientNodes);
        }
    }

    private void ReadLimit()
    {
        var current = status.Current;
        var isNew = current.StoreRooms.Memory?.Bytes != rooms.Memory?.Bytes;
        rooms = current.StoreRooms;
        Project();
        if (isNew && limit.Warning is { } warning)
        {
            LogLimit(warning);
        }

        hasLimit = limit.Room is not null || Now > ClientRequests.StartTime;
        clientNodes = Math.Max(1, current.Members.Count(member => member.Roles.Contains("client") && member.AwayMilliseconds == 0));
    }

    private void Project()
    {
        limit = new StoreLimit(options.QuotaBytes, rooms.Project(requests.Checked?.Bytes ?? 0, requests.Checked?.ApartBytes ?? 0));
        quota.Quota = limit.Bytes;
    }

    private async Task<StatisticsResult> KeepBelowQuotaAsync(StatisticsResult statistics, CancellationToken cancellationToken)
    {
        // A learner before 0.5.0 does not tell it. Then it is only known after all history was compacted.
        if (options.CompactsForQuota && quota.NeedsMinimum(statistics.Bytes)
            && await ReadLiveStatisticsAsync(cancellationToken) is { } live)
        {
            quota.SetMinimum(live.Bytes);
        }

        for (var round = 0; options.CompactsForQuota && round < RoundsMax; round++)
        {
            if (quota.FindRevisionToCompact(Now, statistics, IsLeading) is not { } target)
            {
                break;
            }

            await CompactAsync(target, cancellationToken);
            ReportQuotaCompaction(target, statistics.Bytes);
            var isAll = target == statistics.Revision;
            statistics = await SweepAsync(cancellationToken);
            if (isAll && quota.IsNear(statistics.Bytes))
            {
                quota.SetMinimum(statistics.Bytes);
            }

            if (!quota.IsExceeded(statistics.Bytes))
            {
                break;
            }
        }

        if (quota.IsExceeded(statistics.Bytes) && statistics.Alarms.All(alarm => alarm.Kind != AlarmKind.StoreFull))
        {
            var alarm = new AlarmOperation(store.Cluster.Self, AlarmKind.StoreFull, IsRaised: true);
            await store.RunAsync<AlarmResult>(Credentials.Node, alarm, RequestKind.Write, cancellationToken);
            LogAlarm(statistics.Bytes >> 10, limit.Describe());
        }

        return statistics;
    }

    private void ReportQuotaCompaction(long revision, long bytes)
    {
        if (Now >= nextReport)
        {
            nextReport = Now + ReportInterval;
            LogQuotaCompaction(revision, bytes >> 10, limit.Bytes >> 10);
        }
    }

    private bool IsLeading()
    {
        var cluster = store.Cluster;
        return cluster.Leader == cluster.Self;
    }

    private async Task<StatisticsResult> ReadStatisticsAsync(CancellationToken cancellationToken)
    {
        requests.Checked = await store.RunAsync<StatisticsResult>(
            Credentials.Node, new StatisticsOperation(), RequestKind.SerializableRead, cancellationToken);
        Project();
        return requests.Checked;
    }

    private async Task<StatisticsResult?> ReadLiveStatisticsAsync(CancellationToken cancellationToken) => await store.TryRunAsync(
        Credentials.Node,
        new StatisticsOperation(OmitsHistory: true),
        RequestKind.SerializableRead,
        StoreGateway.DeadlineMaximum,
        cancellationToken) as StatisticsResult;

    private Task<CompactedResult> CompactAsync(long revision, CancellationToken cancellationToken) =>
        store.RunAsync<CompactedResult>(Credentials.Node, new CompactOperation(revision), RequestKind.Write, cancellationToken);

    /// <summary>Waits until there is room again, or everything that was compacted is freed.</summary>
    private async Task<StatisticsResult> SweepAsync(CancellationToken cancellationToken)
    {
        var statistics = await ReadStatisticsAsync(cancellationToken);
        var batchesMax = KeyValueStore.SweepBatchesMax(statistics.Bytes);
        for (var batch = 1; batch <= batchesMax && quota.IsNear(statistics.Bytes); batch++)
        {
            // Each batch of the log frees a slice. This operation changes nothing, and each one that is awaited makes a batch.
            await store.RunAsync<TimeToLiveResult>(
                Credentials.Node, new TimeToLiveOperation(0, HasKeys: false), RequestKind.Write, cancellationToken);
            if (batch % BatchesBetweenChecks == 0 || batch == batchesMax)
            {
                statistics = await ReadStatisticsAsync(cancellationToken);
            }
        }

        return statistics;
    }

    [LoggerMessage(2301, LogLevel.Debug, "Revisions below {Revision} are older than the settings keep them, and are compacted.")]
    private partial void LogRetention(long revision);

    [LoggerMessage(
        2302,
        LogLevel.Information,
        "Revisions below {Revision} are compacted to make room: the store took {Kibibytes} of {QuotaKibibytes} KiB.")]
    private partial void LogQuotaCompaction(long revision, long kibibytes, long quotaKibibytes);

    [LoggerMessage(
        2303,
        LogLevel.Warning,
        "The store takes {Kibibytes} KiB, and what makes it larger is refused: {Limit}. Or delete keys and compact old revisions. Then end "
            + "the alarm with 'paxosctl alarm disarm'.")]
    private partial void LogAlarm(long kibibytes, string limit);

    [LoggerMessage(2304, LogLevel.Warning, "{Warning}")]
    private partial void LogLimit(string warning);
}
