using Paxos.Primitives.Encoding;
using Paxos.Store.Tree;
using Paxos.Store.Values;
using Paxos.Store.Versions;

namespace Paxos.Store.Engine;

/// <summary>
/// Builds a store from exported state, such as a snapshot, one version at a time, so that a large one need not be in memory at once. The
/// entries come from a disk or another node; they are checked.
/// </summary>
public sealed class StoreImporter
{
    private readonly ImportRules rules;
    private readonly KeyValueStore store = new();
    private readonly ChangeSorter changes;
    private readonly ValueSpill? spill;
    private KeyHistory? currentHistory;

    /// <summary>Starts with an empty store.</summary>
    /// <param name="spill">Spills large values to disk; null to keep them in memory.</param>
    /// <exception cref="EncodingException">The metadata is invalid.</exception>
    public StoreImporter(StoreMetadata metadata, ValueSpill? spill = null)
    {
        this.spill = spill;
        rules = new ImportRules(metadata);
        changes = new ChangeSorter(store.KeySpace.Changes);
        store.Restore(metadata);
    }

    /// <summary>Adds a lease. All leases must come before the keys.</summary>
    /// <exception cref="EncodingException">It is invalid or repeated.</exception>
    public void Add(Lease lease)
    {
        rules.Check(lease);
        store.Restore(lease);
    }

    /// <summary>Adds a quota. All quotas must come before the keys.</summary>
    /// <exception cref="EncodingException">It is invalid, repeated, or one too many.</exception>
    public void Add(PrefixQuota quota)
    {
        var table = store.KeySpace.Quotas;
        var countBefore = table.Quotas.Count;
        ImportRules.Require(
            (QuotaTable.Check(quota) ?? table.Set(quota, store.KeySpace.Keys)) is null && table.Quotas.Count > countBefore,
            $"Quota {countBefore + 1} is invalid, a duplicate, or exceeds the maximum number of quotas.");
    }

    /// <summary>Sets the state of replication.</summary>
    /// <exception cref="EncodingException">It is invalid or repeated.</exception>
    public void Add(ReplicaState state)
    {
        ImportRules.Require(store.Replica.IsInitial && state.Sequence > 0, $"The replica state {state.Sequence} is invalid or repeated.");
        store.Restore(store.Current().Metadata with { Replica = state });
    }

    /// <summary>Adds a part of a replica's incomplete revision.</summary>
    /// <exception cref="EncodingException">It is invalid.</exception>
    public void AddStaged(ReadOnlyMemory<byte> part)
    {
        var metadata = store.Current().Metadata;
        ImportRules.Require(
            store.Replica.IsReplica && ReplicaChanges.Decode(part).All(ReplicaRules.IsWellFormed),
            $"Staged part {metadata.StagedChanges.Count + 1} has an invalid change, or the store is not a replica.");
        store.Restore(metadata with { StagedChanges = [.. metadata.StagedChanges, part] });
    }

    /// <summary>Sets the authentication state. It must come before the roles and users.</summary>
    /// <exception cref="EncodingException">It is invalid or repeated.</exception>
    public void Add(AccessState state)
    {
        ImportRules.Require(
            store.Access.State.IsInitial && state.Revision > 1 && state.KeyRevision >= 0 && state.KeyRevision <= state.Revision
                && state.TokenKey.Length == (state.IsEnabled ? AccessTable.TokenKeyBytes : 0),
            $"The auth revision {state.Revision} with a key of revision {state.KeyRevision} is invalid or repeated.");
        store.Restore(AccessTable.Empty with { State = state });
    }

    /// <summary>Adds a role. All roles must come before the users.</summary>
    /// <exception cref="EncodingException">It is too early or repeated.</exception>
    public void Add(UserRole role)
    {
        var table = store.Access;
        ImportRules.Require(
            !table.State.IsInitial && !table.Roles.ContainsKey(role.Name),
            $"Role {table.Roles.Count + 1} is a duplicate, or precedes the auth state.");
        store.Restore(table.With(role));
    }

    /// <summary>Adds a user.</summary>
    /// <exception cref="EncodingException">It is invalid or repeated.</exception>
    public void Add(User user)
    {
        var table = store.Access;
        // Stamp is the auth revision of the user's last password change.
        ImportRules.Require(
            user.Stamp > 1 && user.Stamp <= table.State.Revision && !table.Users.ContainsKey(user.Name)
                && user.Roles.All(role => role == AccessTable.Root || table.Roles.ContainsKey(role)),
            $"User {table.Users.Count + 1} is repeated, has an unknown role, or has the invalid password revision {user.Stamp}.");
        store.Restore(table.With(user));
    }

    /// <summary>Adds the next version, in the order of <see cref="StoreView.Export"/>.</summary>
    /// <exception cref="EncodingException">It is invalid, or out of order.</exception>
    public void Add(KeyValue entry)
    {
        Add(entry, entry.Value);
        // Writes large values to disk if they exceed the cache.
        spill?.Settle(store);
    }

    /// <summary>Adds a version whose large value is not inline, but at the given location in a value file.</summary>
    public void Add(KeyValue entry, ValuePlace location, bool isMissing)
    {
        ImportRules.Require(
            entry is { IsTombstone: false, Value.IsEmpty: true }
                && location.Length is > ValuePlace.SmallBytesMax and <= StoreLimits.EntryBytesMax,
            $"Version {entry.Version} at revision {entry.ModRevision} cannot have a value of {location.Length} bytes in a file.");
        Add(entry, new StoredValue(new ColdValue(ValueReader.None, default, location, isMissing)));
    }

    private void Add(KeyValue entry, StoredValue value)
    {
        var isSameKey = rules.Check(entry);
        var version = new KeyVersion(entry.CreateRevision, entry.ModRevision, entry.Version, value)
        {
            Lease = entry.Lease,
            Order = entry.Order,
        };
        if (!isSameKey)
        {
            FinishCurrentKey();
        }

        currentHistory = store.KeySpace.Append(currentHistory, entry.Key, version);
        if (version.ModRevision >= store.CompactRevision)
        {
            changes.Add(version, currentHistory.Value.Ids.Newest);
        }
    }

    /// <summary>Returns the store, after every version was added.</summary>
    /// <exception cref="EncodingException">A change is missing or repeated.</exception>
    public KeyValueStore Finish()
    {
        FinishCurrentKey();
        changes.Merge(long.MaxValue);
        return store;
    }

    /// <summary>Does a part of the work of <see cref="Finish"/>, and returns whether the rest is short.</summary>
    /// <exception cref="EncodingException">A change is missing or repeated.</exception>
    public bool PrepareFinish(long visitsMax) => changes.Merge(visitsMax);

    private void FinishCurrentKey()
    {
        if (currentHistory is { } finished)
        {
            rules.CheckNewest(finished.Newest);
            store.KeySpace.Restore(finished);
            currentHistory = null;
        }
    }
}
