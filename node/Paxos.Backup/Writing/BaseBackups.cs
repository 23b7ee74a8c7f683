using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Snapshots;

namespace Paxos.Backup.Writing;

/// <summary>
/// Decides when a base backup is due, gets a snapshot of the learner's store for it, and uploads that to the backup archive. In the
/// context, Tail is the archive's newest base backup and log end, and History is the current timeline's folder.
/// </summary>
/// <remarks>
/// A base backup is a full copy of the store, as in PostgreSQL. One is due on request, when no existing one can be replayed to the log's
/// end, or when enough log or time has accumulated. Each <c>Step</c> does one thing: request a recent snapshot, open it, upload one part of
/// it, or write the manifest that completes the backup.
/// </remarks>
internal sealed class BaseBackups(ArchiveContext context) : IDisposable
{
    // Retries back off, because each attempt may read the whole store.
    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan SnapshotTimeMax = TimeSpan.FromMinutes(15);

    private BaseUpload? upload;
    private ulong requestedSlot;
    private Slot unusableSnapshot;
    private bool lastOpenFailed;
    private long? dueSince;
    private (long At, TimeSpan Pause, string Reason)? backoff;

    // The replica's copy, by its revision, and the first slot at which this process saw it complete. Null without a complete copy.
    private (long Revision, Slot Since)? completeCopy;

    /// <summary>The slot that a requested backup must include; none if such a backup already exists.</summary>
    public Slot Wanted => new Slot(Volatile.Read(ref requestedSlot)) is var slot && !(slot <= context.Tail.Base?.Slot) ? slot : Slot.None;

    /// <summary>The slot up to which the log must be uploaded before the base backup can be finished; none if nothing waits.</summary>
    public Slot AwaitedLog => upload is { HasAllParts: true } ? upload.Manifest.Slot : Slot.None;

    public int? Percent => upload?.Percent;

    /// <summary>Whether backups are paused after damage was found on this learner's disk.</summary>
    public bool IsBackingOff => backoff is var (since, pause, _) && !context.Time.HasPassed(since, pause);

    /// <summary>Why this learner cannot make the backup that is due; empty if it can.</summary>
    public string Obstacle
    {
        get
        {
            if (backoff is { } active && IsBackingOff)
            {
                return $"{context.Position.Name} cannot make a backup until its disk is repaired. {active.Reason}";
            }

            if (dueSince is not null && context.Time.HasPassed(dueSince, SnapshotTimeMax))
            {
                return $"{context.Position.Name} has not made a snapshot for the backup that is due. "
                    + "Look at its log and its disk's free space.";
            }

            return string.Empty;
        }
    }

    /// <summary>Requests a base backup that includes a slot. Any thread may call it.</summary>
    public void Request(Slot minimumSlot) =>
        Volatile.Write(ref requestedSlot, Math.Max(Volatile.Read(ref requestedSlot), minimumSlot.Number));

    /// <summary>Called at each step, so that no snapshot of a replica's incomplete copy becomes a backup.</summary>
    public void TrackCopy()
    {
        var replica = context.Position.Replica;
        if (!replica.Rules.IsRestorable || replica.IsInitial)
        {
            completeCopy = null;
        }
        else if (completeCopy?.Revision != replica.BaseRevision)
        {
            completeCopy = (replica.BaseRevision, context.Position.AppliedTo);
        }
    }

    /// <returns>Whether it made progress.</returns>
    public bool Step()
    {
        try
        {
            return upload is null ? StartIfDue() : ContinueUpload(upload);
        }
        catch (EncodingException failure)
        {
            if (failure is DamagedValueException value)
            {
                context.Disk.Repair(value);
            }

            BackOff(upload!.Manifest.Slot, failure.Message);
            return true;
        }
    }

    /// <summary>Abandons the backup in progress. A later upload of the same snapshot reuses the uploaded parts.</summary>
    public void Abandon()
    {
        upload?.Dispose();
        upload = null;
        dueSince = null;
    }

    public void Dispose() => Abandon();

    private bool IsDue(ArchiveTail tail) => tail.NeedsBase || Wanted > Slot.None
        || tail.LogBytes >= Math.Max(context.Position.StoreBytes, context.Options.BaseLogBytesMin)
        || (tail.Date - tail.Base!.Date).Duration() >= context.Options.BaseInterval;

    private bool StartIfDue()
    {
        var tail = context.Tail;
        var position = context.Position;
        dueSince = IsDue(tail) && position.Replica.Rules.IsRestorable ? dueSince ?? context.Time.GetTimestamp() : null;
        if (dueSince is null || IsBackingOff)
        {
            return false;
        }

        var completeSince = completeCopy?.Since ?? Slot.None;
        var minimumSlot = new[] { tail.Start, Wanted, completeSince, tail.Base?.Slot.Next ?? Slot.None, unusableSnapshot.Next }.Max();
        if (position.AppliedTo < minimumSlot)
        {
            // Commits a no-op, so that even an idle cluster reaches that slot.
            context.Register.RequestSlot();
            return false;
        }

        if (position.Snapshot < minimumSlot)
        {
            context.Disk.RequestSnapshot(minimumSlot);
            return false;
        }

        var batches = context.Disk.ReadLog(position.Snapshot, 1);
        if (batches is [var batch, ..] && context.FindDate(position.Snapshot, batch) is { } date)
        {
            return OpenSnapshot(position.Snapshot, date);
        }

        // Empty means that the slot is not on disk yet. Otherwise it is trimmed or has no timestamp, so a newer snapshot is needed.
        unusableSnapshot = batches is [] ? unusableSnapshot : position.Snapshot;
        return false;
    }

    private bool OpenSnapshot(Slot slot, DateTimeOffset date)
    {
        var snapshot = context.Disk.OpenSnapshot(slot);
        if (snapshot is not null)
        {
            upload = new BaseUpload(snapshot, date, context.Position);
            dueSince = null;
        }
        else if (lastOpenFailed)
        {
            BackOff(slot, $"The learner's snapshot of slot {slot} is damaged or missing.");
        }

        // One failure to open it does not mean damage: a newer snapshot may have replaced this one during a slow upload.
        lastOpenFailed = snapshot is null;
        return true;
    }

    private bool ContinueUpload(BaseUpload current)
    {
        context.CheckMounted();
        if (!current.HasAllParts)
        {
            context.CountUpload(current.WriteNextPart(context.History, context.Scratch));
            return true;
        }

        // The log is uploaded first, so that this backup can be verified by a replay from the previous one.
        if (context.Tail.End < current.Manifest.Slot || current.Finish(context.History) is not { } name)
        {
            return false;
        }

        context.CheckMounted();
        context.Tail = context.Tail.Base?.Slot > name.Slot ? context.Tail : context.Tail.With(name);
        context.Progress = context.Progress with { Bases = [.. context.Progress.Bases.Union([name]).OrderBy(it => it.Slot)] };
        backoff = null;
        Abandon();
        return true;
    }

    private void BackOff(Slot slot, string reason)
    {
        var pause = 2 * backoff?.Pause ?? FirstRetry;
        backoff = (context.Time.GetTimestamp(), pause < RetryMax ? pause : RetryMax, reason);
        unusableSnapshot = slot;
        Abandon();
        context.Host.Warn(Obstacle);
    }
}
