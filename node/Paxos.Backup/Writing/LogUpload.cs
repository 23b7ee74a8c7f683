using Paxos.Backup.Format;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Uploads a learner's log to the backup archive as segments. The caller has verified that the archive's end matches this log. Batch
/// timestamps are not corrected; a jump of the wall clock is recorded as a <see cref="ClockStep"/>.
/// </summary>
internal sealed class LogUpload(ArchiveContext context)
{
    private long? uploadedAt;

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
        var end = context.Tail.End;
        var time = context.Time;
        var isDue = urgentTo > end || (context.Position.ChangedAt > end
            && (time.HasPassed(uploadedAt, context.Options.Interval) || context.Disk.MeasureLogAfter(end) >= ClusterArchive.ObjectBytes));
        if (!isDue || context.Position.AppliedTo <= end)
        {
            return Outcome.Nothing;
        }

        var batches = context.Disk.ReadLog(end.Next, ClusterArchive.ObjectBytes);
        if (batches is null or [])
        {
            return batches is null ? Outcome.Trimmed : Outcome.Nothing;
        }

        Upload([.. batches.Where((_, index) => end.Plus((ulong)index) < context.Position.AppliedTo)]);
        return Outcome.Uploaded;
    }

    /// <summary>Restarts archiving at a slot, opening a new recovery window, if the learner's log has that slot with a timestamp.</summary>
    public bool TryRestart(Slot slot, ChainHash hash)
    {
        if (context.Disk.ReadLog(slot, 1) is not [var batch, ..] || context.FindDate(slot, batch) is not { } date)
        {
            return false;
        }

        if (context.Tail.End > Slot.None && FindStep(context.Tail, slot, batch, date) is { } step)
        {
            context.History.WriteStep(step);
        }

        context.Tail = context.Tail.Restart(slot, hash, date) with { ClusterTime = batch.ClusterTime, IsRestarted = true };
        return true;
    }

    private static ClockStep? FindStep(ArchiveTail tail, Slot slot, Batch batch, DateTimeOffset date)
    {
        var elapsed = tail.ClusterTime == 0 ? 0 : Math.Max(0, batch.ClusterTime - tail.ClusterTime);
        var step = new ClockStep(slot, tail.Date, tail.Date.AddMilliseconds(elapsed), date);
        return step.IsSignificant ? step : null;
    }

    // The dates within a segment rise, so a step of the clock begins a new one.
    private void Upload(List<Batch> batches)
    {
        var startedAt = context.Time.GetTimestamp();
        var tail = WithClusterTime(context.Tail);
        var dated = new List<DatedBatch>();
        ClockStep? opening = null;
        foreach (var batch in batches)
        {
            var slot = tail.End.Next;
            var date = context.FindDate(slot, batch) ?? tail.Date;
            var step = FindStep(tail, slot, batch, date);
            if (step is not null && dated.Count > 0)
            {
                break;
            }

            opening ??= step;
            tail = tail with
            {
                End = slot,
                Hash = tail.Hash.With(slot, batch),
                Date = step is not null || date > tail.Date ? date : tail.Date,
                ClusterTime = Math.Max(tail.ClusterTime, batch.ClusterTime),
            };
            dated.Add(new DatedBatch(slot, tail.Date, batch));
        }

        var name = new SegmentName(dated[0].Slot, tail.End, tail.Date, dated.Sum(it => it.Batch.Bytes.Length), tail.Hash, tail.IsRestarted);
        Write(name, dated, opening);
        context.Tail = context.Tail.With(name) with { ClusterTime = tail.ClusterTime };
        uploadedAt = dated.Count == batches.Count ? startedAt : null;
    }

    private void Write(SegmentName name, List<DatedBatch> batches, ClockStep? step)
    {
        context.CheckMounted();
        if (step is not null)
        {
            context.History.WriteStep(step);
        }

        var bytes = context.History.WriteSegment(name, batches, context.Scratch);
        context.CheckMounted();
        context.CountUpload(bytes);
        if (step?.Size < TimeSpan.Zero)
        {
            context.Host.Warn(
                $"The cluster's clock went back from {Reading.Moment.Format(step.Expected)} to {Reading.Moment.Format(step.After)}. "
                + "To restore to a time at which the clock was wrong, name a revision.");
        }
    }

    // Segment names do not include the cluster time (the log's monotonic clock), so it is read from the log.
    private ArchiveTail WithClusterTime(ArchiveTail tail) =>
        tail.ClusterTime == 0 && context.Disk.ReadLog(tail.End, 1) is [var last, ..] ? tail with { ClusterTime = last.ClusterTime } : tail;
}
