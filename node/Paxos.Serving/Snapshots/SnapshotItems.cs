using System.Buffers.Binary;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Sessions;
using static Paxos.Store.Engine.ImportRules;

namespace Paxos.Serving.Snapshots;

/// <summary>
/// Frames the items (records) of a snapshot, and reassembles them from its chunks. An item consists of its length, its kind, and its
/// fields.
/// </summary>
internal sealed class SnapshotItems
{
    // The largest item is a response that a session keeps. It may be larger than a value with its key.
    private const int ItemBytesMax = SessionTable.ResponseBytesMax + 1024;

    private ReadOnlyMemory<byte> pending;

    /// <summary>The number of buffered bytes of an incomplete item.</summary>
    public int PendingBytes => pending.Length;

    /// <summary>Writes the beginning of an item.</summary>
    /// <returns>The item's offset, at which <see cref="End"/> fills in the length.</returns>
    public static int Begin(ByteWriter writer, SnapshotItemKind kind)
    {
        var start = writer.Length;
        writer.Fixed32(0).Byte((byte)kind);
        return start;
    }

    public static void End(ByteWriter writer, int start) => writer.Fixed32At(start, (uint)(writer.Length - start - sizeof(uint)));

    /// <summary>Returns the items that this chunk completes, without their length prefixes.</summary>
    /// <exception cref="EncodingException">An item is too long.</exception>
    public IEnumerable<ReadOnlyMemory<byte>> Split(ReadOnlyMemory<byte> chunk)
    {
        while (!chunk.IsEmpty)
        {
            // Only an item that lies in several chunks is copied.
            var taken = Math.Min(chunk.Length, CountMissingBytes(pending.IsEmpty ? chunk.Span : pending.Span, pending.Length));
            pending = pending.IsEmpty ? chunk[..taken] : (byte[])[.. pending.Span, .. chunk.Span[..taken]];
            chunk = chunk[taken..];
            if (CountMissingBytes(pending.Span, pending.Length) == 0)
            {
                var item = pending[sizeof(uint)..];
                pending = default;
                yield return item;
            }
        }
    }

    // How many more bytes complete the item or, while its length prefix is incomplete, that prefix.
    private static int CountMissingBytes(ReadOnlySpan<byte> start, int bufferedBytes)
    {
        var size = BinaryPrimitives.TryReadUInt32LittleEndian(start, out var declared) ? declared : 0;
        Require(size <= ItemBytesMax, $"Invalid snapshot: a record declares {size} bytes, but the limit is {ItemBytesMax}.");
        return sizeof(uint) + (int)size - bufferedBytes;
    }
}

/// <summary>
/// The kinds of items in a snapshot, in this order: the header; the sessions by id, each followed by its responses; the leases by id; in
/// formats from 4 the state of authentication, the roles and the users by name; from 5 on the quotas by prefix; the versions of all
/// keys, by key and revision; the end. Each item begins with its length in 4 bytes.
/// </summary>
internal enum SnapshotItemKind : byte
{
    /// <summary>Configuration, slot and store metadata; in format 3 also the state of reconfiguration.</summary>
    Header = 1,

    /// <summary>A session.</summary>
    Session = 2,

    /// <summary>A response that the preceding session keeps.</summary>
    Response = 3,

    /// <summary>A version of a key.</summary>
    KeyVersion = 4,

    /// <summary>The number of sessions, leases and versions.</summary>
    End = 5,

    /// <summary>A lease.</summary>
    Lease = 6,

    /// <summary>The auth revision and the token signing key.</summary>
    Access = 7,

    /// <summary>A role.</summary>
    UserRole = 8,

    /// <summary>A user.</summary>
    User = 9,

    /// <summary>The quota of a prefix.</summary>
    Quota = 10,

    /// <summary>In formats 6 and 8, a version of a key with the length and checksum of its large value in place of the value.</summary>
    LargeVersion = 11,

    /// <summary>In formats 7 and 8, after the quotas: the state of replication.</summary>
    Replica = 12,

    /// <summary>After that state: a part of a revision that has not arrived completely.</summary>
    StagedChanges = 13,
}
