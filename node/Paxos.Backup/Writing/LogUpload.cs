using Paxos.Backup.Format;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Uploads a learner's log to the backup archive as segments. The caller has verified that the archive's end matches this log. Batch
/// timestamps are not corrected; a jump of the wall clock is recorded as a <see cref="ClockStep"/>.
/// </summary>
internal sealed class LogUpload(ArchiveContext context)
{
    private long? uploadedAt;

    // The segment that would continue this learner's run of segments with one key, and its last tag of a replica's copy.
    private (HistoryId History, Slot First, ulong KeyId) nextOfRun;
    private (HistoryId History, Slot Slot) taggedCopy;

    public enum Outcome
    {
        Nothing,
        Uploaded,

        /// <summary>The learner's log lacks the next slot.</summary>
        Trimmed,
    }

    /// <summary>Uploads a segment if one is due.</summary>
    /// <param name="urgentTo">Slots up to this one are uploaded without waiting for the interval.</param>
    public Outcome Step(Slot urgentTo)
    {
        // Tail describes the end of the archived log. ChangedAt is the learner's last slot that needs archiving.
        var archivedTo = context.Tail.End;
        var time = context.Time;
        var isDue = urgentTo > archivedTo || (context.Position.ChangedAt > archivedTo
            && (time.HasPassed(uploadedAt, context.Options.Interval)
                || context.Disk.MeasureLogAfter(archivedTo) >= ClusterArchive.ObjectBytes));
        if (!isDue || context.Position.AppliedTo <= archivedTo)
        {
            return Outcome.Nothing;
        }

        var batches = context.Disk.ReadLog(archivedTo.Next, ClusterArchive.ObjectBytes);
        if (batches is null or [])
        {
            return batches is null ? Outcome.Trimmed : Outcome.Nothing;
        }

        Upload([.. batches.Where((_, index) => archivedTo.Plus((ulong)index) < context.Position.AppliedTo)]);
        return Outcome.Uploaded;
    }

    /// <summary>Restarts archiving at a slot, opening a new recovery window, if the learner's log has that slot with a timestamp.</summary>
    public bool TryRestart(Slot slot, ChainHash hash)
    {
        if (context.Disk.ReadLog(slot, 1) is not [var batch, ..] || context.FindDate(slot, batch) is not { } date)
        {
            return false;
        }

        if (context.Tail.End > Slot.None && FindClockJump(context.Tail, slot, batch, date) is { } jump)
        {
            context.History.WriteStep(jump);
        }

        context.Tail = context.Tail.Restart(slot, hash, date) with { ClusterTime = batch.ClusterTime, IsRestarted = true };
        return true;
    }

    private static ClockStep? FindClockJump(ArchiveTail tail, Slot slot, Batch batch, DateTimeOffset date)
    {
        var elapsed = tail.ClusterTime == 0 ? 0 : Math.Max(0, batch.ClusterTime - tail.ClusterTime);
        var step = new ClockStep(slot, tail.Date, tail.Date.AddMilliseconds(elapsed), date);
        return step.IsSignificant ? step : null;
    }

    // Uploads one segment. Timestamps within a segment never decrease, so a clock jump ends the segment and starts the next.
    private void Upload(List<Batch> batches)
    {
        var startedAt = context.Time.GetTimestamp();
        var tail = WithClusterTime(context.Tail);
        var segment = new List<DatedBatch>();
        ClockStep? initialJump = null;
        foreach (var batch in batches)
        {
            var slot = tail.End.Next;
            var date = context.FindDate(slot, batch) ?? tail.Date;
            var jump = FindClockJump(tail, slot, batch, date);
            if (jump is not null && segment.Count > 0)
            {
                break;
            }

            initialJump ??= jump;
            tail = tail with
            {
                End = slot,
                Hash = tail.Hash.With(slot, batch),
                Date = jump is not null || date > tail.Date ? date : tail.Date,
                ClusterTime = Math.Max(tail.ClusterTime, batch.ClusterTime),
            };
            segment.Add(new DatedBatch(slot, tail.Date, batch));
        }

        var name = new SegmentName(
            segment[0].Slot, tail.End, tail.Date, segment.Sum(it => it.Batch.Bytes.Length), tail.Hash, tail.IsRestarted);
        Write(name, segment, initialJump);
        context.Tail = context.Tail.With(name) with { ClusterTime = tail.ClusterTime };
        uploadedAt = segment.Count == batches.Count ? startedAt : null;
    }

    private void Write(SegmentName name, List<DatedBatch> batches, ClockStep? jump)
    {
        // Checked before and after the write, because a file written to an unmounted folder must not count as archived.
        context.CheckMounted();
        if (jump is not null)
        {
            context.History.WriteStep(jump);
        }

        var startsRun = nextOfRun != (context.History.Id, name.First, context.Archive.Keys.FirstId);
        RoleMarks.List(context.Position, context.Tail, batches, startsRun).ForEach(context.History.WriteRole);
        WriteTags(context.History, name.First, startsRun);
        var bytes = context.History.WriteSegment(name, batches, context.Scratch);
        context.CheckMounted();
        context.CountUpload(bytes);
        nextOfRun = (context.History.Id, name.Last.Next, context.Archive.Keys.FirstId);
        if (jump?.Size < TimeSpan.Zero)
        {
            context.Host.Warn(
                $"The cluster's clock went back from {Reading.Moment.Format(jump.Expected)} to {Reading.Moment.Format(jump.After)}. "
                + "To restore to a time at which the clock was wrong, name a revision.");
        }
    }

    private void WriteTags(ClusterArchive history, Slot first, bool startsRun)
    {
        if (startsRun)
        {
            history.WriteTag(first, TagKind.LogKey);
        }

        if (!context.Position.Replica.Rules.IsRestorable
            && (taggedCopy.History != history.Id || taggedCopy.Slot <= context.Tail.Base?.Slot))
        {
            history.WriteTag(first, TagKind.Copy);
            taggedCopy = (history.Id, first);
        }
    }

    // Segment names do not include the cluster time (the log's monotonic clock), so it is read from the log.
    private ArchiveTail WithClusterTime(ArchiveTail tail) =>
        tail.ClusterTime == 0 && context.Disk.ReadLog(tail.End, 1) is [var last, ..] ? tail with { ClusterTime = last.ClusterTime } : tail;
}
