using System.Diagnostics;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// The archiver's role on the one learner that is elected to upload. Only the uploader makes base backups, skips slots that cannot be
/// archived, and starts timelines. An audit checks the archive for missing objects, and a proof checks that its end matches this learner's
/// log. A barrier is a no-op log entry: once it is applied, so is everything chosen before it.
/// </summary>
internal sealed class Uploader(ArchiveContext context, LogUpload log, BaseBackups backups)
{
    // Time for the other learners to resend the replicated archiving state, in case this one skipped the slot of an update.
    private static readonly TimeSpan RepetitionTime = TimeSpan.FromSeconds(1);

    // Audits add at most a quarter to the requests of the uploads: each takes five, and one for each page of segments.
    private const int IntervalsPerAudit = 30;
    private const int SegmentsPerInterval = 250;

    private readonly Timelines timelines = new(context);
    private readonly ulong firstBarrier = context.Register.SendBarrier();
    private long? firstBarrierAt;
    private TailProof? proof;
    private ulong? proofBarrier;
    private bool isTailProven;
    private long? auditedAt;
    private TimeSpan auditInterval;
    private Slot auditedBase;
    private long? lackingSince;
    private bool mustRestart;
    private (LearnerPosition Position, ulong Barrier)? restart;

    /// <summary>
    /// Whether the cluster has had time to report a different uploader. Until then this one only appends to a verified end.
    /// </summary>
    public bool IsConfirmed => firstBarrierAt is not null
        && (context.Position.IsAlone || context.Time.HasPassed(firstBarrierAt, RepetitionTime));

    /// <summary>Whether nothing waits for a proof or for the log.</summary>
    public bool IsSettled => proof is null && auditedAt is not null && IsConfirmed;

    /// <inheritdoc cref="ArchiveRecord.Obstacle"/>
    public string Obstacle => lackingSince is null ? backups.Obstacle
        : $"{context.Position.Name} lacks the log after the archive's end, and waits for a learner that has it.";

    private bool IsWritten => context.Tail.End > Slot.None;

    /// <inheritdoc cref="Archiver.Step"/>
    public bool Step(bool isLast)
    {
        firstBarrierAt ??= context.Register.HasPassed(firstBarrier, context.Position) ? context.Time.GetTimestamp() : null;
        if (auditedAt is null || (lackingSince is not null && proof?.IsReading != true && IsAuditOlder(context.Options.Interval)))
        {
            Audit();
        }

        if (proof is { } pending && !Resolve(pending))
        {
            return pending.IsReading;
        }

        var isBusy = context.Position.StoreBytes > 0 && Upload(isLast);

        // After the upload, so that the listings fall into the time between two segments.
        if (!isLast && IsAuditOlder(auditInterval) && (isBusy || context.Position.ChangedAt <= context.Tail.End || !IsWritten))
        {
            Audit();
            return true;
        }

        return isBusy;
    }

    /// <summary>A call has failed, perhaps after it had its effect. The other learners may not have reached the archive either.</summary>
    public void OnFailure()
    {
        auditedAt = null;
        lackingSince = null;
    }

    private bool IsAuditOlder(TimeSpan age) => context.Time.HasPassed(auditedAt, age);

    private void Audit()
    {
        proof = new TailProof(context, isTailProven);
        proofBarrier = null;
        auditedAt = context.Time.GetTimestamp();
        var interval = context.Options.Interval * (IntervalsPerAudit + (proof.Audit.Segments / SegmentsPerInterval));
        auditInterval = interval < context.Options.RefreshInterval ? interval : context.Options.RefreshInterval;
    }

    // Returns whether the upload may continue.
    private bool Resolve(TailProof pending)
    {
        var relation = pending.Advance();
        lackingSince = relation switch
        {
            TailRelation.Gap or TailRelation.Unproven => lackingSince ?? context.Time.GetTimestamp(),
            TailRelation.Pending => lackingSince,
            _ => null,
        };
        if (relation == TailRelation.Pending || !(relation == TailRelation.Continues || MayDecide(relation)))
        {
            return false;
        }

        proof = null;
        lackingSince = null;
        if (relation is TailRelation.Continues or TailRelation.Empty or TailRelation.Gap)
        {
            mustRestart = relation != TailRelation.Continues;
            Accept(pending);
            return true;
        }

        timelines.Fork(pending.Audit, Explain(relation));
        backups.Abandon();
        isTailProven = false;
        auditedAt = null;
        return false;
    }

