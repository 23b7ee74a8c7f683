using System.Diagnostics;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Continuous archiving on the one learner that is elected to write to the backup archive. Only this uploader makes base backups, skips
/// slots that cannot be archived, and starts timelines (as in PostgreSQL, a new one starts when the log diverges).
/// </summary>
/// <remarks>
/// Repeated calls of <c>Step</c> go through these stages, and start over periodically and after a failure:
/// 1. Audit: list the archive to find missing objects and the end of its log (the tail).
/// 2. Proof: compare the tail with this learner's log by their running hashes.
/// 3. If they match, append. If the archive is empty, or the slots after its tail are gone, start a new recovery window: a base backup and
/// the gapless log after it. If the logs differ or cannot be compared, start a new timeline.
/// 4. Upload log segments and base backups as they become due.
/// A barrier is a no-op log entry: once this learner has applied it, it has applied everything committed before.
/// </remarks>
internal sealed class Uploader(ArchiveContext context, LogUpload log, BaseBackups backups)
{
    // Time for the other learners to resend the replicated archiving state, in case this one skipped the slot of an update.
    private static readonly TimeSpan ResendWait = TimeSpan.FromSeconds(1);

    // Audits are spaced so that they add at most 25% to the upload requests. An audit takes seven requests, plus one per listing page.
    private const int IntervalsPerAudit = 30;
    private const int SegmentsPerInterval = 250;

    private readonly Timelines timelines = new(context);
    private readonly VerdictReview verdict = new(context, backups);
    private readonly ulong firstBarrier = context.Register.SendBarrier();
    private long? firstBarrierAt;
    private TailProof? proof;
    private ulong? proofBarrier;
    private bool isTailProven;
    private long? auditedAt;
    private TimeSpan auditInterval;
    private Slot auditedBackupSlot;

    // Since when this learner has lacked the log after the archive's end (tail); null if it has that log.
    private long? lackingSince;

    // How long it had lacked that log before the archive last failed.
    private TimeSpan lackedBefore;
    private bool needsNewWindow;
    private (LearnerPosition Position, ulong Barrier)? restartCandidate;

    /// <summary>
    /// Whether the cluster has had time to report a different uploader. Until then this one only appends to a verified end.
    /// </summary>
    public bool IsConfirmed => firstBarrierAt is not null
        && (context.Position.IsAlone || context.Time.HasPassed(firstBarrierAt, ResendWait));

    /// <summary>Whether the archive has been audited, no proof is in progress, and this learner is confirmed as the uploader.</summary>
    public bool IsSettled => proof is null && auditedAt is not null && IsConfirmed;

    /// <summary>The local problem for which another learner should take over; empty if there is none.</summary>
    public string Obstacle => lackingSince is null ? backups.Obstacle
        : $"{context.Position.Name} lacks the log after the last archived slot. "
            + "Archiving is paused so that a learner that still has those entries can take over.";

    private bool HasArchivedSlots => context.Tail.End > Slot.None;

    /// <summary>Does one step of auditing or uploading. Returns whether it made progress, so that more work may be due.</summary>
    public bool Step(bool isShuttingDown)
    {
        firstBarrierAt ??= context.Register.HasPassed(firstBarrier, context.Position) ? context.Time.GetTimestamp() : null;
        if (auditedAt is null || (lackingSince is not null && proof?.IsReading != true && IsAuditOlder(context.Options.Interval)))
        {
            Audit();
        }

        if (proof is { } pending && !AdvanceProof(pending))
        {
            return pending.IsReading;
        }

        var isBusy = context.Position.StoreBytes > 0 && Upload(isShuttingDown);
        if (!isShuttingDown)
        {
            verdict.Step();
        }

        // The periodic audit runs right after an upload, so that it does not delay the next log segment.
        if (!isShuttingDown && IsAuditOlder(auditInterval)
            && (isBusy || context.Position.ChangedAt <= context.Tail.End || !HasArchivedSlots))
        {
            Audit();
            return true;
        }

        return isBusy;
    }

