using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl;
using Paxos.Node.Settings;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Capacity;

namespace Paxos.Node.ClientApi.Etcd.Compaction;

/// <summary>
/// Reads the store's size, and renews the credit of this node's <see cref="WriteGate"/> with each read. One read may run at a time.
/// </summary>
internal sealed partial class CreditRenewal(EtcdStore store, WriteGate writes, NodeOptions options, ILogger<CreditRenewal> logger)
{
    private long? lastMemoryLimit;

    /// <summary>Completes when writes need a read ahead of schedule.</summary>
    public Task Demand => writes.Demand;

    public bool IsAtLimit => writes.Read(control => control.FollowsLimit);

    /// <summary>Whether a write waits that does not fit into the store.</summary>
    public bool NeedsAlarm => writes.Read(control => control.Credit.NeedsAlarm);

    public long NeededBytes => writes.Read(control => control.Credit.NeededBytes);

    public string AlarmCause => writes.Read(control => control.Credit.AlarmCause!.Describe());

    public void Start() => writes.Update(control => control.Credit.SetLimits(options.QuotaBytes, control.Credit.Capacity));

    /// <summary>
    /// The size that compaction keeps the store below: the quota, or what the smallest learner's memory holds if that is less. Unless a
    /// user has set the quota, the learners' disks lower it too.
    /// </summary>
    public long ReadEffectiveQuota()
    {
        var (capacity, size) = writes.Read(control => (control.Credit.Capacity, control.Credit.Size));
        var diskBytes = options.IsQuotaGiven ? null : capacity.DiskForecastBytes;
        var limit = new EffectiveQuota(options.QuotaBytes, capacity.ProjectMemory(size ?? default), diskBytes);
        if (options.IsQuotaGiven && capacity.Memory?.Bytes != lastMemoryLimit && limit.Warning is { } warning)
        {
            LogLimit(warning);
        }

        lastMemoryLimit = capacity.Memory?.Bytes;
        return limit.Bytes;
    }

    public async Task<StatisticsResult> ReadAsync(CancellationToken cancellationToken)
    {
        var check = writes.BeginCheck();
        StoreSize? size = null;
        try
        {
            var read = await store.RunAsync<StatisticsResult>(
                Credentials.Node, new StatisticsOperation(), RequestKind.SerializableRead, cancellationToken);
            size = new(read.Bytes, read.SeparatedBytes, read.Alarms.Any(alarm => alarm.Kind == AlarmKind.StoreFull));
            return read;
        }
        finally
        {
            writes.Update(control => control.Credit.EndCheck(check, size));
        }
    }

    /// <summary>For a store whose size has no limit.</summary>
    public void RenewUnread()
    {
        var check = writes.BeginCheck();
        writes.Update(control => control.Credit.EndCheck(check, null));
    }

    /// <summary>After a write was refused by a prefix quota, reads the usage to notice when there is space again.</summary>
    public async Task RefreshPrefixQuotasAsync(TimeSpan now, CancellationToken cancellationToken)
    {
        if (writes.Read(control => control.Prefix.IsTracked))
        {
            var read = await store.RunAsync<QuotasResult>(
                Credentials.Node, new QuotasOperation(), RequestKind.SerializableRead, cancellationToken);
            writes.Update(control => control.Prefix.OnQuotas(read.Quotas, now));
        }
    }

    [LoggerMessage(2304, LogLevel.Warning, "{Warning}")]
    private partial void LogLimit(string warning);
}
