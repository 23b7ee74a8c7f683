using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Paxos.Api.Backups;
using Paxos.Replication;

namespace Paxos.Node.Replication.Source;

/// <summary>Reads the key, revision and size of every version from the stream of an etcd snapshot, and keeps only a few pages.</summary>
internal sealed class SizePages(SourceSizes sizes) : SnapshotPages
{
    // An entry is named by 8 bytes of revision, an underscore, 8 bytes, and a mark if it is a deletion. Its value starts with the key.
    private const int NameBytes = 17;
    private const byte KeyFieldTag = 10;
    private const int LengthBytesMax = 4;
    private const int HeadBytesMax = NameBytes + 2 + LengthBytesMax + SourceSizes.KeyBytesMax;

    // The usual size of the tags, lengths and revisions beside key and value.
    private const int FieldsBytes = 16;
    private const int PendingMax = 100_000;

    // Entries by the offset at which their head ends. It may lie many pages behind their leaf's first page.
    private readonly PriorityQueue<BoltLeafElement, long> pending = new();

    // The current page, behind the bytes before it that a head may need.
    private byte[] window = [];

    protected override void OnPage()
    {
        Array.Resize(ref window, HeadBytesMax + Page.Length);
        window.AsSpan(Page.Length).CopyTo(window);
        Page.CopyTo(window.AsSpan(HeadBytesMax));
        var start = Number * Page.Length;
        if (MemoryMarshal.Read<BoltPageHeader>(Page).Id == Number)
        {
            ListEntries(offset: 0);
        }

        while (pending.TryPeek(out var element, out var end) && end <= start + Page.Length)
        {
            pending.Dequeue();
            var head = window.AsSpan(0, HeadBytesMax + (int)(end - start));
            Add(element, head[^HeadBytesOf(element)..]);
        }
    }

    private static int HeadBytesOf(BoltLeafElement element) => (int)Math.Min((long)element.KeyBytes + element.ValueBytes, HeadBytesMax);

    private void ListEntries(int offset)
    {
        var header = MemoryMarshal.Read<BoltPageHeader>(Page[offset..]);
        var first = offset + BoltFormat.PageHeaderBytes;
        var elements = MemoryMarshal.Cast<byte, BoltLeafElement>(Page[first..]);
        for (var index = 0; header.Kind == BoltPageKind.Leaf && index < Math.Min(header.Count, elements.Length); index++)
        {
            var element = elements[index];
            var position = first + ((long)index * Unsafe.SizeOf<BoltLeafElement>()) + element.Position;
            if (element is { Flags: 0, KeyBytes: NameBytes or (NameBytes + 1) } && pending.Count < PendingMax)
            {
                pending.Enqueue(element, (Number * Page.Length) + position + HeadBytesOf(element));
            }
            else if (offset == 0 && FindInlineLeaf(element, position) is { } inline)
            {
                ListEntries(inline);
            }
        }
    }

    // A small bucket has its only leaf within its parent's, behind a header of two numbers.
    private int? FindInlineLeaf(BoltLeafElement element, long position)
    {
        const int BucketHeaderBytes = 2 * sizeof(long);
        var leaf = position + element.KeyBytes + BucketHeaderBytes;
        var isInline = element is { Flags: BoltLeafElement.BucketFlag, ValueBytes: > BucketHeaderBytes };
        return isInline && leaf + BoltFormat.PageHeaderBytes <= Page.Length ? (int)leaf : null;
    }

    private void Add(BoltLeafElement element, ReadOnlySpan<byte> head)
    {
        var value = head[(int)element.KeyBytes..];
        var lengthBytes = value is [KeyFieldTag, .. var rest] ? rest.IndexOfAnyInRange((byte)0, (byte)0x7F) + 1 : 0;
        if (head[sizeof(long)] != '_' || head[sizeof(long) + 1] != 0 || lengthBytes is 0 or > LengthBytesMax)
        {
            return;
        }

        var length = 0;
        for (var index = lengthBytes; index > 0; index--)
        {
            length = (length << 7) | (value[index] & 0x7F);
        }

        var key = value[(1 + lengthBytes)..];
        var bytes = Math.Max(length, (long)element.ValueBytes - FieldsBytes);
        sizes.Add(key[..Math.Min(length, key.Length)], BinaryPrimitives.ReadInt64BigEndian(head), bytes, element.KeyBytes > NameBytes);
    }
}
