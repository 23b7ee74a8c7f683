namespace Paxos.Store;

public static class ResultRevision
{
    /// <summary>The store's revision in a result; 0 if it has none.</summary>
    public static long Of(OperationResult result) => result switch
    {
        WrittenResult written => written.Revision,
        DeletedResult deleted => deleted.Revision,
        CompareAndSetResult compared => compared.Revision,
        CompactedResult compacted => compacted.Revision,
        RangeResult range => range.Revision,
        TransactionResult transaction => transaction.Revision,
        LeaseResult lease => lease.Revision,
        RevokedResult revoked => revoked.Revision,
        TimeToLiveResult lease => lease.Revision,
        LeasesResult leases => leases.Revision,
        AlarmResult alarm => alarm.Revision,
        HashResult hash => hash.Revision,
        AccessResult auth => auth.Revision,
        StatisticsResult statistics => statistics.Revision,
        ViewResult view => view.Revision,
        OutlineResult written => Of(written.Outline),
        _ => 0,
    };
}
