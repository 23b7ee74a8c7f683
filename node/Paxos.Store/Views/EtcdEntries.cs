using System.Numerics;
using Paxos.Store.Values;
using Paxos.Store.Versions;

namespace Paxos.Store.Views;

/// <summary>A key or an event that a scan of the store yields. The default value means that this step of the scan found none.</summary>
/// <param name="Cursor">The position from which the scan can resume at this entry.</param>
/// <param name="Previous">For an event, the previous version; a tombstone if there is none.</param>
public readonly record struct ScanEntry(long Cursor, ReadOnlyMemory<byte> Key, KeyVersion Version, KeyVersion Previous = default)
{
    public bool IsEmpty => Key.IsEmpty;
}

/// <summary>
/// Encodes entries in etcd's wire format: the protocol buffers <c>mvccpb.KeyValue</c> and <c>mvccpb.Event</c>, each as an element of a
/// repeated field. A client node passes them on as they are.
/// </summary>
internal static class EtcdEntries
{
    private const int LengthDelimited = 2;

    public static int SizeOf(Scan scan, in ScanEntry entry) => FieldSize(scan switch
    {
        { Lease: not 0 } => entry.Key.Length,
        { Source: ChangesOperation } => EventSize(entry),
        _ => KeyValueSize(entry.Key.Length, entry.Version),
    });

    public static void Write(ref SliceWriter writer, Scan scan, in ScanEntry entry)
    {
        var field = scan.Field;
        if (scan.Lease != 0)
        {
            writer.WriteField((field << 3) | LengthDelimited, entry.Key.Length);
            writer.Write(entry.Key.Span);
            return;
        }

        if (scan.Source is not ChangesOperation)
        {
            WriteKeyValue(ref writer, field, entry.Key.Span, entry.Version);
            return;
        }

        writer.WriteField((field << 3) | LengthDelimited, EventSize(entry));
        writer.WriteField(1 << 3, entry.Version.IsTombstone ? 1 : 0);
        WriteKeyValue(ref writer, 2, entry.Key.Span, entry.Version);
        if (!entry.Previous.IsTombstone)
        {
            WriteKeyValue(ref writer, 3, entry.Key.Span, entry.Previous);
        }
    }

    private static void WriteKeyValue(ref SliceWriter writer, int field, ReadOnlySpan<byte> key, in KeyVersion version)
    {
        writer.WriteField((field << 3) | LengthDelimited, KeyValueSize(key.Length, version));
        writer.WriteField((1 << 3) | LengthDelimited, key.Length);
        writer.Write(key);
        writer.WriteField(2 << 3, version.CreateRevision);
        writer.WriteField(3 << 3, version.ModRevision);
        writer.WriteField(4 << 3, version.Version);
        writer.WriteField((5 << 3) | LengthDelimited, version.Value.Length);
        writer.Write(version.Value);
        writer.WriteField(6 << 3, version.Lease);
    }

    private static int EventSize(in ScanEntry entry) => NumberSize(entry.Version.IsTombstone ? 1 : 0)
        + FieldSize(KeyValueSize(entry.Key.Length, entry.Version))
        + (entry.Previous.IsTombstone ? 0 : FieldSize(KeyValueSize(entry.Key.Length, entry.Previous)));

    private static int KeyValueSize(int keyBytes, in KeyVersion version) => FieldSize(keyBytes) + NumberSize(version.CreateRevision)
        + NumberSize(version.ModRevision) + NumberSize(version.Version) + FieldSize(version.Value.Length) + NumberSize(version.Lease);

    private static int FieldSize(int length) => NumberSize(length) + length;

    // The size of a varint field: one tag byte, plus one byte per seven bits. A field that is 0 or empty is left out.
    private static int NumberSize(long number) => number == 0 ? 0 : 2 + (BitOperations.Log2((ulong)number) / 7);
}

/// <summary>A writer that keeps only the bytes that fall into one slice (a fixed-size chunk of a streamed response).</summary>
/// <param name="position">Where the first byte written belongs; negative if its entry started in an earlier slice.</param>
internal ref struct SliceWriter(Span<byte> slice, int position)
{
    private const int FieldBytesMax = 11;

    private readonly Span<byte> slice = slice;

    public int Position { get; private set; } = position;

    public void Write(scoped ReadOnlySpan<byte> bytes)
    {
        var from = Math.Max(0, -Position);
        var until = Math.Min(bytes.Length, slice.Length - Position);
        if (from < until)
        {
            bytes[from..until].CopyTo(slice[(Position + from)..]);
        }

        Position += bytes.Length;
    }

    /// <summary>Writes a value, without reading it from disk if none of it falls into the slice.</summary>
    public void Write(scoped in StoredValue value)
    {
        if (Position >= slice.Length || Position + value.Length <= 0)
        {
            Position += value.Length;
        }
        else
        {
            Write(value.Read().Span);
        }
    }

    /// <summary>Writes a tag and a variable-length number, unless the number is 0.</summary>
    public void WriteField(int tag, long number)
    {
        if (number == 0)
        {
            return;
        }

        Span<byte> field = stackalloc byte[FieldBytesMax];
        field[0] = (byte)tag;
        var length = 1;
        var rest = (ulong)number;
        for (; rest >= 0x80; rest >>= 7)
        {
            field[length++] = (byte)(rest | 0x80);
        }

        field[length++] = (byte)rest;
        Write(field[..length]);
    }
}
