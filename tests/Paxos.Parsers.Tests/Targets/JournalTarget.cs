using System.Buffers.Binary;
using System.IO.Hashing;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Node.Tests.Disk;
using Paxos.Parsers.Tests.Inputs;
using Paxos.Testing.Disks;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>
/// Two segments of a journal, as <see cref="ZeroRuns"/>. Bit 0 of the first byte makes the checksums fit, so that the fields after them
/// are reached; bit 1 opens the journal as one that is not synced. Without fitted checksums, a group that is read must be one that was
/// written. A journal that opens must keep what it has shown, and take another group.
/// </summary>
internal sealed class JournalTarget : ParserTarget
{
    private const int SegmentBytes = SegmentHeader.DataOffset + (4 * Blocks.Size);
    private const int Groups = 6;
    private const int HashBytes = 16;

    // Places in the headers, as docs/internals/disk-format.md has them.
    private const int SegmentHashAt = 84;
    private const int BodyLengthAt = 112;
    private const int BodyHashAt = 116;

    private readonly string[] names;

    public JournalTarget()
    {
        var disk = new BlockDisk();
        using (var journal = JournalBench.Open(disk, Options(isSynced: true)).Journal)
        {
            for (var number = 1; number <= Groups; number++)
            {
                Assert.True(journal.TryAppend([.. RecordsOf(number)], JournalBench.Summary(number), essential: false));
            }
        }

        names = [.. disk.List().Where(SegmentFile.IsSegment)];
        var packed = ZeroRuns.Pack([.. names.SelectMany(disk.ContentOf)]);
        Samples = [.. Enumerable.Range(0, 4).Select(variant => (byte[])[(byte)variant, .. packed])];
    }

    public override IReadOnlyList<byte[]> Samples { get; }

    protected override bool Read(byte[] input)
    {
        var (variant, packed) = input is [var first, .. var rest] ? (first, rest) : ((byte)0, []);
        var isForged = (variant & 1) != 0;
        var options = Options(isSynced: (variant & 2) == 0);
        var disk = new BlockDisk();
        foreach (var (name, segment) in names.Zip(ZeroRuns.Unpack(packed, names.Length * SegmentBytes).Chunk(SegmentBytes)))
        {
            // Both copies of the header are read whatever the length, and the disk in memory allows no read past a file's end.
            using var file = disk.Create(name);
            file.Allocate(SegmentHeader.DataOffset);
            file.Write(0, isForged ? FitHashes(segment) : segment);
        }

        switch (Parse<JournalOpenResult, DataFolderException>(() => Journal.Open(disk, options)))
        {
            case JournalOpenResult.Opened opened:
                CheckOpened(disk, options, opened, isForged);
                return true;
            case JournalOpenResult.Quarantined quarantined:
                Assert.EndsWith(".", quarantined.Reason, StringComparison.Ordinal);
                return false;
            default:
                return false;
        }
    }

    private static JournalOptions Options(bool isSynced) =>
        JournalBench.Options() with { SegmentBytes = SegmentBytes, GroupBytesMax = 2 * Blocks.Size, SyncEachGroup = isSynced };

    private static ReadOnlyMemory<byte>[] RecordsOf(int number) =>
        [.. Enumerable.Range(1, 1 + (number % 2)).Select(index => JournalBench.Record(number, 5 * index))];

    private static void CheckOpened(BlockDisk disk, JournalOptions options, JournalOpenResult.Opened opened, bool isForged)
    {
        JournalBench.Found found;
        using (var journal = opened.Journal)
        {
            found = new JournalBench.Found(journal, [.. opened.Groups], opened.TornBytes);
            JournalBench.Append(journal, number: 99, length: 10);
        }

        if (!isForged)
        {
            Assert.Equal(Enumerable.Range(1, found.Groups.Count), found.Groups.Select(group => (int)group.Sequence));
            foreach (var group in found.Groups.OfType<RecoveredGroup.Intact>().Where(group => group.Records.Count > 0))
            {
                Assert.Equal(RecordsOf((int)group.Sequence).Select(ToBytes), group.Records.Select(ToBytes));
            }
        }

        var again = JournalBench.Open(disk, options);
        again.Journal.Dispose();
        Assert.Equal(found.Records.Append(JournalBench.Record(99, 10).ToArray()), again.Records);
    }

    private static byte[] ToBytes(ReadOnlyMemory<byte> record) => record.ToArray();

    private static byte[] FitHashes(byte[] segment)
    {
        for (var offset = 0; offset + Blocks.Size <= segment.Length; offset += Blocks.Size)
        {
            var block = segment.AsSpan(offset);
            if (offset < SegmentHeader.DataOffset)
            {
                Hash(block[..SegmentHashAt], block[SegmentHashAt..]);
            }
            else if (block.StartsWith("PX"u8))
            {
                var body = Math.Clamp(BinaryPrimitives.ReadInt32LittleEndian(block[BodyLengthAt..]), 0, block.Length - GroupHeader.Size);
                Hash(block.Slice(GroupHeader.Size, body), block[BodyHashAt..]);
                Hash(block[..(GroupHeader.Size - HashBytes)], block[(GroupHeader.Size - HashBytes)..]);
            }
        }

        return segment;
    }

    private static void Hash(ReadOnlySpan<byte> bytes, Span<byte> target) =>
        BinaryPrimitives.WriteUInt128LittleEndian(target, XxHash128.HashToUInt128(bytes));
}
