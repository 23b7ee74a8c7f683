using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace Paxos.Api.Backups;

/// <summary>
/// The layout of a bbolt file, the B+tree database that etcd's snapshots consist of; see docs/internals/disk-format.md. A page has a
/// header, an array of fixed-size elements, and then the keys and values that they point to. The structs below are copied to and from the
/// file byte for byte, so the order and sizes of their fields are part of the format.
/// </summary>
public static class BoltFormat
{
    public const int PageHeaderBytes = 16;
    public const int ElementBytes = 16;

    /// <summary>A bucket's value begins with its root page and a sequence number. With root page 0, its only leaf follows.</summary>
    public const int BucketHeaderBytes = 16;

    /// <summary>
    /// The offset in page 0 of the note: this store's own snapshot header. bbolt ignores this space and clears it when it copies the file,
    /// so a copy never has a stale note.
    /// </summary>
    public const int NoteOffset = 256;

    public const int NoteBytes = 128;
}

public enum BoltPageKind : ushort
{
    Branch = 1,
    Leaf = 2,
    Meta = 4,
    FreeList = 16,
}

/// <param name="Overflow">The number of following pages that belong to this one.</param>
public readonly record struct BoltPageHeader(long Id, BoltPageKind Kind, ushort Count, uint Overflow);

/// <param name="Position">The distance from the element to its key.</param>
public readonly record struct BoltBranchElement(uint Position, uint KeyBytes, long Child);

/// <param name="Position">The distance from the element to its key, which the value follows.</param>
public readonly record struct BoltLeafElement(uint Flags, uint Position, uint KeyBytes, uint ValueBytes)
{
    public const uint BucketFlag = 1;
}

/// <summary>The content of pages 0 and 1. The valid one with the higher transaction ID is current.</summary>
public readonly record struct BoltMeta(
    uint Magic, uint Version, int PageBytes, uint Flags, long Root, long Sequence, long FreeList, long Pages, ulong Transaction, ulong Sum)
{
    public const int Bytes = 64;

    private const uint KnownMagic = 0xED0CDAED;
    private const uint KnownVersion = 2;

    public bool IsValid => this == Seal();

    /// <summary>Sets magic number, version and checksum, which is FNV-1a over the fields before it.</summary>
    public BoltMeta Seal()
    {
        var meta = this with { Magic = KnownMagic, Version = KnownVersion };
        var checksum = 14_695_981_039_346_656_037;
        foreach (var next in MemoryMarshal.AsBytes(new ReadOnlySpan<BoltMeta>(in meta))[..^sizeof(ulong)])
        {
            checksum = unchecked((checksum ^ next) * 1_099_511_628_211);
        }

        return meta with { Sum = checksum };
    }
}

/// <summary>The names of the buckets and keys in etcd's bbolt file.</summary>
public static class EtcdSchema
{
    public const string KeyBucket = "key";
    public const string LeaseBucket = "lease";
    public const string MetaBucket = "meta";

    /// <summary>This store's own bucket, which etcd ignores. A file has it only if there are quotas.</summary>
    public const string QuotaBucket = "paxosQuotas";

    public const string AuthBucket = "auth";
    public const string UserBucket = "authUsers";
    public const string RoleBucket = "authRoles";
    public const string AuthEnabled = "authEnabled";
    public const string AuthRevision = "authRevision";
    public const string RootRole = "root";
    public const string FinishedCompaction = "finishedCompactRev";
    public const string ScheduledCompaction = "scheduledCompactRev";
    public const string ConsistentIndex = "consistent_index";
    public const string StorageVersion = "storageVersion";

    private const int RevisionBytes = 17;

    /// <summary>The key of a change: its revision, '_', its order within the revision, and 't' for a deletion.</summary>
    public static byte[] EncodeRevision(long revision, long order, bool isTombstone)
    {
        var bytes = new byte[RevisionBytes];
        BinaryPrimitives.WriteInt64BigEndian(bytes, revision);
        bytes[sizeof(long)] = (byte)'_';
        BinaryPrimitives.WriteInt64BigEndian(bytes.AsSpan(sizeof(long) + 1), order);
        return isTombstone ? [.. bytes, (byte)'t'] : bytes;
    }

    /// <exception cref="InvalidDataException">The bytes are not a revision.</exception>
    public static (long Revision, bool IsTombstone) DecodeRevision(ReadOnlySpan<byte> bytes) =>
        bytes.Length >= RevisionBytes && bytes[0] < 0x80 && bytes[sizeof(long)] == '_' && bytes[RevisionBytes..] is [] or [(byte)'t']
            ? (BinaryPrimitives.ReadInt64BigEndian(bytes), bytes.Length > RevisionBytes)
            : throw new InvalidDataException("a revision is malformed");
}
