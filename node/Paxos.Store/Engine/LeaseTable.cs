using System.Collections.Immutable;
using Paxos.Primitives;

namespace Paxos.Store.Engine;

/// <summary>
/// The leases, their order of expiry, and the keys of each. Snapshots omit the keys of a lease, because the keys' versions name their
/// lease.
/// </summary>
public sealed class LeaseTable
{
    private readonly SortedSet<(long EndsAt, long Id)> byExpiry = [];
    private readonly SortedDictionary<long, PackedKeySet> keysByLease = [];

    /// <summary>The current leases by id, as an immutable collection.</summary>
    public ImmutableSortedDictionary<long, Lease> Leases { get; private set; } = ImmutableSortedDictionary<long, Lease>.Empty;

    /// <summary>The cluster time (replicated clock) at which the first lease expires, in milliseconds; null without leases.</summary>
    public long? FirstEnd => byExpiry.Count > 0 ? byExpiry.Min.EndsAt : null;

    /// <summary>The lease that expires first; there must be one.</summary>
    public long First => byExpiry.Min.Id;

    /// <summary>The lease ids in order of expiry, as many as fit into a result.</summary>
    public IReadOnlyList<long> Ids => [.. byExpiry.Take(StoreLimits.LeasesListedMax).Select(lease => lease.Id)];

    public bool Contains(long id) => Leases.ContainsKey(id);

    /// <summary>The lease with this id, or null.</summary>
    public Lease? Find(long id) => Leases.TryGetValue(id, out var lease) ? lease : null;

    /// <summary>Adds a lease, or replaces the one with its id, whose keys it keeps.</summary>
    public void Set(Lease lease)
    {
        if (Find(lease.Id) is { } before)
        {
            byExpiry.Remove((before.EndsAt, before.Id));
        }

        byExpiry.Add((lease.EndsAt, lease.Id));
        Leases = Leases.SetItem(lease.Id, lease);
    }

    /// <summary>Removes a lease, whose keys must be deleted first.</summary>
    public void Remove(Lease lease)
    {
        Invariant.Check(!keysByLease.ContainsKey(lease.Id), $"lease {lease.Id} would be removed before its keys");
        byExpiry.Remove((lease.EndsAt, lease.Id));
        Leases = Leases.Remove(lease.Id);
    }

    /// <summary>The keys attached to a lease, in the order of their bytes.</summary>
    internal PackedKeySet KeysOf(long id) => keysByLease.TryGetValue(id, out var attached) ? attached : [];

    public int CountKeysOf(long id) => keysByLease.TryGetValue(id, out var attached) ? attached.Count : 0;

    /// <summary>Moves a key from one lease to another.</summary>
    /// <param name="oldLease">The previous lease; 0 for none.</param>
    /// <param name="newLease">The new lease; 0 for none.</param>
    public void Move(ReadOnlyMemory<byte> key, long oldLease, long newLease)
    {
        if (oldLease != 0 && keysByLease.TryGetValue(oldLease, out var oldKeys))
        {
            oldKeys.Remove(key);
            if (oldKeys.Count == 0)
            {
                keysByLease.Remove(oldLease);
            }
        }

        if (newLease == 0)
        {
            return;
        }

        if (!keysByLease.TryGetValue(newLease, out var newKeys))
        {
            keysByLease.Add(newLease, newKeys = []);
        }

        newKeys.Add(key);
    }
}
