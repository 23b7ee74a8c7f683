using System.IO.Hashing;
using System.Text;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Continuous archiving on one learner (a replica of the store): copies its log and base backups to a folder or bucket, like WAL archiving
/// in PostgreSQL. One learner is the uploader, and the others are standbys. They share an <see cref="ArchiveRecord"/>, which says who
/// uploads and how far it got, through Paxos log entries called notes. See docs/internals/archive.md.
/// </summary>
/// <remarks>
/// It has no thread or clock of its own, and may be killed at any time. The learner's thread calls <c>Tick</c> to exchange notes. The
/// archiving thread calls <c>Step</c>, which adopts the newest committed record, saves it to disk, works as uploader or standby, and
/// proposes the resulting changes to the record.
/// </remarks>
public sealed class Archiver : IDisposable
{
    // Short, so that nearly every version is saved: after a restart of all learners, unsaved version numbers would be reused.
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(1);

    private readonly ArchiveContext context;
    private readonly RecordRegister register;
    private readonly LogUpload log;
    private readonly BaseBackups backups;
    private readonly Standby standby;
    private readonly long startedAt;

    // When writes were applied and when they were proposed, by the monotonic clock, so that a step of the wall clock changes no lag.
    private readonly SlotDates applyTimes = new();
    private readonly SlotDates proposalTimes = new();
    private volatile LearnerPosition? position;
    private volatile bool isReinitializing;
    private Uploader? uploader;
    private ArchiveRecord saved;
    private long? savedAt;
    private Origin? restoredFrom;

    public Archiver(ArchiverHost host, ArchiveOptions options)
    {
        register = new RecordRegister(XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(host.Url)), host.Random.NextBits(), host.Time);
        register.Apply(host.Disk.LoadRecord(), Slot.None);
        saved = register.Current;

        // A barrier is a no-op note. The other learners respond to it with their record, which may be newer than the saved one.
        register.SendBarrier();
        startedAt = host.Time.GetTimestamp();
        context = new ArchiveContext(host, options, register) { Record = saved };
        log = new LogUpload(context);
        backups = new BaseBackups(context);
        standby = new Standby(context, log, backups);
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
    public IReadOnlyList<ArchiveNote> Tick(LearnerPosition? now, IReadOnlyList<ArchiveNote> applied)
    {
        foreach (var note in applied)
        {
            register.Apply(note.Payload, now?.AppliedTo ?? Slot.None);
        }

        if (now is not null)
        {
            context.ApplyDates.Add(now.AppliedTo, now.ClusterTime, context.Time.GetUtcNow());
        }

        if (now is { StoreBytes: > 0 })
        {
            applyTimes.Add(now.ChangedAt, now.ClusterTime, Uptime);
            foreach (var writes in now.NewWrites)
            {
                proposalTimes.Add(writes.Last, now.ClusterTime, Uptime - writes.Age);
            }
        }

        position = now;
        return now is null ? [] : register.TakeDue();
    }

    /// <summary>Evaluates the health of archiving. Any thread may call it.</summary>
    public ArchiveHealth EvaluateHealth()
    {
        var progress = Progress;
        var firstMissing = progress.Record.Tail.End.Next;
        var lag = new ArchiveLag(MeasureSince(applyTimes, firstMissing), MeasureSince(proposalTimes, firstMissing));
        return ArchiveHealth.Evaluate(progress, position, lag, context.Options, context.Time.GetUtcNow());
    }

    /// <summary>Requests a base backup that includes a slot. Any thread may call it.</summary>
    public void RequestBase(Slot least) => backups.Request(least);

    /// <summary>
    /// Lets the uploader reuse an archive folder that was emptied permanently, by rewriting the marker file that shows it is mounted.
    /// Thread-safe.
    /// </summary>
    public void Reinitialize() => isReinitializing = true;

