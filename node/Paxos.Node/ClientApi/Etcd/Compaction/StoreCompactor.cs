using Grpc.Core;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.EventLoop;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Node.ClientApi.Etcd.Compaction;

/// <summary>
/// Automatic compaction and quota enforcement. Compacts history that is past its retention, or that would make the store exceed its quota
/// or a learner's memory. If that is not enough, it raises etcd's NOSPACE alarm, and the store refuses writes that enlarge it until the
/// alarm is disarmed.
/// </summary>
/// <remarks>
/// Every client node (a node that serves the API) runs this loop, but normally only the one reported as etcd's leader compacts.
/// </remarks>
internal sealed partial class StoreCompactor(
    EtcdStore store,
    ClientRequests requests,
    NodeGate node,
    CreditRenewal credit,
    INodeStatusSource status,
    NodeOptions options,
    NodeFailure failure,
    TimeProvider timeProvider,
    ILogger<StoreCompactor> logger) : BackgroundService
{
    /// <summary>Compactions in a row before the alarm is raised: other clients write meanwhile.</summary>
    private const int RoundsMax = 3;

    private const int BatchesBetweenChecks = 10;

    // Limits log messages, because a store under constant writes is compacted every few seconds.
    private static readonly TimeSpan ReportInterval = TimeSpan.FromMinutes(1);

    // Keeps writes that wait for capacity from triggering checks in a tight loop.
    private static readonly TimeSpan DemandIntervalMin = TimeSpan.FromMilliseconds(5);

    private readonly long startedAt = timeProvider.GetTimestamp();
    private readonly RetentionRule retention = new(options.RetainedTime, options.RetainedRevisions);
    private readonly QuotaRule quota = new(options.QuotaBytes);
    private long slotAtLastCheck = status.Last.AppliedSlot;
    private long requestsAtLastCheck;
    private TimeSpan nextReport;

    private TimeSpan Now => timeProvider.GetElapsedTime(startedAt);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        credit.Start();
        return base.StartAsync(cancellationToken);
    }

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
                await Task.WhenAny(credit.Demand, Task.Delay(delay, timeProvider, stoppingToken));
                stoppingToken.ThrowIfCancellationRequested();
                delay = await CheckAsync(stoppingToken);
            }
        }
        catch (OperationCanceledException)
        {
            // The process is shutting down.
        }
#pragma warning disable CA1031 // Terminates the process.
        catch (Exception bug)
