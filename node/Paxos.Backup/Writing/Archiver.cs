using System.IO.Hashing;
using System.Text;
using Paxos.Backup.Storage;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Continuous archiving on one learner. The learners share an <see cref="ArchiveRecord"/> through log entries called notes. A learner
/// uploads while that record names it as the uploader, and is a standby otherwise. It may be killed at any time, and has no thread or clock
/// of its own. See docs/internals/archive.md.
/// </summary>
public sealed class Archiver : IDisposable
{
    // Error texts are truncated, because they are replicated through the log and so end up in the archive.
    private const int FailureLengthMax = 1_000;

    // Short, so that nearly every version of the record reaches the disk: after a restart of all learners, unsaved version numbers would be
    // reused.
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(1);

    private readonly ArchiveContext context;

    // Replicates the record through the Paxos log, with compare-and-set.
    private readonly RecordRegister register;
    private readonly LogUpload logUpload;
    private readonly BaseBackups backups;
    private readonly Standby standby;
    private readonly long startedAt;

    // When slots were applied, by the monotonic clock, so that the lag does not depend on the wall clock.
    private readonly SlotDates applyTimes = new();
    private volatile LearnerPosition? position;
    private volatile bool isReinitializing;
    private Uploader? uploader;
    private ArchiveRecord? committed;
    private ArchiveRecord persisted;
    private long? persistedAt;
    private Origin? restoredFrom;

    public Archiver(ArchiverHost host, ArchiveOptions options)
    {
        register = new RecordRegister(XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(host.Url)), host.Random.NextBits(), host.Time);
        register.Apply(host.Disk.LoadRecord(), Slot.None);
        persisted = register.Current;

