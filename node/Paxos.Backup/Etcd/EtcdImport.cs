using System.IO.Hashing;
using System.Runtime.InteropServices;
using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Backup.Reading;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;
using Pair = Paxos.Node.Protos.Etcd.KeyValue;

namespace Paxos.Backup.Etcd;

/// <summary>A store imported from an etcd database: keys with their history, leases and users.</summary>
/// <param name="Hash">A hash of that content only, so it is the same in every member's restored copy.</param>
/// <param name="LargestEntry">The size in bytes of the largest key-value pair.</param>
public sealed record EtcdImport(KeyValueStore Store, ulong Hash, int LargestEntry)
{
    /// <exception cref="InvalidDataException">The file is damaged, or its content is invalid.</exception>
    public static BackupIndex ReadIndex(FileRegion file, WorkProgress progress)
    {
        var database = BoltReader.Open(file) ?? throw new InvalidDataException("it is not a bbolt file");
        progress.Begin("Checking the snapshot", database.Length, "entries");
        return BackupReader.Read(database, bytes => progress.Add(bytes, 1), keepsHistory: true);
    }

    /// <exception cref="InvalidDataException">The file is damaged, or its content is invalid.</exception>
    public static EtcdImport Load(BackupIndex index, WorkProgress progress, ValueSpill? spill)
    {
        try
        {
            // A compaction may have been in progress.
            var sweep = index.CompactRevision > 0 ? new SweepPosition(default, IsRepeated: false) : null;
            var importer = new StoreImporter(new StoreMetadata(index.Head.Revision, index.CompactRevision) { Sweep = sweep }, spill);
            var hash = new XxHash3();
            long[] head = [index.Head.Revision, index.CompactRevision, index.AuthRevision, index.RequiresLogin ? 1 : 0];
            hash.Append(MemoryMarshal.AsBytes(head.AsSpan()));
            AddLeases(index, importer, hash);
            AddUsers(index, importer, hash);
            index.Quotas.ForEach(quota => importer.Add(quota.FromWire()));
            index.Quotas.ForEach(quota => hash.Append(quota.ToByteArray()));
            var largest = AddKeys(index, importer, hash, progress);
            return new EtcdImport(importer.Finish(), hash.GetCurrentHashAsUInt64(), largest);
        }
        catch (EncodingException failure)
        {
            throw new InvalidDataException(failure.Message, failure);
        }
    }

    private static void AddLeases(BackupIndex index, StoreImporter importer, XxHash3 hash)
    {
        foreach (var lease in index.Leases)
        {
            var seconds = Math.Max(lease.GrantedSeconds, StoreLimits.LeaseSecondsMin);
            importer.Add(new Lease(lease.Id, seconds, 1_000 * (lease.LeftSeconds > 0 ? Math.Min(lease.LeftSeconds, seconds) : seconds)));
            hash.Append(lease.ToByteArray());
        }
    }

    private static void AddUsers(BackupIndex index, StoreImporter importer, XxHash3 hash)
    {
        if (!index.HasUsers)
        {
            return;
        }

        var access = AuthBuckets.Decode(index);
        if (OperationRules.Check(new LoadBackupOperation(Revision: 1, [], [], IsLast: false) { Access = access }) is { } refusal)
        {
            throw new Storage.BackupException(
                $"The users and roles cannot be loaded. {refusal.Message} Change that in etcd and save again, or start with empty folders "
                + "and run 'paxosctl snapshot restore --without-users FILE'.");
        }

        importer.Add(access.State);
        var byKey = Comparer<KeyGrant>.Create((one, other) => one.Range.From.Span.SequenceCompareTo(other.Range.From.Span));
        access.Roles.ToList().ForEach(role => importer.Add(role with { Grants = [.. role.Grants.Order(byKey)] }));
        access.Users.ToList().ForEach(user => importer.Add(user with { Roles = [.. user.Roles.Order(StringComparer.Ordinal)] }));
        index.Roles.Concat(index.Users).ToList().ForEach(place => hash.Append(place.Read()));
    }

    private static int AddKeys(BackupIndex index, StoreImporter importer, XxHash3 hash, WorkProgress progress)
    {
        var changes = index.Changes!;
        var (byKey, orders) = Sort(index, changes);
        var largest = 0;
        progress.Begin("Loading the snapshot", changes.Sum(change => change.Place?.Length ?? 0), "keys");
        foreach (var at in byKey.Where(at => orders[at] >= 0))
        {
            var (key, revision, place) = changes[at];
            var bytes = place?.Read() ?? key.ToByteArray();
            var pair = place is null ? new Pair { Key = key, ModRevision = revision } : SavedPair.Parse(bytes);
            var isOrphan = index.LacksLease(new(default, pair.Lease)) && index.Keys.GetValueOrDefault(key).Place == place;
            importer.Add(new KeyValue(key.Memory, pair.Value.Memory, pair.CreateRevision, revision, pair.Version)
            {
                Lease = isOrphan ? 0 : pair.Lease,
                Order = orders[at],
            });
            hash.Append(bytes);
            hash.Append(MemoryMarshal.AsBytes([revision]));
            largest = Math.Max(largest, key.Length + pair.Value.Length);
            progress.Add(place?.Length ?? 0, 1);
        }

        return largest;
    }

    /// <returns>The indexes of the changes by key and revision, and each one's order within its revision; -1 if it is left out.</returns>
    private static (int[] ByKey, int[] Orders) Sort(BackupIndex index, List<SavedChange> changes)
    {
        int[] byKey = [.. Enumerable.Range(0, changes.Count)];
        Array.Sort(byKey, (one, other) =>
            changes[one].Key.Span.SequenceCompareTo(changes[other].Key.Span) is not 0 and var it ? it : one - other);

        // etcd lets a transaction change a key twice, and this store does not (rule M1 in protocol.md). Keys of expired leases are skipped.
        var orders = new int[changes.Count];
        foreach (var (place, at) in byKey.Index())
        {
            var isReplaced = place + 1 < byKey.Length && changes[byKey[place + 1]] is var next
                && next.Revision == changes[at].Revision && next.Key == changes[at].Key;
            orders[at] = isReplaced || (index.Keys.TryGetValue(changes[at].Key, out var newest) && index.IsExpired(newest)) ? -1 : 0;
        }

        var revision = 0L;
        var order = 0;
        foreach (var at in Enumerable.Range(0, changes.Count).Where(at => orders[at] == 0))
        {
            order = changes[at].Revision == revision ? order + 1 : 0;
            revision = changes[at].Revision;
            orders[at] = order;
        }

        return (byKey, orders);
    }
}
