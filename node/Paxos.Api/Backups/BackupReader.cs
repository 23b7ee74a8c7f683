using System.Buffers.Binary;
using System.Text;
using Google.Protobuf;
using Paxos.Node.Protos;
using KeyValue = Paxos.Node.Protos.Etcd.KeyValue;
using Permission = Paxos.Node.Protos.Etcd.Permission;

namespace Paxos.Api.Backups;

/// <summary>Reads the buckets of an etcd snapshot file into an index, whether etcd or this store wrote it.</summary>
public static class BackupReader
{
    /// <summary>A well-formed bcrypt hash that matches no password.</summary>
    private static readonly ByteString LockedHash = ByteString.CopyFromUtf8("$2a$10$".PadRight(60, '.'));

    /// <param name="advance">Receives the number of bytes that were just read.</param>
    public static BackupIndex Read(BoltReader file, Action<int> advance, bool keepsHistory = false)
    {
        List<SavedChange>? changes = keepsHistory ? [] : null;
        var index = new BackupIndex(SavedPair.Parse) { Bytes = file.Length, KeepsOrphans = true, Changes = changes };

        // The "note" is this store's own snapshot header, kept in unused space of the file's first page.
        using var header = new MemoryStream(file.ReadNote());
        index.Head.MergeDelimitedFrom(header);
        index.Head.Revision = 1;
        var hasKeys = false;
        foreach (var bucket in file.ReadBuckets())
        {
            var name = Encoding.UTF8.GetString(bucket.Key);
            hasKeys |= name == EtcdSchema.KeyBucket;
            index.AddToChecksum(bucket.Key);
            foreach (var pair in file.ReadPairs(bucket))
            {
                var value = pair.Value.Read();
                index.AddToChecksum(pair.Key);
                index.AddToChecksum(value);
                Add(index, name, pair, value);
                advance(value.Length);
            }
        }

        return hasKeys ? index : throw new InvalidDataException("it lacks etcd's bucket 'key', so it may be another program's database");
    }

    /// <summary>Indexes only the roles and users, and touches no page of another bucket.</summary>
    public static BackupIndex ReadAuth(BoltReader file)
    {
        var index = new BackupIndex(SavedPair.Parse) { Bytes = file.Length };
        foreach (var bucket in file.ReadBuckets())
        {
            var name = Encoding.UTF8.GetString(bucket.Key);
            var isAuth = name is EtcdSchema.AuthBucket or EtcdSchema.UserBucket or EtcdSchema.RoleBucket;
            foreach (var pair in isAuth ? file.ReadPairs(bucket) : [])
            {
                Add(index, name, pair, pair.Value.Read());
            }
        }

        return index;
    }

    /// <summary>Reads roles and users in a form that this store accepts, with the permissions that they had in etcd.</summary>
    /// <exception cref="InvalidProtocolBufferException">An entry is damaged, or a name is not UTF-8.</exception>
    /// <exception cref="InvalidDataException">Authentication is enabled, but no user has the root role.</exception>
    public static (IReadOnlyList<SnapshotRole> Roles, IReadOnlyList<SnapshotUser> Users) ReadUsers(BackupIndex index)
    {
        var roles = index.Roles.Select(region => Normalize(SnapshotRole.Parser.ParseFrom(region.Read()))).ToList();
        var roleNames = roles.Select(role => role.Name).Append(EtcdSchema.RootRole).ToHashSet(StringComparer.Ordinal);
        var users = index.Users.Select(region => SnapshotUser.Parser.ParseFrom(region.Read())).Select(user => new SnapshotUser
        {
            Name = user.Name,

            // etcd stores no hash for an empty password. Lock such a user instead of marking it passwordless, so that it can be given a
            // password later.
            PasswordHash = user switch
            {
                { Options.NoPassword: true } => ByteString.Empty,
                { PasswordHash.IsEmpty: true } => LockedHash,
                _ => user.PasswordHash,
            },
            Roles = { user.Roles.Where(roleNames.Contains).Distinct() },
        }).ToList();
        return !index.RequiresLogin || users.Exists(user => user.Roles.Contains(EtcdSchema.RootRole))
            ? (roles, users)
            : throw new InvalidDataException("authentication is enabled, and no user has the role root");
    }

