using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;
using Paxos.Protocol.Snapshots;

namespace Paxos.Backup.Writing;

/// <summary>Decides when a base backup is due, gets a snapshot for it, and uploads that.</summary>
internal sealed class BaseBackups(ArchiveContext context) : IDisposable
{
    // Each attempt may read the whole store.
    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan SnapshotTimeMax = TimeSpan.FromMinutes(15);

    private BaseUpload? upload;
    private ulong wanted;
    private Slot unusableSnapshot;
    private bool hasMissedSnapshot;
    private long? dueSince;
    private (long At, TimeSpan Pause, string Reason)? damage;

    /// <summary>The slot that a requested backup must include; none if such a backup already exists.</summary>
    public Slot Wanted => new Slot(Volatile.Read(ref wanted)) is var slot && !(slot <= context.Tail.Base?.Slot) ? slot : Slot.None;

    /// <summary>The slot up to which the log must be uploaded before the base backup can be finished; none if nothing waits.</summary>
    public Slot AwaitedLog => upload is { HasAllParts: true } ? upload.Manifest.Slot : Slot.None;

    public int? Percent => upload?.Percent;

    /// <summary>Whether backups are paused after damage was found on this learner's disk.</summary>
    public bool IsBackingOff => damage is var (at, pause, _) && !context.Time.HasPassed(at, pause);

    /// <summary>Why this learner cannot make the backup that is due; empty if it can.</summary>
    public string Obstacle
    {
        get
        {
            if (damage is { } met && IsBackingOff)
            {
                return $"{context.Position.Name} cannot make a backup until its disk is repaired. {met.Reason}";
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
    public void Request(Slot least) => Volatile.Write(ref wanted, Math.Max(Volatile.Read(ref wanted), least.Number));

    /// <returns>Whether it made progress.</returns>
    public bool Step()
    {
        try
        {
            return upload is null ? Begin() : Continue(upload);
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

    /// <summary>Abandons the backup in progress. A successor with the same snapshot reuses the uploaded parts.</summary>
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

    private bool Begin()
    {
        var tail = context.Tail;
        var position = context.Position;
        dueSince = IsDue(tail) ? dueSince ?? context.Time.GetTimestamp() : null;
        if (dueSince is null || IsBackingOff)
        {
            return false;
        }

        var least = new[] { tail.Start, Wanted, tail.Base?.Slot.Next ?? Slot.None, unusableSnapshot.Next }.Max();
        if (position.AppliedTo < least)
        {
            context.Register.RequestSlot();
            return false;
        }

        if (position.Snapshot < least)
        {
            context.Disk.RequestSnapshot(least);
            return false;
        }

        var batches = context.Disk.ReadLog(position.Snapshot, 1);
        if (batches is [var batch, ..] && context.FindDate(position.Snapshot, batch) is { } date)
        {
            return Open(position.Snapshot, date);
        }

        unusableSnapshot = batches is [] ? unusableSnapshot : position.Snapshot;
        return false;
    }

    private bool Open(Slot slot, DateTimeOffset date)
    {
        var snapshot = context.Disk.OpenSnapshot(slot);
        if (snapshot is not null)
        {
            upload = new BaseUpload(snapshot, date, context.Position);
            dueSince = null;
        }
        else if (hasMissedSnapshot)
        {
            BackOff(slot, $"The learner's snapshot of slot {slot} is damaged or missing.");
        }

        // One miss does not mean damage: a newer snapshot may have replaced this one during a slow upload.
        hasMissedSnapshot = snapshot is null;
        return true;
    }

    private bool Continue(BaseUpload current)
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
        damage = null;
        Abandon();
        return true;
    }

    private void BackOff(Slot slot, string reason)
    {
        var pause = 2 * damage?.Pause ?? FirstRetry;
        damage = (context.Time.GetTimestamp(), pause < RetryMax ? pause : RetryMax, reason);
        unusableSnapshot = slot;
        Abandon();
        context.Host.Warn(Obstacle);
    }
}
