using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Backup.Writing;

/// <summary>The archiver's external dependencies, injected so that it behaves the same in a node and in the simulator.</summary>
/// <param name="Url">Distinguishes this archive from others that the cluster has had.</param>
/// <param name="Warn">Receives warnings for the node's log and the cluster's events.</param>
public sealed record ArchiverHost(ILearnerDisk Disk, string Url, Func<Archive> Open, TimeProvider Time, Prng Random, Action<string> Warn)
{
    /// <summary>What the node's settings would restore from this archive.</summary>
    public RestorePoint RestorePoint { get; init; } = new();

    /// <summary>Reads the keys of the automatic restore from this archive; null if they are the archive's own.</summary>
    public Func<ArchiveKeys>? ReadRestoreKeys { get; init; }
}

/// <summary>
/// State shared by the classes that upload a learner's log and base backups to the backup archive (together, the archiver). It belongs to
/// the archiving thread; other threads read only <see cref="Progress"/> and <see cref="ApplyDates"/>.
/// </summary>
internal sealed class ArchiveContext(ArchiverHost host, ArchiveOptions options, RecordRegister register) : IDisposable
{
    private volatile ArchiveProgress progress = new();
    private readonly ObjectSizes sizes = new();
    private Archive? archive;

    public ArchiverHost Host => host;

    public ILearnerDisk Disk => host.Disk;

    public TimeProvider Time => host.Time;

    public ArchiveOptions Options => options;

    /// <summary>Replicates <see cref="Record"/> among the learners through the Paxos log.</summary>
    public RecordRegister Register => register;

    public ByteWriter Scratch { get; } = new();

    /// <summary>When this learner applied each slot: the fallback for batches from leaders before 0.6.0, which have no timestamp.</summary>
    public SlotDates ApplyDates { get; } = new();

    /// <summary>Pairs of overlapping log segments already found to agree, which need not be read again.</summary>
    public HashSet<(SegmentName, SegmentName)> EqualOverlaps { get; set; } = [];

    /// <summary>The learner's position at the start of the current step.</summary>
    public LearnerPosition Position { get; set; } = null!;

    /// <summary>The committed record at the start of the current step.</summary>
    public ArchiveRecord Committed { get; set; } = null!;

    public ArchiveProgress Progress
    {
        get => progress;
        set => progress = value;
    }

    /// <summary>The working copy of the replicated archiving state: which learner uploads, to which timeline, and how far it got.</summary>
    public ArchiveRecord Record
    {
        get => progress.Record;
        set => progress = progress with { Record = value };
    }

    /// <summary>The newest base backup and the end of the archived log.</summary>
    public ArchiveTail Tail
    {
        get => Record.Tail;
        set => Record = Record with { Tail = value };
    }

    public Archive Archive => archive ??= host.Open();

    /// <summary>The current timeline's folder in the archive.</summary>
    public ClusterArchive History => new(Archive, new HistoryId(Position.ClusterId, Record.Timeline)) { Sizes = sizes };

    /// <summary>Closes the archive. Its next use reads keys and credentials again.</summary>
    public void Close()
    {
        archive?.Dispose();
        archive = null;
    }

    public void Dispose() => Close();

    /// <summary>The wall-clock time of a log batch; null for a batch without a timestamp, which changes no key.</summary>
    public DateTimeOffset? FindDate(Slot slot, Batch batch)
    {
        if (batch.ReadDate() is { } date)
        {
            return DateTimeOffset.FromUnixTimeMilliseconds(date.Milliseconds);
        }

        if (batch.ClusterTime > 0)
        {
            return ApplyDates.Find(slot, batch.ClusterTime);
        }

        return null;
    }

    /// <summary>
    /// Checks that the archive's volume is mounted, by looking for the timeline's marker file once that was written (IsEstablished).
    /// Uploads into a bare mount point would be hidden when the volume is back.
    /// </summary>
    /// <exception cref="BackupException">The archive is a folder, and this timeline's marker file is missing.</exception>
    public void CheckMounted()
    {
        if (Record.IsEstablished && Archive.IsFolder && History.FindMarker() is null)
        {
            throw new BackupException(
                $"{Archive.Url} lacks {History.Id.Folder}marker/, which this cluster has written. Mount the archive's volume, the same one "
                + "for every learner. If the archive's files are permanently gone, run 'paxosctl backup now --reinitialize'.");
        }
    }

    public void CountUpload(int bytes) =>
        Progress = Progress with { UploadedBytes = Progress.UploadedBytes + bytes, Failure = bytes > 0 ? null : Progress.Failure };

    public void ReportGap(string sentence)
    {
        Progress = Progress with { GapCount = Progress.GapCount + 1 };
        host.Warn(sentence);
    }
}
