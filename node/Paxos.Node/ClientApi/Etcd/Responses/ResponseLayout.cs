using System.Security.Cryptography;
using System.Text;
using Google.Protobuf;
using Paxos.Primitives.Encoding;
using KeyValue = Paxos.Store.KeyValue;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// The fixed bytes of a response, between which entries are streamed. The response is serialized like a small one, with a marker in place
/// of each range scan's entries (keys or events), and then split at the markers. So small and large responses share one encoder, for gRPC
/// and for JSON.
/// </summary>
/// <param name="Pieces">One more than there are markers: the entries of a scan come between two pieces.</param>
internal sealed record ResponseLayout(IReadOnlyList<ReadOnlyMemory<byte>> Pieces)
{
    private const int WireTypeMask = 7;
    private const int LengthDelimited = 2;

    /// <summary>The placeholder: a random key, so that it cannot collide with stored data.</summary>
    public static KeyValue Marker { get; } = new(RandomNumberGenerator.GetBytes(24), default, 0, 0, 0);

    public static ResponseLayout ForJson(IMessage response, EntryFormat entries)
    {
        var marker = JsonMessages.Write(writer => entries.WriteJson(writer, entries.Marker.Memory));
        return new([.. JsonMessages.Format(response).Split(marker).Select(text => Encoding.UTF8.GetBytes(text))]);
    }

    /// <param name="lengths">For each marker, the encoded length of the entries that will replace it.</param>
    public static ResponseLayout ForProtobuf(IMessage response, EntryFormat entries, IEnumerable<long> lengths)
    {
        var parts = new List<ReadOnlyMemory<byte>?>();
        SplitMessage(response.ToByteArray(), entries.Marker.ToByteArray(), new Queue<long>(lengths), parts);
        var pieces = new List<ReadOnlyMemory<byte>>();
        var piece = new List<ReadOnlyMemory<byte>>();
        foreach (var part in parts.Append(null))
        {
            if (part is { } bytes)
            {
                piece.Add(bytes);
                continue;
            }

            pieces.Add(piece is [var only] ? only : Join(piece));
            piece.Clear();
        }

        return new ResponseLayout(pieces);
    }

    private static byte[] Join(List<ReadOnlyMemory<byte>> parts)
    {
        var joined = new byte[parts.Sum(part => part.Length)];
        var offset = 0;
        foreach (var part in parts)
        {
            part.CopyTo(joined.AsMemory(offset));
            offset += part.Length;
        }

        return joined;
    }

    // Appends the message's bytes to parts, with null for each marker, and returns its final length. The length prefixes of enclosing
    // messages are rewritten to include the streamed entries. etcd's responses have only varint and length-delimited fields.
    private static long SplitMessage(ReadOnlyMemory<byte> message, byte[] marker, Queue<long> lengths, List<ReadOnlyMemory<byte>?> parts)
    {
        var reader = new ByteReader(message);
        var copiedUntil = 0;
        var length = 0L;
        while (reader.Remaining > 0)
        {
            var start = message.Length - reader.Remaining;
            var tag = reader.Varint();
            if ((tag & WireTypeMask) != LengthDelimited)
            {
                reader.Varint();
            }
            else if (reader.Bytes() is var content && content.Span.IndexOf(marker) >= 0)
            {
                parts.Add(message[copiedUntil..start]);
                length += start - copiedUntil + SplitField(tag, content, marker, lengths, parts);
                copiedUntil = message.Length - reader.Remaining;
            }
        }

        parts.Add(message[copiedUntil..]);
        return length + message.Length - copiedUntil;
    }

    private static long SplitField(
        ulong tag, ReadOnlyMemory<byte> content, byte[] marker, Queue<long> lengths, List<ReadOnlyMemory<byte>?> parts)
    {
        var headerIndex = parts.Count;
        parts.Add(null);
        if (content.Length == marker.Length)
        {
            return lengths.Dequeue();
        }

        var length = SplitMessage(content, marker, lengths, parts);
        var fieldHeader = new ByteWriter().Varint(tag).Varint((ulong)length).Finish();
        parts[headerIndex] = fieldHeader;
        return fieldHeader.Length + length;
    }
}