    /// <summary>Does a few calls to the archive, on the archiver's thread.</summary>
    /// <param name="isLast">Whether the learner is shutting down. Then only the log is uploaded, immediately.</param>
    /// <returns>Whether it made progress, and more may be due.</returns>
    /// <exception cref="BackupException">A request to the archive failed. The next step reopens the archive.</exception>
    public bool Step(bool isLast = false)
    {
        if (position is not { } current)
        {
            return false;
        }

        context.Position = current;
        backups.TrackCopy();
        AdoptCommittedRecord();

        // Saved before any upload: a timeline that is forgotten in a crash would stay in the archive, and make restores ambiguous.
        Save(isLast);
        if (current.StoreBytes > 0 && current.Snapshot == Slot.None && context.Tail.End == Slot.None)
        {
            // An early snapshot lets the archive start at the first write, however long it takes to elect an uploader.
            context.Disk.RequestSnapshot(Slot.First);
        }

        try
        {
            WriteMarkerIfRequested();
            var isBusy = uploader?.Step(isLast) ?? standby.Step(isLast);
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
        }
    }

    public void Dispose()
    {
        backups.Dispose();
        context.Dispose();
    }

    private TimeSpan MeasureSince(SlotDates times, Slot slot) => Uptime - times.Find(slot) ?? TimeSpan.Zero;

    // A newly committed record replaces the working copy and decides the role, unless this uploader wrote it: its working copy is then at
    // least as new. IsKnown means that the record has been checked against the archive since this process started.
    private void AdoptCommittedRecord()
    {
        var record = register.Current;
        var isUploader = record.Uploader == context.Position.Name;
        if (!ReferenceEquals(record, context.Committed) && !(uploader is not null && record.Author == register.Author))
        {
            backups.Abandon();
            uploader = isUploader ? new Uploader(context, log, backups) : null;
            standby.Follow(record);
            var isKnown = !isUploader && register.IsConfirmed;
            context.Progress = Progress with { Record = record, IsUploader = isUploader, IsKnown = isKnown, Bases = [], Checks = [] };
        }

        context.Committed = record;
        restoredFrom ??= context.Position.RestoredFrom ?? saved.RestoredFrom;
        context.Record = context.Record with { RestoredFrom = context.Record.RestoredFrom ?? restoredFrom };
        if (!isUploader && !Progress.IsKnown && register.IsConfirmed)
        {
            context.Progress = Progress with { IsKnown = true };
        }

        applyTimes.ForgetBefore(context.Tail.End);
        proposalTimes.ForgetBefore(context.Tail.End);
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
            uploader?.OnFailure();
        }
    }

    private void OnFailure(string reason)
    {
        context.Close();
        uploader?.OnFailure();
        standby.OnFailure();
        var shortened = ArchiveFailure.Shorten(reason);
        context.Progress = Progress with { Failure = new(shortened, Progress.Failure?.Since ?? context.Time.GetUtcNow()) };
    }

    // The uploader replicates its progress and its problems: Failure concerns the archive, and Obstacle its own disk. It first waits until
    // the other learners have had time to report a different uploader (IsConfirmed).
    private void ProposeRecordChanges()
    {
        var record = context.Committed;
        register.Confirm(uploader is { IsConfirmed: true } && Progress.IsKnown && context.Record.Timeline == record.Timeline);
        if (uploader is not null)
        {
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
            // The uploader has fetched the restored state from another learner, and does not know where it is from.
            register.Propose(record with { RestoredFrom = origin });
        }
    }

    private void Save(bool isLast)
    {
        var record = context.Committed with { RestoredFrom = context.Committed.RestoredFrom ?? restoredFrom };
        var isUrgent = isLast || record.Timeline != saved.Timeline || record.IsEstablished != saved.IsEstablished;
        if (record != saved && (isUrgent || context.Time.HasPassed(savedAt, SaveInterval)))
        {
            savedAt = context.Time.GetTimestamp();
            saved = context.Disk.SaveRecord(register.Encode(record)) ? record : saved;
        }
    }
}
