using Google.Protobuf;
using Paxos.Node.Protos;

namespace Paxos.Api.Backups;

/// <summary>Reads the snapshot format of nodes before version 0.3.0: length-prefixed protobuf entries, defined in snapshot.proto.</summary>
internal static class LegacySnapshotReader
{
    private const int LengthBytesMax = 5;

    /// <summary>Whether the file starts with the protobuf bytes of a version 1 header: length, tag, length, tag, 1.</summary>
    public static bool Recognizes(FileRegion file) => file.Slice(0, Math.Min(5, file.Length)).Read() is [_, 0x0A, _, 0x08, 1];

    /// <param name="reportProgress">Receives the number of bytes that were just read.</param>
    public static BackupIndex Read(FileRegion file, Action<int> reportProgress, bool keepsHistory)
    {
        List<SavedChange>? changes = keepsHistory ? [] : null;
        var index = new BackupIndex(bytes => SnapshotEntry.Parser.ParseFrom(bytes).KeyValue) { Bytes = file.Length, Changes = changes };
        for (var offset = 0L; offset < file.Length;)
        {
            using var lengthPrefix = new CodedInputStream(file.Slice(offset, Math.Min(LengthBytesMax, file.Length - offset)).Read());
            var length = lengthPrefix.ReadLength();
            var region = file.Slice(offset + lengthPrefix.Position, length);
            var bytes = region.Read();
            index.AddToChecksum(bytes);
            switch (SnapshotEntry.Parser.ParseFrom(bytes))
            {
                case { Head: { } head } when offset == 0:
                    index.Head.MergeFrom(head);
                    break;
                case { Lease: { } lease }:
                    index.AddLease(lease);
                    break;
                case { KeyValue: { Key.IsEmpty: false } pair }:
                    index.Keys[pair.Key] = new SavedKey(region, pair.Lease);
                    changes?.Add(new SavedChange(pair.Key, pair.ModRevision, region));
                    break;
                case { End: { } end } when end.Keys == index.Keys.Count && end.Leases == index.Leases.Count:
                    // The file has each key's newest version, in the order of the keys.
                    changes?.Sort((one, other) => (one.Revision, one.Place?.Offset).CompareTo((other.Revision, other.Place?.Offset)));
                    index.CompactRevision = index.Head.Revision;
                    return index;
                default:
                    throw new InvalidDataException($"the entry at byte {offset} is inconsistent with the earlier entries");
            }

            offset += lengthPrefix.Position + length;
            reportProgress(length);
        }

        throw new InvalidDataException("it is cut off");
    }
}
