using Paxos.Consensus.Messages;
using Paxos.Disk.Segments;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Disk.Journals;

/// <summary>
/// An item of the journal's write queue: records that become durable together, and the messages that wait for them. Queued entries are
/// written in groups (group commit). Metadata records go to the superblock file instead of the journal.
/// </summary>
internal sealed class JournalEntry
{
    public List<DurableRecord> Records { get; } = [];

    /// <summary>The records as bytes for the journal; none when the entry is for the superblock.</summary>
    public List<GatherList> Encoded { get; } = [];

    public long Bytes { get; private set; }

    /// <summary>Whether the entry may use the spare segment of a full disk: promises may, votes may not.</summary>
    public bool IsEssential { get; private set; } = true;

    /// <summary>Whether the entry is one record that is kept in the superblock.</summary>
    public bool IsForSuperblock => Encoded.Count == 0;

    /// <summary>Messages to send once the records are durable.</summary>
    public List<Envelope> Messages { get; set; } = [];

    /// <summary>
    /// Splits records into as few entries as the size of a group allows. A record for the superblock is an entry of its own.
    /// </summary>
    /// <param name="records">At least one.</param>
    /// <param name="bytesMax">The maximum size of a group in bytes.</param>
    /// <exception cref="ArgumentException">A record does not fit in a group.</exception>
    public static List<JournalEntry> Split(IReadOnlyList<DurableRecord> records, int bytesMax)
    {
        var entries = new List<JournalEntry>();
        foreach (var record in records)
        {
            if (record is IdentityRecord or TrimRecord or KnownPositionsRecord or QuarantineRecord or ClusterVersionRecord)
            {
                entries.Add(new JournalEntry { Records = { record } });
                continue;
            }

            var writer = new ByteWriter { Gathers = true };
            RecordCodec.Write(writer, record);
            var encoded = writer.Gather();
            var bytes = GroupBody.RecordOverhead + encoded.Length;
            if (bytes > bytesMax)
            {
                throw new ArgumentException($"A record must have at most {bytesMax} bytes. A {record.GetType().Name} has {bytes}.");
            }

            if (entries.Count == 0 || entries[^1].IsForSuperblock || entries[^1].Bytes + bytes > bytesMax)
            {
                entries.Add(new JournalEntry());
            }

            entries[^1].Add(record, encoded, bytes);
        }

        return entries;
    }

    private void Add(DurableRecord record, GatherList encoded, int bytes)
    {
        Records.Add(record);
        Encoded.Add(encoded);
        Bytes += bytes;
        IsEssential &= record is not (VoteRecord or ChosenRecord or SeparatedChosenRecord);
    }
}

/// <summary>The entries of one group commit.</summary>
internal sealed class JournalGroup(bool isEssential)
{
    /// <summary>The oldest entries that wait, as many as fit.</summary>
    public List<JournalEntry> Entries { get; } = [];

    /// <summary>Whether the group may use the spare segment, because an essential entry is in or behind it.</summary>
    public bool IsEssential => isEssential;

    /// <summary>The records that go into the journal, in order.</summary>
    public List<DurableRecord> JournalRecords { get; } = [];

    public List<GatherList> Encoded { get; } = [];

    public void Add(JournalEntry entry)
    {
        Entries.Add(entry);
        for (var index = 0; index < entry.Encoded.Count; index++)
        {
            JournalRecords.Add(entry.Records[index]);
            Encoded.Add(entry.Encoded[index]);
        }
    }
}