    // A learner that lags is normal. After a barrier it has all that the cluster had chosen at the audit.
    private bool MayDecide(TailRelation relation) => IsConfirmed && relation switch
    {
        TailRelation.Empty => true,
        TailRelation.Gap or TailRelation.Unproven =>
            context.Position.IsAlone || context.Time.HasPassed(lackingSince, context.Options.GapDelay),
        _ => context.Register.HasPassed(proofBarrier ??= context.Register.SendBarrier(), context.Position),
    };

    private static string Explain(TailRelation relation) => relation switch
    {
        TailRelation.Ahead => "the archive has slots that the cluster has not chosen, as after disks were rolled back",
        TailRelation.Diverged => "the archive's log differs from the cluster's, as after disks were rolled back or cloned",
        TailRelation.Unproven => "no learner has the log needed to verify the archive's end",
        _ => throw new UnreachableException($"{relation} is an unexpected archive state for starting a timeline."),
    };

    private void Accept(TailProof proven)
    {
        var audit = proven.Audit;
        var before = context.Record;
        var last = audit.Checks.FindLast(check => check.IsOfEverything);
        var record = before with
        {
            Tail = proven.Tail,
            Marker = audit.Marker ?? before.Marker,
            IsEstablished = audit.Marker is not null || (before.IsEstablished && context.Archive.IsFolder),
            Verified = audit.Checks.FindLast(check => check.IsOfEverything && check.IsResult),
            Unfinished = last is { IsResult: false } ? last : null,
        };
        context.Progress = context.Progress with { Record = record, IsKnown = true, Bases = audit.Bases, Checks = audit.Checks };
        isTailProven = !mustRestart;
        if (proven.Tail.IsDamaged && !before.Tail.IsDamaged)
        {
            context.ReportGap(
                $"The archive has a missing or damaged object up to slot {proven.Tail.Start}, so a new backup is made. 'paxosctl backup "
                + "verify' names the object. Check the bucket's lifecycle rules.");
        }
        else if (proven.Tail.End < before.Tail.End)
        {
            context.Host.Warn($"The archive has lost the log after slot {proven.Tail.End}, which is uploaded again.");
        }

        timelines.ReviewOtherCluster();
    }

    private bool Upload(bool isLast)
    {
        var isEstablished = IsConfirmed && timelines.Establish();
        if (mustRestart)
        {
            return isEstablished && Restart();
        }

        var outcome = log.Step(urgentTo: isLast ? context.Position.ChangedAt : backups.AwaitedLog);
        if (outcome == LogUpload.Outcome.Trimmed)
        {
            isTailProven = false;
            auditedAt = null;
            return false;
        }

        // A base backup must not finish in a history to which a clone of the cluster has written meanwhile.
        if (!isLast && backups.AwaitedLog > auditedBase)
        {
            auditedBase = backups.AwaitedLog;
            auditedAt = null;
            return true;
        }

        return (!isLast && isEstablished && backups.Step()) || outcome == LogUpload.Outcome.Uploaded;
    }

    private bool Restart()
    {
        var before = context.Tail;
        if (!TryRestartAtSnapshot() && !TryRestartAtPosition())
        {
            return false;
        }

        mustRestart = false;
        restart = null;
        isTailProven = true;
        if (before.End > Slot.None)
        {
            context.ReportGap(
                $"The archive lacks the slots {new SlotRange(before.End.Next, context.Tail.End)}, and so do the learners' logs. A new "
                + "chain begins.");
        }

        return true;
    }

    // The newest snapshot saves writing another one. A new timeline begins later, so that it shares no slot with its parent.
    private bool TryRestartAtSnapshot()
    {
        var slot = context.Position.Snapshot;
        var isUsable = restart is null && slot > context.Tail.End && (IsWritten || context.Record.Timeline == 0);
        using var snapshot = isUsable ? context.Disk.OpenSnapshot(slot) : null;
        return snapshot is not null && log.TryRestart(slot, snapshot.Manifest.ChainHash);
    }

    // The journal is a little behind the learner, so one position is tried until it is written.
    private bool TryRestartAtPosition()
    {
        var (position, barrier) = restart ??= (context.Position, context.Register.SendBarrier());
        if (position.AppliedTo > context.Tail.End && log.TryRestart(position.AppliedTo, position.Hash))
        {
            return true;
        }

        var isUseless = context.Disk.ReadLog(position.AppliedTo, 1) is not [] && context.Register.HasPassed(barrier, context.Position);
        restart = isUseless ? null : restart;
        return false;
    }
}