        // A barrier is a no-op note, to which the other learners respond with their copies of the record.
        register.SendBarrier();
        startedAt = host.Time.GetTimestamp();
        context = new ArchiveContext(host, options, register) { Record = persisted };
        logUpload = new LogUpload(context);
        backups = new BaseBackups(context);
        standby = new Standby(context, logUpload, backups);
    }

    public ArchiveProgress Progress => context.Progress;

    /// <summary>Null while the learner has no state that it may serve.</summary>
    public LearnerPosition? Position => position;

    /// <summary>The last archived slot. The learner keeps its log after it, so that it can take over as the uploader.</summary>
    public Slot ArchivedTo => Progress.Record.Tail.End;

    /// <summary>Whether a <see cref="Reinitialize"/> request is pending, which may clear the current failure.</summary>
    public bool IsReinitializing => isReinitializing;

    private DateTimeOffset Uptime => DateTimeOffset.UnixEpoch + context.Time.GetElapsedTime(startedAt);

    /// <summary>Called on the learner's thread after each of its ticks.</summary>
    /// <param name="applied">The notes that it has applied since the last call.</param>
    /// <returns>The notes to propose.</returns>
    public IReadOnlyList<ArchiveNote> Tick(LearnerPosition? latest, IReadOnlyList<ArchiveNote> applied)
    {
        foreach (var note in applied)
        {
            register.Apply(note.Payload, latest?.AppliedTo ?? Slot.None);
        }

        if (latest is not null)
        {
            context.ApplyDates.Add(latest.AppliedTo, latest.ClusterTime, context.Time.GetUtcNow());
        }

        if (latest is { StoreBytes: > 0 })
        {
            applyTimes.Add(latest.ChangedAt, latest.ClusterTime, Uptime);
        }

        position = latest;
        return latest is null ? [] : register.TakeDue();
    }

    /// <summary>Evaluates the health of archiving. Any thread may call it.</summary>
    public ArchiveHealth EvaluateHealth()
    {
        var progress = Progress;
        var lag = Uptime - applyTimes.Find(progress.Record.Tail.End.Next) ?? TimeSpan.Zero;
        return ArchiveHealth.Evaluate(progress, position, lag, context.Options, context.Time.GetUtcNow());
    }

    /// <summary>Requests a base backup that includes a slot. Any thread may call it.</summary>
    public void RequestBase(Slot minimumSlot) => backups.Request(minimumSlot);

    /// <summary>
    /// Lets the uploader reuse an archive folder that was emptied permanently, by rewriting the marker file that shows it is mounted.
    /// Thread-safe.
    /// </summary>
    public void Reinitialize() => isReinitializing = true;

    /// <summary>Does a few calls to the archive, on the archiver's thread.</summary>
    /// <param name="isShuttingDown">Whether the learner is shutting down. Then only the log is uploaded, immediately.</param>
    /// <returns>Whether it made progress, and more may be due.</returns>
    /// <exception cref="BackupException">A request to the archive failed. The next step reopens the archive.</exception>
    public bool Step(bool isShuttingDown = false)
    {
        if (position is not { } current)
        {
            return false;
        }

        context.Position = current;
        AdoptCommittedRecord();
        if (current.StoreBytes > 0 && current.Snapshot == Slot.None && context.Tail.End == Slot.None)
        {
            // An early snapshot lets the archive start at the first write, however long it takes to elect an uploader.
            context.Disk.RequestSnapshot(Slot.First);
        }

        try
        {
            WriteMarkerIfRequested();
            var isBusy = uploader?.Step(isShuttingDown) ?? standby.Step(isShuttingDown);
            context.Progress = !isBusy && uploader is { IsSettled: true } ? Progress with { Failure = null } : Progress;
            return isBusy;
        }
        catch (BackupException failure)
        {
            OnFailure(failure.Message);
            throw;
        }
        finally
        {
            ProposeRecordChanges();
            PersistRecord(isShuttingDown);
        }
    }

    public void Dispose()
    {
        backups.Dispose();
        context.Dispose();
    }

    private void AdoptCommittedRecord()
    {
        var record = register.Current;
        var isUploader = record.Uploader == context.Position.Name;
        if (!ReferenceEquals(record, committed) && !(uploader is not null && record.Author == register.Author))
        {
            backups.Abandon();
            uploader = isUploader ? new Uploader(context, logUpload, backups) : null;
            standby.Follow(record);

            // The record is known to be current only after an uploader has confirmed it against the archive.
            var isKnown = !isUploader && register.IsConfirmed;
            context.Progress = Progress with { Record = record, IsUploader = isUploader, IsKnown = isKnown, Bases = [], Checks = [] };
        }

        committed = record;
        restoredFrom ??= context.Position.RestoredFrom ?? persisted.RestoredFrom;
        context.Record = context.Record with { RestoredFrom = context.Record.RestoredFrom ?? restoredFrom };
        if (!isUploader && !Progress.IsKnown && register.IsConfirmed)
        {
            context.Progress = Progress with { IsKnown = true };
        }

        applyTimes.ForgetBefore(context.Tail.End);
        context.ApplyDates.ForgetBefore(Slot.Min(context.Tail.End, context.Position.Snapshot));
    }

    private void WriteMarkerIfRequested()
    {
        if (!isReinitializing)
        {
            return;
        }

        context.Progress = Progress with { Failure = null };
        isReinitializing = false;
        if (context.Record is { IsEstablished: true, Marker: { } marker } && context.History.FindMarker() is null)
        {
            context.History.WriteMarker(marker);

            // Makes the uploader check the archive's content again.
            uploader?.OnFailure();
        }
    }

    private void OnFailure(string reason)
    {
        context.Close();
        uploader?.OnFailure();
        standby.OnFailure();
        var shortened = string.Concat(reason.EnumerateRunes().Take(FailureLengthMax));
        context.Progress = Progress with { Failure = new(shortened, Progress.Failure?.Since ?? context.Time.GetUtcNow()) };
    }

    private void ProposeRecordChanges()
    {
        var record = committed!;
        register.Confirm(uploader is { IsConfirmed: true } && Progress.IsKnown && context.Record.Timeline == record.Timeline);
        if (uploader is not null)
        {
            // Failure is an error of the archive. Obstacle is a local problem, for which another learner should take over.
            var updated = context.Record with
            {
                Version = record.Version,
                Author = record.Author,
                Failure = Progress.Failure?.ToString() ?? string.Empty,
                Obstacle = uploader.Obstacle,
            };
            context.Progress = Progress with { Record = updated, BasePercent = backups.Percent };
            if (uploader.IsConfirmed && updated != record)
            {
                register.Propose(updated);
            }
        }
        else if (record is { Version: > 0, RestoredFrom: null } && restoredFrom is { } origin)
        {
            // Only this learner may know the restore source: the uploader fetched the restored state from another learner.
            register.Propose(record with { RestoredFrom = origin });
        }
    }

    private void PersistRecord(bool isShuttingDown)
    {
        var record = committed! with { RestoredFrom = committed.RestoredFrom ?? restoredFrom };
        var isUrgent = isShuttingDown || record.Timeline != persisted.Timeline || record.IsEstablished != persisted.IsEstablished;
        if (record != persisted && (isUrgent || context.Time.HasPassed(persistedAt, SaveInterval)))
        {
            persistedAt = context.Time.GetTimestamp();
            persisted = context.Disk.SaveRecord(register.Encode(record)) ? record : persisted;
        }
    }
}
