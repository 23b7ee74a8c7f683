using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;

namespace Paxos.Backup.Writing;

/// <summary>
/// The replicated state of archiving. The learner elected to upload (the uploader) writes it to the log, and the other learners read it
/// there.
/// </summary>
public sealed record ArchiveRecord
{
    /// <summary>Incremented with each change; 0 until the first record is committed to the Paxos log.</summary>
    public ulong Version { get; init; }

    /// <summary>The random ID of the process that wrote this version.</summary>
    public ulong Author { get; init; }

    /// <summary>The learner that uploads; empty if none is named.</summary>
    public string Uploader { get; init; } = "";

    /// <summary>The timeline being archived. As in PostgreSQL, a new one starts when the log diverges.</summary>
    public uint Timeline { get; init; }

    /// <summary>
    /// The archive object that records the timeline's start and parent. It is committed to the Paxos log before it is written to the
    /// archive, so that the next uploader continues the same timeline.
    /// </summary>
    public HistoryMarker? Marker { get; init; }

    /// <summary>Whether the marker was written to the archive.</summary>
    public bool IsEstablished { get; init; }

    /// <summary>The state that the cluster was restored from; null if it started empty, or no learner remembers it.</summary>
    public Origin? RestoredFrom { get; init; }

    /// <summary>The ID of another cluster whose backups were in the archive when this cluster started empty; 0 if there was none.</summary>
    public ulong OtherCluster { get; init; }

    /// <summary>The newest base backup and the end of the archived log.</summary>
    public ArchiveTail Tail { get; init; } = ArchiveTail.Empty;

    /// <summary>The result of the last full verification.</summary>
    public CheckName? Verified { get; init; }

    /// <summary>A later verification that is still running or did not complete.</summary>
    public CheckName? Unfinished { get; init; }

    /// <summary>Why the uploader cannot use the archive; empty if it can.</summary>
    public string Failure { get; init; } = "";

    /// <summary>
    /// What is wrong with the uploader's own disk; empty if nothing is. While it is set, another learner should take over.
    /// </summary>
    public string Obstacle { get; init; } = "";

    /// <summary>What a restore would meet, by the uploader's last review; null before the first, and from versions up to 0.6.0.</summary>
    internal ArchiveVerdict? Verdict { get; init; }

    /// <summary>A later version may append fields, which are ignored.</summary>
    /// <exception cref="EncodingException">The bytes are not a valid record.</exception>
    internal static ArchiveRecord Read(ref ByteReader reader) => new()
    {
        Version = reader.Varint(),
        Author = reader.Fixed64(),
        Uploader = reader.Text(),
        Timeline = reader.Fixed32(),
        Marker = HistoryMarker.Parse(reader.Text()),
        IsEstablished = reader.Boolean(),
        RestoredFrom = reader.Boolean()
            ? new Origin(reader.Fixed64(), new(reader.Varint()), reader.SignedVarint(), reader.Fixed64(), reader.SignedVarint())
            : null,
        OtherCluster = reader.Fixed64(),
        Tail = ReadTail(ref reader),
        Verified = CheckName.Parse(reader.Text()),
        Unfinished = CheckName.Parse(reader.Text()),
        Failure = reader.Text(),
        Obstacle = reader.Text(),
        Verdict = reader.Remaining > 0 && reader.Boolean() ? ArchiveVerdict.Read(ref reader) : null,
    };

    internal ByteWriter Write(ByteWriter writer)
    {
        writer.Varint(Version).Fixed64(Author).Text(Uploader).Fixed32(Timeline).Text($"{Marker}").Boolean(IsEstablished);
        writer.Boolean(RestoredFrom is not null);
        if (RestoredFrom is var (clusterId, slot, revision, hash, nextRevision))
        {
            writer.Fixed64(clusterId).Varint(slot.Number).SignedVarint(revision).Fixed64(hash).SignedVarint(nextRevision);
        }

        writer.Fixed64(OtherCluster);
        writer.Text($"{Tail.Base}").Varint(Tail.Start.Number).Varint(Tail.End.Number).Fixed64(Tail.Hash.Value);
        writer.Varint(NameFields.Of(Tail.Date)).SignedVarint(Tail.LogBytes).SignedVarint(Tail.ClusterTime);
        writer.Boolean(Tail.IsRestarted).Boolean(Tail.IsDamaged);
        writer.Text($"{Verified}").Text($"{Unfinished}").Text(Failure).Text(Obstacle).Boolean(Verdict is not null);
        return Verdict?.Write(writer) ?? writer;
    }

    private static ArchiveTail ReadTail(ref ByteReader reader) => new(
        BaseName.Parse(reader.Text()),
        new Slot(reader.Varint()),
        new Slot(reader.Varint()),
        new ChainHash(reader.Fixed64()),
        NameFields.ToDate(reader.Varint()) ?? throw new EncodingException("The timestamp of the last archived log entry is out of range."),
        reader.SignedVarint())
    {
        ClusterTime = reader.SignedVarint(),
        IsRestarted = reader.Boolean(),
        IsDamaged = reader.Boolean(),
    };
}
