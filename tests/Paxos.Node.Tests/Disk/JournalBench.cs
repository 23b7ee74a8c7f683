using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Disk.Storage;
using Paxos.Primitives;
using Paxos.Testing.Disks;

namespace Paxos.Node.Tests.Disk;

/// <summary>
/// A small journal for tests: its options, records that can be told apart, and what an opening found.
/// </summary>
internal static class JournalBench
{
    public const string FirstSegment = "segment-00000000000000000001";

    public static JournalOptions Options() => new()
    {
        SegmentBytes = SegmentHeader.DataOffset + (3 * 16 * 1024),
        GroupBytesMax = 16 * 1024,
        PrepareStepBytes = 32 * 1024,
        FolderSalt = 77,
        NextRandom = new Prng(1).NextBits,
    };

    /// <summary>Record <paramref name="number"/>: its bytes follow from number and length.</summary>
    public static ReadOnlyMemory<byte> Record(int number, int length)
    {
        var bytes = new byte[length];
        for (var index = 0; index < length; index++)
        {
            bytes[index] = (byte)(1 + ((number * 31) + index) % 255);
        }

        return bytes;
    }

    /// <summary>The summary that goes with record <paramref name="number"/>.</summary>
    public static GroupSummary Summary(int number) => new(
        new SlotRange(new Slot((ulong)number * 10), new Slot(((ulong)number * 10) + 3)),
        new Ballot(0, (ulong)number, 5));

    public static PromiseRecord Promise(ulong round) => new(new Ballot(0, round, 1));

    public static Envelope Message(ulong number) =>
        new(new NodeId("a1", Role.Acceptor), new NodeId("p1", Role.Proposer), number, 0, new ProgressRequest());

    public static void Append(Journal journal, int number, int length) =>
        Assert.True(journal.TryAppend([Record(number, length)], Summary(number), essential: false));

    /// <summary>As <see cref="Append"/>, with a record that a role could have written.</summary>
    public static void AppendVote(Journal journal, int number, int length)
    {
        var summary = Summary(number);
        var batch = Batch.Of(1, [new Execute(new SessionId(1), 1, 1, new byte[length])]);
        var vote = new VoteRecord(summary.HighestBallot, summary.Slots!.Value.First, batch, Slot.None);
        Assert.True(journal.TryAppend([RecordCodec.Encode(vote)], summary, essential: false));
    }

    /// <summary>Opens, and takes a quarantine for a failed test.</summary>
    public static Found Open(IDisk disk, JournalOptions? options = null)
    {
        var opening = Journal.Open(disk, options ?? Options());
        var opened = opening as JournalOpenResult.Opened;
        Assert.True(opened is not null, (opening as JournalOpenResult.Quarantined)?.Reason);
        return new Found(opened.Journal, [.. opened.Groups], opened.TornBytes);
    }

    /// <summary>What a start has found, with the journal's records read at once and put behind the others.</summary>
    public static RecoveredRole ReadWhole(this RecoveredRole recovered) =>
        recovered with { Records = [.. recovered.Records, .. recovered.JournalRecords] };

    /// <summary>The reason of the quarantine; fails when there is none.</summary>
    public static string Quarantine(IDisk disk, JournalOptions? options = null) =>
        Assert.IsType<JournalOpenResult.Quarantined>(Journal.Open(disk, options ?? Options())).Reason;

    /// <summary>A new journal with one record per length, closed without a seal.</summary>
    public static BlockDisk Written(params int[] lengths)
    {
        var disk = new BlockDisk();
        using var journal = Open(disk).Journal;
        for (var index = 0; index < lengths.Length; index++)
        {
            Append(journal, index + 1, lengths[index]);
        }

        return disk;
    }

    /// <summary>Where the group <paramref name="number"/> of a journal from <see cref="Written"/> starts.</summary>
    public static int OffsetOf(int number, params int[] lengths) =>
        SegmentHeader.DataOffset + lengths.Take(number - 1).Sum(GroupBytes);

    /// <summary>Bytes that a group of one record takes.</summary>
    public static int GroupBytes(int length) => Blocks.RoundUp(UsedBytes(length));

    /// <summary>The same without the padding.</summary>
    public static int UsedBytes(int length) => GroupHeader.Size + GroupBody.RecordOverhead + length;

    /// <summary>Flips one bit.</summary>
    public static void Flip(BlockDisk disk, string name, int offset, int bit = 0) => disk.Damage(name, bytes =>
    {
        bytes[offset] ^= (byte)(1 << bit);
        return bytes;
    });

    public sealed record Found(Journal Journal, IReadOnlyList<RecoveredGroup> Groups, long TornBytes)
    {
        /// <summary>The groups that can no longer be read.</summary>
        public IEnumerable<RecoveredGroup.Faulty> Faulty => Groups.OfType<RecoveredGroup.Faulty>();

        /// <summary>The records of the intact groups that are no seals.</summary>
        public List<byte[]> Records =>
            Groups.OfType<RecoveredGroup.Intact>()
                .SelectMany(group => group.Records)
                .Select(record => record.ToArray())
                .ToList();

        /// <summary>Checks that exactly these records were found, in this order.</summary>
        public void AssertRecords(params (int Number, int Length)[] expected) =>
            Assert.Equal(expected.Select(one => Record(one.Number, one.Length).ToArray()), Records);
    }
}
