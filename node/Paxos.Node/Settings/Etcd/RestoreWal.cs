using System.Buffers.Binary;
using System.Text.Json;
using Google.Protobuf;

namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// Reads the member list from the WAL that etcd's snapshot restore writes, which starts with one Raft ConfChange entry per member. Only the
/// WAL is reliable in all versions: in 3.4 the database still lists the members from before the restore.
/// </summary>
internal static class RestoreWal
{
    private const int HeadBytes = 1 << 20;
    private const ulong EntryRecord = 2;
    private const ulong ConfChangeEntry = 1;

    /// <summary>Each member with its first peer URL, by name.</summary>
    public static List<(string Name, string Url)> ReadMembers(string path)
    {
        using var file = File.OpenRead(path);
        var head = new byte[HeadBytes];
        var length = file.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);

        // Protobuf field numbers: Record has 1 = type, 3 = data; Entry has 1 = type, 2 = term, 4 = data; ConfChange has 4 = context, which
        // is the member as JSON.
        return [.. SplitRecords(head, length).Select(ReadFields)
            .Where(record => record.Numbers.GetValueOrDefault(1) == EntryRecord).Select(record => ReadFields(record.Bytes[3]))
            .TakeWhile(entry => entry.Numbers.GetValueOrDefault(1) == ConfChangeEntry && entry.Numbers.GetValueOrDefault(2) == 1)
            .Select(entry => ParseMember(ReadFields(entry.Bytes[4]).Bytes[4]))
            .OrderBy(member => member.Name, StringComparer.Ordinal)];
    }

    // Each record has an 8-byte header with its length in the low 7 bytes, and is padded to a multiple of 8. Length 0 ends the file.
    private static IEnumerable<byte[]> SplitRecords(byte[] wal, int length)
    {
        for (var offset = 0; offset + sizeof(long) <= length;)
        {
            var size = BinaryPrimitives.ReadInt64LittleEndian(wal.AsSpan(offset)) & ((1L << 56) - 1);
            offset += sizeof(long);
            if (size == 0 || size > length - offset)
            {
                yield break;
            }

            yield return wal[offset..(offset + (int)size)];
            offset += ((int)size + 7) & ~7;
        }
    }

    private static (Dictionary<int, ulong> Numbers, Dictionary<int, byte[]> Bytes) ReadFields(byte[] message)
    {
        var numbers = new Dictionary<int, ulong>();
        var bytes = new Dictionary<int, byte[]>();
        using var input = new CodedInputStream(message);
        while (input.ReadTag() is > 0 and var tag)
        {
            if (WireFormat.GetTagWireType(tag) == WireFormat.WireType.Varint)
            {
                numbers[WireFormat.GetTagFieldNumber(tag)] = input.ReadUInt64();
            }
            else
            {
                bytes[WireFormat.GetTagFieldNumber(tag)] = input.ReadBytes().ToByteArray();
            }
        }

        return (numbers, bytes);
    }

    private static (string Name, string Url) ParseMember(byte[] json)
    {
        using var document = JsonDocument.Parse(json);
        var member = document.RootElement;
        return (member.GetProperty("name").GetString() ?? "", member.GetProperty("peerURLs")[0].GetString() ?? "");
    }
}
