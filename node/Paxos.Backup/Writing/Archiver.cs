using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Copies a learner's log and snapshots to the archive, a few objects at each step. It remembers nothing that the archive does not say, so
/// it may be killed at any moment, and two at once only upload some slots twice. It has no thread of its own.
/// </summary>
public sealed class Archiver(ILearnerDisk disk, Func<Archive> open, ArchiveOptions options, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan RetentionInterval = TimeSpan.FromHours(1);

    private readonly ByteWriter scratch = new();
    private volatile ArchiveProgress progress = new();
    private Archive? archive;
    private ClusterArchive cluster = null!;
    private BaseUpload? upload;
    private IEnumerator<string>? deletions;
    private long refreshedAt;
    private long? listedAt;
    private long? uploadedAt;
    private long? retainedAt;
    private long? stalledSince;
    private bool hasTakenOver;
    private bool isRestarted;
    private ulong wanted;
    private Slot damagedSnapshot;

    public ArchiveProgress Progress => progress;

    private ArchiveTail Tail
    {
        get => progress.Tail!;
        set => progress = progress with { Tail = value };
    }

    private Slot Wanted => new(Volatile.Read(ref wanted));

    private bool IsBaseWanted => Wanted > (Tail.Base?.Slot ?? Slot.None);

    /// <summary>Asks for a base that holds a slot. Any thread may call it.</summary>
    public void RequestBase(Slot least) => Volatile.Write(ref wanted, Math.Max(Wanted.Number, least.Number));

    /// <param name="isLast">Whether the learner is about to stop, so that only the log counts, and at once.</param>
    /// <returns>Whether it has done something, and more may be due.</returns>
    /// <exception cref="BackupException">The archive fails. The next step opens it anew.</exception>
    public bool Step(bool isLast = false)
    {
        if (disk.Position is not { } position)
        {
            return false;
        }

        try
        {
            if (archive is null || time.GetElapsedTime(refreshedAt) >= options.RefreshInterval)
            {
                Refresh(position);
            }

            if (position.StoreBytes == 0 || !(DecideWhoUploads(position) || isLast))
            {
                return false;
            }

            var hasWritten = WriteSegment(position, isUrgent: isLast || IsBaseWanted || upload?.HasAllParts == true);
            return isLast ? hasWritten : WriteBase(position) || DeleteOld() || hasWritten;
        }
        catch (BackupException)
        {
            Close();
            throw;
        }
    }

    public void Dispose()
    {
        Close();
        upload?.Dispose();
    }

    private bool HasPassed(long? since, TimeSpan duration) => since is not { } start || time.GetElapsedTime(start) >= duration;

    private void Close()
    {
        deletions?.Dispose();
        archive?.Dispose();
        (archive, deletions) = (null, null);
    }

    private void Refresh(LearnerPosition position)
    {
        Close();
        archive = open();
        cluster = archive.Of(position.ClusterId);
        var bases = cluster.ListBases();
        var tail = bases is [.., var newest] && IsReadable(newest) ? ArchiveTail.Empty.With(newest) : ArchiveTail.Empty;
        tail = cluster.ListSegments(bases.LastOrDefault()?.Slot ?? Slot.None).Aggregate(tail, (known, name) => known.With(name));

        // A new beginning that has no segment yet would be counted as a gap again.
        var isAhead = isRestarted && Tail.End > tail.End;
        (tail, isRestarted) = (isAhead ? tail.Restart(Tail.End, Tail.Hash) : tail, isAhead);
        progress = progress with { Tail = tail, Bases = bases, Checks = cluster.ListChecks() };
        listedAt = refreshedAt = time.GetTimestamp();
    }

    // A base that is damaged or has another key restores nothing with this learner's keys, so a new one takes its place.
    private bool IsReadable(BaseName name)
    {
        try
        {
            return cluster.ReadManifest(name).Slot == name.Slot;
        }
        catch (BackupException failure) when (failure.InnerException is null)
        {
            return false;
        }
    }

    // Returns whether another learner has added something.
    private bool ListNewSegments()
    {
        var before = Tail;
        Tail = cluster.ListSegments(before.End.Next).Aggregate(before, (known, name) => known.With(name));
        listedAt = time.GetTimestamp();
        if (Tail.End > before.End)
        {
            (hasTakenOver, isRestarted, stalledSince) = (false, false, null);
        }

        return Tail.End > before.End;
    }

    private bool DecideWhoUploads(LearnerPosition position)
    {
        var isPending = position.AppliedTo > Tail.End;
        if (!position.IsFirst && !hasTakenOver && HasPassed(listedAt, options.Interval / 2) && (isPending || Tail.NeedsBase))
        {
            ListNewSegments();
            if (Tail.NeedsBase)
            {
                Refresh(position);
            }

            hasTakenOver = position.AppliedTo > Tail.End && stalledSince is not null && HasPassed(stalledSince, 2 * options.Interval);
        }

        stalledSince = position.AppliedTo > Tail.End ? stalledSince ?? time.GetTimestamp() : null;
        disk.Dates.ForgetBefore(Slot.Min(Tail.End, upload?.Manifest.Slot ?? position.Snapshot));
        progress = progress with { IsUploader = position.IsFirst || hasTakenOver, BasePercent = upload?.Percent };
        return progress.IsUploader || IsBaseWanted || upload is not null;
    }

    private bool WriteSegment(LearnerPosition position, bool isUrgent)
    {
        if (position.AppliedTo <= Tail.End
            || !(isUrgent || HasPassed(uploadedAt, options.Interval) || disk.MeasureLogAfter(Tail.End) >= ClusterArchive.ObjectBytes))
        {
            return false;
        }

        if (ListNewSegments())
        {
            return true;
        }

        if (Tail.End == Slot.None || disk.ReadLog(Tail.End.Next, ClusterArchive.ObjectBytes) is not { } batches)
        {
            Restart(position);
            return true;
        }

        var (dated, hash, date) = (new List<DatedBatch>(), Tail.Hash, Tail.Date);
        for (var slot = Tail.End.Next; dated.Count < batches.Count && slot <= position.AppliedTo; slot = slot.Next)
        {
            var batch = batches[dated.Count];
            date = disk.Dates.Find(slot, batch.ClusterTime) is { } found && found > date && !batch.IsNoop ? found : date;
            hash = hash.With(slot, batch);
            dated.Add(new DatedBatch(slot, date, batch));
        }

        if (dated.Count > 0)
        {
            var name = new SegmentName(dated[0].Slot, dated[^1].Slot, date, dated.Sum(it => it.Batch.Bytes.Length), hash, isRestarted);
            var startedAt = time.GetTimestamp();
            Count(cluster.WriteSegment(name, dated, scratch));
            (Tail, uploadedAt, isRestarted, stalledSince) = (Tail.With(name), startedAt, false, null);
        }

        return dated.Count > 0;
    }

    // The newest snapshot saves writing another one, and its parts may be there from before a restart.
    private void Restart(LearnerPosition position)
    {
        var isUsable = position.Snapshot > Slot.Max(Tail.End, damagedSnapshot) && disk.ReadLog(position.Snapshot.Next, 1) is not null;
        using var snapshot = isUsable ? disk.OpenSnapshot(position.Snapshot) : null;
        var (slot, hash) = snapshot is { Manifest: var it } ? (it.Slot, it.ChainHash) : (position.AppliedTo, position.Hash);
        if (Tail.End > Slot.None)
        {
            progress = progress with { Gap = new SlotRange(Tail.End.Next, slot), GapCount = progress.GapCount + 1 };
        }

        (Tail, isRestarted) = (Tail.Restart(slot, hash), true);
    }

    private bool WriteBase(LearnerPosition position)
    {
        if (upload is null)
        {
            return BeginBase(position);
        }

        try
        {
            if (!upload.HasAllParts)
            {
                Count(upload.WriteNextPart(cluster, scratch));
                return true;
            }

            // The log comes first, so that the base before can prove this one.
            if (Tail.End < upload.Manifest.Slot || upload.Finish(cluster, disk.Dates, Tail.Date) is not { } name)
            {
                return false;
            }

            progress = progress with { Tail = Tail.With(name), Bases = [.. progress.Bases.Append(name).OrderBy(it => it.Slot)] };
        }
        catch (EncodingException)
        {
            damagedSnapshot = upload.Manifest.Slot;
        }

        upload.Dispose();
        upload = null;
        return true;
    }

    private bool BeginBase(LearnerPosition position)
    {
        var isDue = Tail.NeedsBase || Tail.LogBytes >= Math.Max(position.StoreBytes, options.BaseLogBytesMin)
            || time.GetUtcNow() - Tail.Base!.Date >= options.BaseInterval;
        var newest = Slot.Max(progress.Bases is [.., var last] ? last.Slot : Slot.None, damagedSnapshot);
        var least = Slot.Max(Slot.Max(Tail.Start, Wanted), newest.Next);
        if (!(isDue || IsBaseWanted) || Tail.End == Slot.None || position.AppliedTo < least)
        {
            return false;
        }

        if (position.Snapshot < least)
        {
            disk.RequestSnapshot(least);
            return false;
        }

        // Another learner may have made it.
        if (HasPassed(refreshedAt, options.Interval))
        {
            Refresh(position);
            return true;
        }

        upload = disk.OpenSnapshot(position.Snapshot) is { } snapshot ? new BaseUpload(snapshot) : null;
        damagedSnapshot = upload is null ? position.Snapshot : damagedSnapshot;
        return true;
    }

    private bool DeleteOld()
    {
        var bases = progress.Bases;
        if (deletions is null && HasPassed(retainedAt, RetentionInterval) && options.FindOldestKept(bases, time.GetUtcNow()) is { } oldest)
        {
            retainedAt = time.GetTimestamp();
            deletions = cluster.DeleteBefore(oldest, bases).GetEnumerator();
            progress = progress with { Bases = [.. bases.Where(name => name.Slot >= oldest.Slot)] };
        }

        if (deletions?.MoveNext() == false)
        {
            deletions.Dispose();
            deletions = null;
        }

        return deletions is not null;
    }

    private void Count(int bytes) => progress = progress with { UploadedBytes = progress.UploadedBytes + bytes };
}