    /// <summary>
    /// Forces a new audit, because a failed request may still have taken effect. Also pauses the wait for another learner to take over,
    /// since the archive may have been unreachable for the others too, from the last audit on.
    /// </summary>
    public void OnFailure()
    {
        if (auditedAt > lackingSince)
        {
            lackedBefore += context.Time.GetElapsedTime(lackingSince.Value, auditedAt.Value);
        }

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
    private bool AdvanceProof(TailProof pending)
    {
        var relation = pending.Advance();
        lackingSince = relation switch
        {
            TailRelation.Gap or TailRelation.Unproven => lackingSince ?? context.Time.GetTimestamp(),
            TailRelation.Pending => lackingSince,
            _ => null,
        };
        if (relation is TailRelation.Gap or TailRelation.Unproven)
        {
            // The archive has responded, so the obstacle is what a person needs to know.
            context.Progress = context.Progress with { Failure = null };
        }

        if (relation == TailRelation.Pending || !(relation == TailRelation.Continues || MayDecide(relation)))
        {
            return false;
        }

        proof = null;
        lackingSince = null;
        lackedBefore = TimeSpan.Zero;
        if (relation is TailRelation.Continues or TailRelation.Empty or TailRelation.Gap)
        {
            needsNewWindow = relation != TailRelation.Continues;
            AdoptVerifiedTail(pending);
            return true;
        }

        timelines.Fork(pending.Audit, DescribeForkReason(relation));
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
            context.Position.IsAlone || context.Time.HasPassed(lackingSince, context.Options.GapDelay - lackedBefore),
        _ => context.Register.HasPassed(proofBarrier ??= context.Register.SendBarrier(), context.Position),
    };

    private static string DescribeForkReason(TailRelation relation) => relation switch
    {
        TailRelation.Ahead => "the archive has slots that the cluster has not chosen, as after disks were rolled back",
        TailRelation.Diverged => "the archive's log differs from the cluster's, as after disks were rolled back or cloned",
        TailRelation.Unproven => "no learner has the log needed to verify the archive's end",
        _ => throw new UnreachableException($"{relation} is an unexpected archive state for starting a timeline."),
    };

    private void AdoptVerifiedTail(TailProof proven)
    {
        var audit = proven.Audit;
        var before = context.Record;
        var lastFullCheck = audit.Checks.FindLast(check => check.IsOfEverything);
        var record = before with
        {
            Tail = proven.Tail,
            Marker = audit.Marker ?? before.Marker,
            IsEstablished = audit.Marker is not null || (before.IsEstablished && context.Archive.IsFolder),
            Verified = audit.Checks.FindLast(check => check.IsOfEverything && check.IsResult),
            Unfinished = lastFullCheck is { IsResult: false } ? lastFullCheck : null,
        };
        context.Progress = context.Progress with { Record = record, Bases = audit.Bases, Checks = audit.Checks };
        verdict.Review(audit);
        context.Progress = context.Progress with { IsKnown = true };
        isTailProven = !needsNewWindow;
        if (proven.Tail.IsDamaged && !before.Tail.IsDamaged)
        {
            context.ReportGap(
                $"The archive has a missing or damaged object up to slot {proven.Tail.Start}, so a new backup is made. 'paxosctl backup "
                + "verify' names the object. Check the bucket's lifecycle rules.");
        }
        else if (proven.Tail.End < before.Tail.End)
        {
            context.Host.Warn($"The archive has lost the log after slot {proven.Tail.End}, "
                + "so that part is uploaded again from this learner's disk.");
        }

        // As after a verification, listings then offer no time that needs the object.
        if (audit.NewDamage is { } damage)
        {
            context.History.WriteCheck(damage);
        }

        timelines.ReviewOtherCluster();
    }

    private bool Upload(bool isShuttingDown)
    {
        // A timeline is established once its first object, the marker, is in the archive and that fact is committed.
        var isEstablished = IsConfirmed && timelines.Establish();
        if (needsNewWindow)
        {
            return isEstablished && StartNewWindow();
        }

        var outcome = log.Step(urgentTo: isShuttingDown ? context.Position.ChangedAt : backups.AwaitedLog);
        if (outcome == LogUpload.Outcome.Trimmed)
        {
            isTailProven = false;
            auditedAt = null;
            return false;
        }

        // Audits again before completing a base backup, in case a clone of the cluster has written to this timeline meanwhile.
        if (!isShuttingDown && backups.AwaitedLog > auditedBackupSlot)
        {
            auditedBackupSlot = backups.AwaitedLog;
            auditedAt = null;
            return true;
        }

        return (!isShuttingDown && isEstablished && backups.Step()) || outcome == LogUpload.Outcome.Uploaded;
    }

    // Restarts archiving at a later slot, which opens a new recovery window.
    private bool StartNewWindow()
    {
        var before = context.Tail;
        if (!TryRestartAtSnapshot() && !TryRestartAtPosition())
        {
            return false;
        }

        needsNewWindow = false;
        restartCandidate = null;
        isTailProven = true;
        if (before.End > Slot.None)
        {
            var gap = new SlotRange(before.End.Next, context.Tail.End);
            context.ReportGap(
                $"The archive lacks the slots {gap}, and no learner could upload them. "
                + "Points in time within that gap cannot be restored. A new recovery window begins.");
        }

        return true;
    }

    // Starting at the newest snapshot avoids writing another. A forked timeline must start later, to share no slot with its parent.
    private bool TryRestartAtSnapshot()
    {
        var slot = context.Position.Snapshot;
        var isUsable = restartCandidate is null && slot > context.Tail.End && (HasArchivedSlots || context.Record.Timeline == 0);
        using var snapshot = isUsable ? context.Disk.OpenSnapshot(slot) : null;
        return snapshot is not null && log.TryRestart(slot, snapshot.Manifest.ChainHash);
    }

    // The on-disk journal lags behind the applied slot, so the same position is retried until the journal has it.
    private bool TryRestartAtPosition()
    {
        var (position, barrier) = restartCandidate ??= (context.Position, context.Register.SendBarrier());
        if (position.AppliedTo > context.Tail.End && log.TryRestart(position.AppliedTo, position.Hash))
        {
            return true;
        }

        var isUnusable = context.Disk.ReadLog(position.AppliedTo, 1) is not [] && context.Register.HasPassed(barrier, context.Position);
        restartCandidate = isUnusable ? null : restartCandidate;
        return false;
    }
}
