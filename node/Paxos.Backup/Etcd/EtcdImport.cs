using System.IO.Hashing;
using System.Runtime.InteropServices;
using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Backup.Reading;
using Paxos.Primitives.Encoding;
using Paxos.Store;
using Paxos.Store.Engine;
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
        progress.Begin("Checking the snapshot", file.Length, "entries");
        return SnapshotFile.ReadIndex(file, bytes => progress.Add(bytes, 1), keepsHistory: true)
            ?? throw new InvalidDataException("it is not a snapshot");
    }

    /// <exception cref="InvalidDataException">The file is damaged, or its content is invalid.</exception>
    /// <param name="spill">Writes large values to files on disk.</param>
    public static EtcdImport Load(BackupIndex index, WorkProgress progress, ValueSpill? spill)
    {
        try
        {
            // etcd may have been in the middle of a compaction, so the removal of compacted revisions restarts at the first key.
            var compactionCursor = index.CompactRevision > 0 ? new SweepPosition(default, IsRepeated: false) : null;
            var importer = new StoreImporter(
                new StoreMetadata(index.Head.Revision, index.CompactRevision) { Sweep = compactionCursor }, spill);
            var hash = new XxHash3();
            long[] headerFields = [index.Head.Revision, index.CompactRevision, index.AuthRevision, index.RequiresLogin ? 1 : 0];
            hash.Append(MemoryMarshal.AsBytes(headerFields.AsSpan()));
            AddLeases(index, importer, hash);
            AddUsers(index, importer, hash);
            index.Quotas.ForEach(quota => importer.Add(quota.FromWire()));
            index.Quotas.ForEach(quota => hash.Append(quota.ToByteArray()));
            var largestEntry = AddKeys(index, importer, hash, progress);
            return new EtcdImport(importer.Finish(), hash.GetCurrentHashAsUInt64(), largestEntry);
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

        // The operation is never executed. It is built only to validate the users and roles against the store's limits.
        if (OperationRules.Check(new LoadBackupOperation(Revision: 1, [], [], IsLast: false) { Access = access }) is { } refusal)
        {
            throw new Storage.BackupException(
                $"The users and roles cannot be loaded. {refusal.Message} Correct them in etcd and save a new snapshot, "
                + "or restore the file that 'paxosctl snapshot copy FILE NEW --without-users' writes.");
        }

        importer.Add(access.State);
        var byKey = Comparer<KeyGrant>.Create((one, other) => one.Range.From.Span.SequenceCompareTo(other.Range.From.Span));
        access.Roles.ToList().ForEach(role => importer.Add(role with { Grants = [.. role.Grants.Order(byKey)] }));
        access.Users.ToList().ForEach(user => importer.Add(user with { Roles = [.. user.Roles.Order(StringComparer.Ordinal)] }));
        index.Roles.Concat(index.Users).ToList().ForEach(fileRegion => hash.Append(fileRegion.Read()));
    }

    private static int AddKeys(BackupIndex index, StoreImporter importer, XxHash3 hash, WorkProgress progress)
    {
        var changes = index.Changes!;
        var (byKey, subRevisions) = SortChanges(index, changes);
        var largestEntry = 0;
        progress.Begin("Loading the snapshot", changes.Sum(change => change.Place?.Length ?? 0), "keys");
        foreach (var changeIndex in byKey.Where(changeIndex => subRevisions[changeIndex] >= 0))
        {
            // A change without a file region (Place) is a deletion.
            var (key, revision, fileRegion) = changes[changeIndex];
            var bytes = fileRegion?.Read() ?? key.ToByteArray();
            var pair = fileRegion is null ? new Pair { Key = key, ModRevision = revision } : index.Decode(bytes);
            var isLeaseMissing = index.LacksLease(new(default, pair.Lease)) && index.Keys.GetValueOrDefault(key).Place == fileRegion;
            importer.Add(new KeyValue(key.Memory, pair.Value.Memory, pair.CreateRevision, revision, pair.Version)
            {
                Lease = isLeaseMissing ? 0 : pair.Lease,
                Order = subRevisions[changeIndex],
            });
            hash.Append(bytes);
            hash.Append(MemoryMarshal.AsBytes([revision]));
            largestEntry = Math.Max(largestEntry, key.Length + pair.Value.Length);
            progress.Add(fileRegion?.Length ?? 0, 1);
        }

        return largestEntry;
    }

    /// <returns>The changes' indexes sorted by key and revision, and each change's sub-revision, or -1 if it is skipped.</returns>
    private static (int[] ByKey, int[] SubRevisions) SortChanges(BackupIndex index, List<SavedChange> changes)
    {
        int[] byKey = [.. Enumerable.Range(0, changes.Count)];
        Array.Sort(byKey, (one, other) =>
            changes[one].Key.Span.SequenceCompareTo(changes[other].Key.Span) is not 0 and var it ? it : one - other);

        // etcd lets a transaction change a key twice. This store allows one change per key and revision (rule M1 in protocol.md), so only
        // the last is kept. Keys of expired leases are skipped.
        var subRevisions = new int[changes.Count];
        foreach (var (sortedIndex, changeIndex) in byKey.Index())
        {
            var isOverwritten = sortedIndex + 1 < byKey.Length && changes[byKey[sortedIndex + 1]] is var next
                && next.Revision == changes[changeIndex].Revision && next.Key == changes[changeIndex].Key;
            subRevisions[changeIndex] = isOverwritten
                || (index.Keys.TryGetValue(changes[changeIndex].Key, out var newest) && index.IsExpired(newest)) ? -1 : 0;
        }

        var revision = 0L;
        var subRevision = 0;
        foreach (var changeIndex in Enumerable.Range(0, changes.Count).Where(changeIndex => subRevisions[changeIndex] == 0))
        {
            subRevision = changes[changeIndex].Revision == revision ? subRevision + 1 : 0;
            revision = changes[changeIndex].Revision;
            subRevisions[changeIndex] = subRevision;
        }

        return (byKey, subRevisions);
    }
}
