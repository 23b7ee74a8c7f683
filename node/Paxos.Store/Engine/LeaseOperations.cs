using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>Grants, renews and ends the leases of a store.</summary>
internal sealed class LeaseOperations(KeyValueStore store, KeySpace keys, LeaseTable leases)
{
    // The cost of finding a key among those of its lease.
    private const int VisitsPerKey = 4;

    /// <summary>Ends the leases that are due, each at a revision of its own, and returns their number.</summary>
    public async Resumable<int> ExpireDue(long untilRevision)
    {
        var expired = 0;
        for (; expired < StoreLimits.LeasesEndedMax && store.FirstLeaseEnd <= store.ClusterTime && keys.Revision < untilRevision; expired++)
        {
            await keys.Budget.PauseIfSpent(WorkBudget.VisitsPerWrite);
            await Revoke(leases.First);
        }

        return expired;
    }

    public OperationResult Grant(GrantLeaseOperation grant)
    {
        if (leases.Contains(grant.Lease))
        {
            return new FailedResult(StoreError.LeaseExists, $"There is a lease {grant.Lease} already.");
        }

        return Renew(new Lease(grant.Lease, Math.Max(grant.TimeToLiveSeconds, StoreLimits.LeaseSecondsMin), 0));
    }

    // A lease past its expiry time no longer exists for clients, even if it has not been removed yet.
    public LeaseResult Renew(long id) => leases.Find(id) is { } lease && lease.EndsAt > store.ClusterTime
        ? Renew(lease)
        : new LeaseResult(store.Revision, id, 0);

    public Resumable<OperationResult> Revoke(long id) => leases.Find(id) is { } lease ? End(lease) : StoreFailures.LeaseNotFound(id);

    /// <returns>An <see cref="OutlineResult"/> if the result would be longer than <paramref name="usefulBytesMax"/>.</returns>
    public async Resumable<OperationResult> ReadTimeToLive(TimeToLiveOperation query, long usefulBytesMax)
    {
        if (leases.Find(query.Lease) is not { } lease)
        {
            return new TimeToLiveResult(store.Revision, query.Lease, -1, 0, []);
        }

        var secondsLeft = FindSecondsLeft(lease, store.ClusterTime);
        var result = new TimeToLiveResult(store.Revision, lease.Id, secondsLeft, lease.TimeToLiveSeconds, []);
        var size = new ResultBudget().Begin(query.HasKeys ? StoreLimits.WriteResponseBytesMax : 0);
        var count = 0;
        foreach (var key in leases.KeysOf(lease.Id))
        {
            await keys.Budget.PauseIfSpent(1);
            if (!size.TryTake(key.Length, valueBytes: 0))
            {
                break;
            }

            // Each key is encoded with its length.
            usefulBytesMax -= key.Length + 1;
            if (usefulBytesMax < 0)
            {
                return new OutlineResult(result);
            }

            count++;
        }

        var attachedKeys = new List<ReadOnlyMemory<byte>>(count);
        foreach (var key in leases.KeysOf(lease.Id))
        {
            if (attachedKeys.Count == count)
            {
                break;
            }

            await keys.Budget.PauseIfSpent(1);
            attachedKeys.Add(key.ToArray());
        }

        return result with { Keys = attachedKeys };
    }

    /// <summary>Reads a time to live outside the log, in one step.</summary>
    /// <param name="leaderTime">The leader's clock, which may be ahead of the store's time.</param>
    /// <returns>The result. If it is not whole, it has only the first and the last key.</returns>
    public (TimeToLiveResult Result, bool IsWhole) ReadAt(TimeToLiveOperation query, long leaderTime)
    {
        var lease = leases.Find(query.Lease);
        var secondsLeft = lease is { } found ? FindSecondsLeft(found, Math.Max(leaderTime, store.ClusterTime)) : -1;
        var attached = query.HasKeys ? leases.KeysOf(query.Lease) : null;
        var isWhole = attached is null
            || (attached.Count <= ViewLimits.LoopStepsMax && attached.Sum(key => (long)key.Length) <= ViewLimits.LoopLeaseBytesMax);
        IEnumerable<ReadOnlyMemory<byte>> listed = isWhole ? attached?.AsEnumerable() ?? [] : [attached!.Min, attached.Max];
        ReadOnlyMemory<byte>[] copies = [.. listed.Select(key => key.ToArray())];
        return (new(store.Revision, query.Lease, secondsLeft, lease?.TimeToLiveSeconds ?? 0, copies), isWhole);
    }

    // On a replica no lease runs out. A retired store promises no time, because the lease may end in etcd at any moment.
    private long FindSecondsLeft(Lease lease, long time) => store.Replica switch
    {
        { Rules.AcceptsWrites: true } => Math.Max(lease.EndsAt - time, 0) / 1_000,
        { IsRetired: true } => 0,
        _ => lease.TimeToLiveSeconds,
    };

    // The keys are deleted in the order of their bytes, all at one revision.
    private async Resumable<OperationResult> End(Lease lease)
    {
        var attached = leases.KeysOf(lease.Id);
        keys.BeginOperation(attached.Count);
        for (var left = attached.Count; left > 0; left--)
        {
            await keys.Budget.PauseIfSpent(VisitsPerKey);

            // The deletion detaches the key.
            keys.Delete(keys.Keys.Find(attached.Min.Span)!.Value);
        }

        leases.Remove(lease);
        keys.EndOperation();
        return new RevokedResult(store.Revision);
    }

    private LeaseResult Renew(Lease lease)
    {
        leases.Set(lease with { EndsAt = store.ClusterTime + (lease.TimeToLiveSeconds * 1_000) });
        return new LeaseResult(store.Revision, lease.Id, lease.TimeToLiveSeconds);
    }
}
