using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Protocol;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>What an archiver gets from outside, so that it decides the same in a node and in the simulator.</summary>
/// <param name="Url">Tells this archive from others that the cluster has had.</param>
/// <param name="Warn">Takes sentences for the log and the cluster's events.</param>
public sealed record ArchiverHost(ILearnerDisk Disk, string Url, Func<Archive> Open, TimeProvider Time, Prng Random, Action<string> Warn);

/// <summary>What the parts of one archiver share. Other threads read only <see cref="Progress"/> and <see cref="ApplyDates"/>.</summary>
internal sealed class ArchiveContext(ArchiverHost host, ArchiveOptions options, RecordRegister register) : IDisposable
{
    private volatile ArchiveProgress progress = new();
    private Archive? archive;

    public ArchiverHost Host => host;

    public ILearnerDisk Disk => host.Disk;

    public TimeProvider Time => host.Time;

    public ArchiveOptions Options => options;

    public RecordRegister Register => register;

    public ByteWriter Scratch { get; } = new();

    /// <summary>For the batches of a leader before 0.6.0, which have no date.</summary>
    public SlotDates ApplyDates { get; } = new();

    /// <inheritdoc cref="ArchiveAudit.EqualOverlaps"/>
    public HashSet<(SegmentName, SegmentName)> EqualOverlaps { get; set; } = [];

    /// <summary>As it was when this step began.</summary>
    public LearnerPosition Position { get; set; } = null!;

    public ArchiveProgress Progress
    {
        get => progress;
        set => progress = value;
    }

    public ArchiveRecord Record
    {
        get => progress.Record;
        set => progress = progress with { Record = value };
    }

    public ArchiveTail Tail
    {
        get => Record.Tail;
        set => Record = Record with { Tail = value };
    }

    public Archive Archive => archive ??= host.Open();

    public ClusterArchive History => Archive.Of(new HistoryId(Position.ClusterId, Record.Timeline));

    /// <summary>Closes the archive. Its next use reads keys and credentials anew.</summary>
    public void Close()
    {
        archive?.Dispose();
        archive = null;
    }

    public void Dispose() => Close();

    /// <summary>The date of a batch; null for one that bears no time, which changes no key.</summary>
    public DateTimeOffset? FindDate(Slot slot, Batch batch) =>
        batch.ReadDate() is { } date ? DateTimeOffset.FromUnixTimeMilliseconds(date.Milliseconds)
        : batch.ClusterTime > 0 ? ApplyDates.Find(slot, batch.ClusterTime)
        : null;

    /// <summary>Keeps uploads out of the bare mount point, where they would be hidden once the volume is back.</summary>
    /// <exception cref="BackupException">The archive is a folder that has lost this history's marker.</exception>
    public void CheckMounted()
    {
        if (Record.IsEstablished && Archive.IsFolder && History.FindMarker() is null)
        {
            throw new BackupException(
                $"{Archive.Url} lacks {History.Id.Folder}marker/, which this cluster has written. Mount the archive's volume, the same "
                + "one for every learner. If it was emptied for good, run 'paxosctl backup now --reinitialize'.");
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
