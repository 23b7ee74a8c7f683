using System.Collections.Immutable;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// The leases, their order of expiry, and the keys of each. Snapshots omit the keys of a lease, because the keys' versions name their
/// lease.
/// </summary>
internal sealed class LeaseTable
{
    private readonly SortedSet<(long EndsAt, long Id)> byEnd = [];
    private readonly SortedDictionary<long, SortedSet<byte[]>> keys = [];

    /// <summary>The current leases by id, as an immutable collection.</summary>
    public ImmutableSortedDictionary<long, Lease> Leases { get; private set; } = ImmutableSortedDictionary<long, Lease>.Empty;

    /// <summary>The cluster time at which the first lease expires, in milliseconds; null without leases.</summary>
    public long? FirstEnd => byEnd.Count > 0 ? byEnd.Min.EndsAt : null;

    /// <summary>The lease that expires first; there must be one.</summary>
    public long First => byEnd.Min.Id;

    /// <summary>The lease ids in order of expiry, as many as fit into a result.</summary>
    public IReadOnlyList<long> Ids => [.. byEnd.Take(StoreLimits.LeasesListedMax).Select(lease => lease.Id)];

    public bool Contains(long id) => Leases.ContainsKey(id);

    /// <summary>The lease with this id, or null.</summary>
    public Lease? Find(long id) => Leases.TryGetValue(id, out var lease) ? lease : null;

    /// <summary>Adds a lease, or replaces the one with its id, whose keys it keeps.</summary>
    public void Set(Lease lease)
    {
        if (Find(lease.Id) is { } before)
        {
            byEnd.Remove((before.EndsAt, before.Id));
        }

        byEnd.Add((lease.EndsAt, lease.Id));
        Leases = Leases.SetItem(lease.Id, lease);
    }

    /// <summary>Removes a lease, whose keys must be deleted first.</summary>
    public void Remove(Lease lease)
    {
        Invariant.Check(!keys.ContainsKey(lease.Id), $"lease {lease.Id} would be removed before its keys");
        byEnd.Remove((lease.EndsAt, lease.Id));
        Leases = Leases.Remove(lease.Id);
    }

    /// <summary>The keys attached to a lease, in the order of their bytes.</summary>
    public SortedSet<byte[]> KeysOf(long id) => keys.TryGetValue(id, out var own) ? own : [];

    /// <summary>Moves a key from one lease to another.</summary>
    /// <param name="moved">The key. It is copied, because a slice would keep its whole page in memory.</param>
    /// <param name="before">The previous lease; 0 for none.</param>
    /// <param name="now">The new lease; 0 for none.</param>
    public void Move(ReadOnlyMemory<byte> moved, long before, long now)
    {
        var key = moved.ToArray();
        if (before != 0 && keys.TryGetValue(before, out var left) && left.Remove(key) && left.Count == 0)
        {
            keys.Remove(before);
        }

        if (now == 0)
        {
            return;
        }

        if (!keys.TryGetValue(now, out var joined))
        {
            keys.Add(now, joined = new SortedSet<byte[]>(KeyComparer.Instance));
        }

        joined.Add(key);
    }
}
