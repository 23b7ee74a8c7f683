using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Node.Protos;
using Paxos.Store;
using Paxos.Store.Engine;
using KeyValue = Paxos.Store.KeyValue;

namespace Paxos.Backup.Etcd;

/// <summary>Builds a snapshot file in etcd 3.6's format: compacted at its newest revision, with no members or alarms.</summary>
public static class BackupFile
{
    /// <summary>The files use no feature of 3.7, and etcd 3.6 would refuse a file marked with that version.</summary>
    public const string StorageVersion = "3.6.0";

    public const int PartBytes = 32 * 1024;

    private static readonly string[] EmptyBuckets = ["alarm", "cluster", "members", "members_removed"];

    /// <summary>Lays out the file for a local read snapshot (view) of the store. Values are read only as the file is written.</summary>
    public static BoltWriter LayOut(StoreView view)
    {
        // Tombstones of the newest revision are kept, so that a watch from that revision receives them.
        // Listed is a handle for reading a version's value later, and Order is etcd's sub-revision.
        var keys = view.ListNewest().Select(listed => (Key: listed.ReadWithoutValue(), Listed: listed))
            .Where(it => !it.Key.IsTombstone || it.Key.ModRevision == view.Revision)
            .Select(it => (it.Key.ModRevision, it.Key.Order, it.Key.IsTombstone, Listed: (ViewedVersion?)it.Listed)).ToList();
        keys.Sort((one, other) => (one.ModRevision, one.Order).CompareTo((other.ModRevision, other.Order)));

        // etcdutl reads the store's revision from the last entry. If no key changed at that revision, an empty key marks it.
        if (view.Revision > 1 && keys.LastOrDefault().ModRevision != view.Revision)
        {
            keys.Add((view.Revision, 0, IsTombstone: true, Listed: null));
        }

        var revisionMarker = new KeyValue(default, default, 0, view.Revision, 0);
        var bucket = new BoltBucket(
            EtcdSchema.KeyBucket,
            keys.Count,
            index => EtcdSchema.EncodeRevision(keys[index].ModRevision, order: index, keys[index].IsTombstone),
            index => ToPair(keys[index].Listed?.ReadWithoutValue() ?? revisionMarker).CalculateSize()
                + FieldSize(keys[index].Listed?.ValueLength ?? 0),
            keys.Select(key => (ReadOnlyMemory<byte>)ToPair(key.Listed?.Read() ?? revisionMarker).ToByteArray()).ToAsyncEnumerable());
        var users = view.Metadata.Access;
        return LayOut(
            view.Revision,
            bucket,
            [],
            view.Leases.ToDictionary(lease => lease.Id, lease => lease.TimeToLiveSeconds),
            new BackupAccess(users.State, [.. users.Roles.Values], [.. users.Users.Values]),
            view.Metadata.Quotas);
    }

    /// <summary>Streams the file in parts, followed by its SHA-256. Each part is valid until the next is requested.</summary>
    public static async IAsyncEnumerable<(ReadOnlyMemory<byte> Part, long Remaining)> EncodeAsync(BoltWriter file, SnapshotHead head)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var part = new byte[PartBytes];
        var filled = 0;
        var remaining = file.Length;
        await foreach (var piece in file.EncodeAsync(note: [(byte)head.CalculateSize(), .. head.ToByteArray()]))
        {
            for (var rest = piece; rest.Length > 0;)
            {
                var count = Math.Min(rest.Length, PartBytes - filled);
                rest[..count].CopyTo(part.AsMemory(filled));
                rest = rest[count..];
                filled += count;
                remaining -= count;
                if (filled == PartBytes || remaining == 0)
                {
                    hash.AppendData(part, 0, filled);
                    yield return (part.AsMemory(0, filled), remaining);
                    filled = 0;
                }
            }
        }

        yield return (hash.GetHashAndReset(), 0);
    }

    /// <summary>Lays out the file from an encoded <c>key</c> bucket, and the leases, users and roles (<c>access</c>) and quotas.</summary>
    /// <param name="attached">The leases that keys are attached to.</param>
    /// <param name="leases">The granted seconds of each lease, read at the keys' revision or later.</param>
    public static BoltWriter LayOut(
        long revision,
        BoltBucket keyBucket,
        IEnumerable<long> attached,
        Dictionary<long, long> leases,
        BackupAccess access,
        IReadOnlyList<PrefixQuota> quotas)
    {
        // A key whose lease is missing would live for ever in etcd. So a lease that has expired since is saved with 0 seconds.
        var savedLeases = leases.Keys.Union(attached).OrderBy(id => unchecked((ulong)id))
            .Select(id => EncodeLease(id, leases.GetValueOrDefault(id)));

        string[] compactionKeys = revision > 1 ? [EtcdSchema.FinishedCompaction, EtcdSchema.ScheduledCompaction] : [];
        var compacted = EtcdSchema.EncodeRevision(revision, order: 0, isTombstone: false);
        var meta = compactionKeys.Select(name => (Encoding.UTF8.GetBytes(name), compacted))
            .Append((Encoding.UTF8.GetBytes(EtcdSchema.StorageVersion), Encoding.UTF8.GetBytes(StorageVersion)));
        var savedQuotas = quotas.Select(quota => (quota.Prefix.ToArray(), quota.ToWire().ToByteArray()));
        return new BoltWriter(
        [
            keyBucket,
            BoltBucket.From(EtcdSchema.LeaseBucket, [.. savedLeases]),
            BoltBucket.From(EtcdSchema.MetaBucket, [.. meta]),
            .. AuthBuckets.Encode(access),
            .. quotas.Count == 0 ? [] : new[] { BoltBucket.From(EtcdSchema.QuotaBucket, [.. savedQuotas]) },
            .. EmptyBuckets.Select(name => BoltBucket.From(name)),
        ]);
    }

    private static int FieldSize(int valueBytes) => valueBytes == 0 ? 0 : 1 + CodedOutputStream.ComputeLengthSize(valueBytes) + valueBytes;

    private static Node.Protos.Etcd.KeyValue ToPair(KeyValue key) => new()
    {
        Key = UnsafeByteOperations.UnsafeWrap(key.Key),
        Value = UnsafeByteOperations.UnsafeWrap(key.Value),
        CreateRevision = key.CreateRevision,
        ModRevision = key.ModRevision,
        Version = key.Version,
        Lease = key.Lease,
    };

    // The remaining TTL is omitted: an etcd without lease checkpoints would use it instead of the full TTL at every renewal.
    private static (byte[] Key, byte[] Value) EncodeLease(long id, long seconds)
    {
        var key = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(key, id);
        return (key, new SnapshotLease { Id = id, GrantedSeconds = seconds }.ToByteArray());
    }
}
