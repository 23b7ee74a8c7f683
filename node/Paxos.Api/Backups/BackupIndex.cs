using System.Buffers.Binary;
using System.Numerics;
using Google.Protobuf;
using Paxos.Node.Protos;
using KeyValue = Paxos.Node.Protos.Etcd.KeyValue;

namespace Paxos.Api.Backups;

/// <summary>The file region (<c>Place</c>) that holds a key's newest version, and the key's lease.</summary>
public readonly record struct SavedKey(FileRegion Place, long Lease);

/// <summary>A version of a key in the file. <c>Place</c> is null for a deletion.</summary>
public readonly record struct SavedChange(ByteString Key, long Revision, FileRegion? Place);

/// <summary>An index of a snapshot file, in etcd's format or the legacy one. Values stay in the file, which must remain open.</summary>
/// <param name="decode">Decodes the bytes of a key's file region.</param>
public sealed class BackupIndex(Func<byte[], KeyValue> decode)
{
    private const long LeaseSecondsMax = 9_000_000_000;

    private readonly Dictionary<long, SnapshotLease> leases = [];
    private readonly HashSet<long> expiredLeases = [];
    private uint crc = uint.MaxValue;

    /// <summary>The snapshot's header, which includes its revision.</summary>
    public SnapshotHead Head { get; } = new();

    /// <summary>The keys that exist at the backup's revision. The comparer's hash is seeded, so no file can make them collide.</summary>
    public Dictionary<ByteString, SavedKey> Keys { get; } =
        new(EqualityComparer<ByteString>.Create((one, other) => one == other, HashKey));

    /// <summary>Every version in the order of the changes; null unless the history was asked for.</summary>
    public List<SavedChange>? Changes { get; init; }

    /// <summary>The revision of the last compaction; 0 if there was none.</summary>
    public long CompactRevision { get; set; }

    /// <summary>The leases that had not expired.</summary>
    public IReadOnlyCollection<SnapshotLease> Leases => leases.Values;

    /// <summary>The snapshot's size.</summary>
    public required long Bytes { get; init; }

    /// <summary>Users and roles are decoded on demand, so that a damaged entry does not prevent restoring the keys.</summary>
    public List<FileRegion> Users { get; } = [];

    public List<FileRegion> Roles { get; } = [];

    /// <summary>The quotas of prefixes.</summary>
    public List<Quota> Quotas { get; } = [];

    public long AuthRevision { get; set; }

    /// <summary>
    /// Whether keys whose lease is missing from the file are kept, as in etcd. In the legacy format a missing lease had expired.
    /// </summary>
    public bool KeepsOrphans { get; init; }

    /// <summary>Whether there is anything about users to restore.</summary>
    public bool HasUsers => RequiresLogin || Users.Count + Roles.Count > 0;

    /// <summary>Whether authentication was enabled.</summary>
    public bool RequiresLogin { get; set; }

    /// <summary>The last entry of Raft's log that etcd applied, in hexadecimal as in the names of its files.</summary>
    public string ConsistentIndex { get; set; } = string.Empty;

    /// <summary>Empty in files of etcd before 3.6, and of nodes before 0.3.0.</summary>
    public string StorageVersion { get; set; } = string.Empty;

    /// <summary>The CRC-32C of the content, which etcdutl shows as the hash.</summary>
    public uint Checksum => ~crc;

    /// <summary>Whether the key's lease had expired, so that the key was about to be deleted.</summary>
    public bool IsExpired(SavedKey key) => LacksLease(key) && (!KeepsOrphans || expiredLeases.Contains(key.Lease));

    /// <summary>Warnings about keys that are not restored as they were saved.</summary>
    public IEnumerable<string> DescribeOmissions()
    {
        if (Keys.Values.Count(IsExpired) is > 0 and var expired)
        {
            yield return $"{expired} keys of the snapshot are not restored, because their leases had expired.";
        }

        if (Keys.Values.Count(key => LacksLease(key) && !IsExpired(key)) is > 0 and var orphans)
        {
            yield return $"{orphans} keys are attached to a lease that the snapshot lacks. "
                + "As in etcd these keys are restored, and never expire.";
        }
    }

    public bool LacksLease(SavedKey key) => key.Lease != 0 && !leases.ContainsKey(key.Lease);

    /// <summary>Decodes the bytes of a key's or a change's region.</summary>
    public KeyValue Decode(byte[] bytes) => decode(bytes);

    public KeyValue Read(SavedKey key)
    {
        var pair = decode(key.Place.Read());
        pair.Lease = LacksLease(key) ? 0 : pair.Lease;
        return pair;
    }

    /// <summary>Reads the pairs to restore, in the order of their keys.</summary>
    public IEnumerable<KeyValue> ReadPairs() => Keys.Where(pair => !IsExpired(pair.Value))
        .OrderBy(pair => pair.Key, Comparer<ByteString>.Create((one, other) => one.Span.SequenceCompareTo(other.Span)))
        .Select(pair => Read(pair.Value));

    /// <exception cref="InvalidDataException">The lease is invalid or a duplicate.</exception>
    public void AddLease(SnapshotLease lease)
    {
        if (lease.Id == 0 || lease.GrantedSeconds > LeaseSecondsMax || (lease.GrantedSeconds > 0 && !leases.TryAdd(lease.Id, lease)))
        {
            throw new InvalidDataException($"lease {lease.Id:x} of {lease.GrantedSeconds} s is invalid or a duplicate");
        }

        if (lease.GrantedSeconds <= 0)
        {
            expiredLeases.Add(lease.Id);
        }
    }

    public void AddToChecksum(ReadOnlySpan<byte> bytes)
    {
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
        {
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        }

        foreach (var next in bytes)
        {
            crc = BitOperations.Crc32C(crc, next);
        }
    }

    private static int HashKey(ByteString key)
    {
        var hash = new HashCode();
        hash.AddBytes(key.Span);
        return hash.ToHashCode();
    }
}