    // etcd may list a range twice, and both entries count. Older versions also accepted empty keys and empty ranges.
    private static SnapshotRole Normalize(SnapshotRole role)
    {
        var ranges = role.Permissions
            .Where(it => Enum.IsDefined(it.PermType) && !(it.Key.IsEmpty && it.RangeEnd.IsEmpty))
            .GroupBy(it => (From: it.Key.IsEmpty ? ByteString.CopyFrom(0) : it.Key, End: it.RangeEnd), it => it.PermType)
            .Where(range => range.Key.End.Span is [] or [0] || range.Key.End.Span.SequenceCompareTo(range.Key.From.Span) > 0);
        var permissions = ranges.Select(range => new Permission
        {
            Key = range.Key.From,
            RangeEnd = range.Key.End,
            PermType = range.Distinct().ToList() is [var only] ? only : Permission.Types.Type.Readwrite,
        });
        return new SnapshotRole { Name = role.Name, Permissions = { permissions } };
    }

    private static void Add(BackupIndex index, string bucket, BoltPair pair, byte[] value)
    {
        switch (bucket, bucket is EtcdSchema.MetaBucket or EtcdSchema.AuthBucket ? Encoding.UTF8.GetString(pair.Key) : null)
        {
            case (EtcdSchema.KeyBucket, _):
                AddChange(index, pair, SavedPair.Parse(value));
                break;
            case (EtcdSchema.LeaseBucket, _):
                index.AddLease(SnapshotLease.Parser.ParseFrom(value));
                break;
            case (EtcdSchema.QuotaBucket, _):
                index.Quotas.Add(Quota.Parser.ParseFrom(value));
                break;
            case (EtcdSchema.UserBucket, _):
                index.Users.Add(pair.Value);
                break;
            case (EtcdSchema.RoleBucket, _):
                index.Roles.Add(pair.Value);
                break;
            case (_, EtcdSchema.FinishedCompaction or EtcdSchema.ScheduledCompaction):
                // The store's revision is at least the compacted one: compaction may have removed the newest changes, if they were
                // deletions.
                index.CompactRevision = Math.Max(index.CompactRevision, EtcdSchema.DecodeRevision(value).Revision);
                index.Head.Revision = Math.Max(index.Head.Revision, index.CompactRevision);
                break;
            case (EtcdSchema.AuthBucket, EtcdSchema.AuthRevision):
                index.AuthRevision = BinaryPrimitives.TryReadInt64BigEndian(value, out var revision) ? revision : 0;
                break;
            case (EtcdSchema.AuthBucket, EtcdSchema.AuthEnabled):
                index.RequiresLogin = value is [1];
                break;
            case (_, EtcdSchema.ConsistentIndex):
                index.ConsistentIndex = Convert.ToHexStringLower(value);
                break;
            case (_, EtcdSchema.StorageVersion):
                index.StorageVersion = Version.TryParse(Encoding.UTF8.GetString(value), out var version) ? $"{version}" : string.Empty;
                break;
        }
    }

    // Changes come oldest first. One without a key only marks a revision, as after etcdutl's --bump-revision.
    private static void AddChange(BackupIndex index, BoltPair pair, KeyValue change)
    {
        var (revision, isTombstone) = EtcdSchema.DecodeRevision(pair.Key);
        index.Head.Revision = Math.Max(index.Head.Revision, revision);
        if (!change.Key.IsEmpty)
        {
            index.Changes?.Add(new SavedChange(change.Key, revision, isTombstone ? null : pair.Value));
        }

        if (isTombstone)
        {
            index.Keys.Remove(change.Key);
        }
        else if (pair.Value.Length > 0)
        {
            index.Keys[change.Key] = !change.Key.IsEmpty && change.ModRevision == revision
                ? new SavedKey(pair.Value, change.Lease)
                : throw new InvalidDataException($"the change at revision {revision} has no key, or names another revision");
        }
    }
}
