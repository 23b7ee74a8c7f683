using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// The leases of a replica, which do not expire. A watch has no events for leases, so one is created provisionally when a key names it,
/// and gets its time to live when the feeder has read that from the source.
/// </summary>
public sealed class ReplicaLeases(LeaseTable leases, WorkBudget budget)
{
    // It takes effect only after a forced promotion. It is longer than the usual lock, and short enough to wait for.
    private const long ProvisionalSeconds = 300;

    // A replica does not use expiry times, so this one marks a provisional lease.
    private const long ProvisionalMark = -1;

    /// <summary>Creates a provisional lease, unless the id is 0 or known.</summary>
    public void Ensure(long id)
    {
        if (id != 0 && !leases.Contains(id))
        {
            leases.Set(new Lease(id, ProvisionalSeconds, ProvisionalMark));
        }
    }

    public IReadOnlyList<LeaseGrant> List(long from) =>
    [
        .. leases.Leases.Values.SkipWhile(lease => lease.Id < from).Take(ReadLeaseGrants.CountMax)
            .Select(lease => new LeaseGrant(lease.Id, lease.EndsAt == ProvisionalMark ? 0 : lease.TimeToLiveSeconds)),
    ];

    public void Copy(CopyLeases command)
    {
        foreach (var (id, seconds) in command.Leases)
        {
            if (seconds > 0)
            {
                leases.Set(new Lease(id, Math.Max(seconds, StoreLimits.LeaseSecondsMin), EndsAt: 0));
            }
            else if (leases.Find(id) is { } ended)
            {
                Remove(ended, command.IsFinal);
            }
        }
    }

    /// <summary>Gives every lease its whole time to live, because the replica has not seen the renewals.</summary>
    /// <returns>The number of leases.</returns>
    public async Resumable<int> Restart(long clusterTime)
    {
        foreach (var lease in leases.Leases.Values)
        {
            await budget.PauseIfSpent(WorkBudget.VisitsPerWrite);
            leases.Set(lease with { EndsAt = clusterTime + (lease.TimeToLiveSeconds * 1_000) });
        }

        return leases.Leases.Count;
    }

    // A lease with keys stays until their deletions have arrived.
    private void Remove(Lease lease, bool isFinal)
    {
        if (leases.KeysOf(lease.Id).Count == 0)
        {
            leases.Remove(lease);
        }
        else if (isFinal)
        {
            leases.Set(new Lease(lease.Id, StoreLimits.LeaseSecondsMax, EndsAt: 0));
        }
    }
}