#pragma warning restore CA1031
        {
            failure.ExitForBug(bug);
        }
    }

    /// <returns>The time until the next check.</returns>
    private async Task<TimeSpan> CheckAsync(CancellationToken cancellationToken)
    {
        quota.Quota = credit.ReadEffectiveQuota();

        // A new applied slot also counts as activity: other nodes' writes use up the free space on which this node's credit is based.
        var slot = status.Last.AppliedSlot;
        var isAtLimit = credit.IsAtLimit;
        var isIdle = requests.Total == requestsAtLastCheck && (slot == slotAtLastCheck || !node.IsOpen) && !credit.Demand.IsCompleted;
        if (isIdle && !isAtLimit && !retention.IsDue(Now))
        {
            return QuotaRule.IntervalMax;
        }

        try
        {
            if (!quota.IsEnabled && !isAtLimit && !retention.IsDue(Now))
            {
                credit.RenewUnread();
                return QuotaRule.IntervalMax;
            }

            var statistics = await ReadStatisticsAsync(cancellationToken);
            await credit.RefreshPrefixQuotasAsync(Now, cancellationToken);
            if (retention.FindRevisionToCompact(Now, statistics, IsLeading) is { } expiredRevision)
            {
                await CompactAsync(expiredRevision, cancellationToken);
                LogRetention(expiredRevision);
                statistics = await FreeCompactedAsync(cancellationToken);
            }

            statistics = await KeepBelowQuotaAsync(statistics, cancellationToken);
            return quota.DelayUntilNextCheck(Now, statistics.Bytes);
        }
        catch (RpcException)
        {
            // The store does not respond, or another client compacted at the same time.
            return QuotaRule.IntervalMax;
        }
        finally
        {
            requestsAtLastCheck = requests.Total;
            slotAtLastCheck = slot;
        }
    }

    private async Task<StatisticsResult> KeepBelowQuotaAsync(StatisticsResult statistics, CancellationToken cancellationToken)
    {
        var withoutHistory = options.CompactsForQuota && (quota.NeedsMinimum(statistics.Bytes) || credit.NeedsAlarm)
            ? await ReadLiveStatisticsAsync(cancellationToken)
            : null;
        if (withoutHistory is not null)
        {
            quota.SetMinimum(withoutHistory.Bytes);
        }

        statistics = options.CompactsForQuota ? await CompactForQuotaAsync(statistics, cancellationToken) : statistics;
        if (credit.NeedsAlarm && withoutHistory?.Bytes + credit.NeededBytes <= quota.Quota)
        {
            // The current keys fit, so the excess is history that is not freed yet, or that other nodes have written meanwhile.
            statistics = await FreeCompactedAsync(cancellationToken);
            if (statistics.Revision > Math.Max(statistics.CompactRevision, KeyValueStore.FirstRevision))
            {
                return statistics;
            }
        }

        if (credit.NeedsAlarm)
        {
            var alarm = new AlarmOperation(store.Cluster.Self, AlarmKind.StoreFull, IsRaised: true);
            await store.RunAsync<AlarmResult>(Credentials.Node, alarm, RequestKind.Write, cancellationToken);
            LogAlarm(statistics.Bytes >> 10, credit.AlarmCause);
            statistics = await ReadStatisticsAsync(cancellationToken);
        }

        return statistics;
    }

    private async Task<StatisticsResult> CompactForQuotaAsync(StatisticsResult statistics, CancellationToken cancellationToken)
    {
        for (var round = 0; round < RoundsMax; round++)
        {
            // A write that does not fit counts as if it were stored.
            var projected = credit.NeedsAlarm ? statistics with { Bytes = Math.Max(statistics.Bytes, quota.Quota + 1) } : statistics;
            if (quota.FindRevisionToCompact(Now, projected, IsLeading) is not { } target)
            {
                break;
            }

            await CompactAsync(target, cancellationToken);
            ReportQuotaCompaction(target, statistics.Bytes);
            statistics = await FreeCompactedAsync(cancellationToken);
            if (target == statistics.Revision && quota.IsNear(statistics.Bytes))
            {
                quota.SetMinimum(statistics.Bytes);
            }

            if (!credit.NeedsAlarm)
            {
                break;
            }
        }

        return statistics;
    }

    private void ReportQuotaCompaction(long revision, long bytes)
    {
        if (Now >= nextReport)
        {
            nextReport = Now + ReportInterval;
            LogQuotaCompaction(revision, bytes >> 10, quota.Quota >> 10);
        }
    }

    private bool IsLeading()
    {
        var cluster = store.Cluster;
        return cluster.Leader == cluster.Self;
    }

    // Every read renews the credit, so that writes do not wait for the end of a slow compaction.
    private async Task<StatisticsResult> ReadStatisticsAsync(CancellationToken cancellationToken)
    {
        var statistics = await credit.ReadAsync(cancellationToken);
        quota.Quota = credit.ReadEffectiveQuota();
        return statistics;
    }

    private Task<StatisticsResult> ReadLiveStatisticsAsync(CancellationToken cancellationToken) => store.RunAsync<StatisticsResult>(
        Credentials.Node, new StatisticsOperation(OmitsHistory: true), RequestKind.SerializableRead, cancellationToken);

    private Task<CompactedResult> CompactAsync(long revision, CancellationToken cancellationToken) =>
        store.RunAsync<CompactedResult>(Credentials.Node, new CompactOperation(revision), RequestKind.Write, cancellationToken);

    /// <summary>Waits until there is free capacity again, or everything that was compacted is freed.</summary>
    private async Task<StatisticsResult> FreeCompactedAsync(CancellationToken cancellationToken)
    {
        var statistics = await ReadStatisticsAsync(cancellationToken);
        var batchesMax = KeyValueStore.SweepBatchesMax(statistics.Bytes);
        for (var batch = 1; batch <= batchesMax && (quota.IsNear(statistics.Bytes) || credit.NeedsAlarm); batch++)
        {
            // Each log batch frees part of the compacted history. This no-op write forces one more batch.
            await store.RunAsync<TimeToLiveResult>(
                Credentials.Node, new TimeToLiveOperation(0, HasKeys: false), RequestKind.Write, cancellationToken);
            if (batch % BatchesBetweenChecks == 0 || batch == batchesMax)
            {
                statistics = await ReadStatisticsAsync(cancellationToken);
            }
        }

        return statistics;
    }

    [LoggerMessage(2301, LogLevel.Debug, "Compacted revisions below {Revision}, which are past the retention.")]
    private partial void LogRetention(long revision);

    [LoggerMessage(
        2302,
        LogLevel.Information,
        "Compacted revisions below {Revision} to free capacity: the store used {Kibibytes} of {QuotaKibibytes} KiB.")]
    private partial void LogQuotaCompaction(long revision, long kibibytes, long quotaKibibytes);

    [LoggerMessage(
        2303,
        LogLevel.Warning,
        "The store uses {Kibibytes} KiB, and writes that enlarge it are refused: {Limit}. "
        + "To free space, delete keys and compact old revisions. "
        + "Then clear the alarm with 'paxosctl alarm disarm'.")]
    private partial void LogAlarm(long kibibytes, string limit);
}
