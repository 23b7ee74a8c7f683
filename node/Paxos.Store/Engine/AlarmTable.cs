namespace Paxos.Store.Engine;

/// <summary>The active alarms, and the operations that they forbid.</summary>
public sealed class AlarmTable
{
    /// <summary>The maximum number of alarms, far above two for each member. Further ones are not raised.</summary>
    public const int CountMax = 1_024;

    /// <summary>The active alarms by member and kind, as an immutable list.</summary>
    public IReadOnlyList<Alarm> Active { get; private set; } = [];

    /// <summary>
    /// Whether lease expiry is suspended. During a corruption alarm, no data may be deleted that an administrator may need.
    /// </summary>
    public bool SuspendsLeaseExpiry => IsActive(AlarmKind.Corrupt);

    /// <summary>Restores the alarms from a snapshot.</summary>
    public void Restore(IReadOnlyList<Alarm> alarms) => Active = alarms;

    /// <summary>Raises or clears alarms.</summary>
    /// <returns>The alarms that were raised, or were active already, or were cleared.</returns>
    public IReadOnlyList<Alarm> Change(AlarmOperation change)
    {
        if (!change.IsRaised)
        {
            var cleared = Active
                .Where(alarm => alarm.Kind == change.Kind && (change.MemberId == 0 || alarm.MemberId == change.MemberId))
                .ToArray();
            Active = [.. Active.Except(cleared)];
            return cleared;
        }

        var raised = new Alarm(change.MemberId, change.Kind);
        if (!Active.Contains(raised))
        {
            if (Active.Count == CountMax)
            {
                return [];
            }

            Active = [.. Active.Append(raised).OrderBy(alarm => alarm.MemberId).ThenBy(alarm => alarm.Kind)];
        }

        return [raised];
    }

    /// <summary>The rejection of an operation that an alarm forbids; null if none does.</summary>
    public FailedResult? FindRejection(Operation operation)
    {
        if (Active.Count == 0)
        {
            return null;
        }

        // Always allowed: administrators must be able to log in and diagnose, leases stay renewable as in etcd, and loading a backup itself
        // raises the Corrupt alarm until it is complete.
        if (operation is AlarmOperation or StatisticsOperation or HashOperation or RenewLeaseOperation or LoadBackupOperation
            or AccessOperation or (ReplicaOperation and not (BeginCopy or CopyKeys or ApplyChanges or CopyCompaction
                or StageDifference or ApplyDifference)))
        {
            return null;
        }

        if (IsActive(AlarmKind.Corrupt))
        {
            return StoreFailures.Corrupt;
        }

        if (IsActive(AlarmKind.StoreFull) && MayGrowStore(operation))
        {
            return StoreFailures.StoreFull;
        }

        return null;
    }

    private static bool MayGrowStore(Operation operation) => operation switch
    {
        PutOperation or AppendOperation or CompareAndSetOperation or GrantLeaseOperation or CopyKeys => true,
        ApplyChanges replicated => replicated.Changes.Any(change => !change.IsTombstone),
        TransactionOperation transaction => transaction.Then.Any(MayGrowStore) || transaction.Else.Any(MayGrowStore),
        _ => false,
    };

    private bool IsActive(AlarmKind kind) => Active.Any(alarm => alarm.Kind == kind);
}
