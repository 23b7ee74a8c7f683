using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Continuous archiving on a learner that is not the elected uploader. It follows the archiving state replicated through the log (the
/// record). If the uploader is gone, stalls, or records why it cannot continue (its obstacle),
/// it checks the archive's end against its own log (<see cref="TailProof"/>), and claims the
/// role by proposing a record that names itself.
/// </summary>
internal sealed class Standby(ArchiveContext context, LogUpload log, BaseBackups backups)
{
    // Gossip finds the uploader within this time after a start, and a restarted uploader may be back.
    private static readonly TimeSpan AbsenceMax = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan RankDelay = TimeSpan.FromSeconds(2);

    // An upload may be slower than any fixed time, so each takeover from a living uploader doubles the wait before the next.
    private static readonly TimeSpan StallMin = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan TakeoverMemory = TimeSpan.FromHours(1);
    private const int DoublingsMax = 4;

    private ArchiveRecord logged = new();
    private TailProof? proof;
    private bool isAppending;
    private bool hasReachedArchive;
    private long? checkedAt;
    private long? tailVerifiedAt;
    private long? absentSince;
    private long? stalledSince;
    private (ulong? Version, long? At, int Doublings) claimed;

    private TimeSpan Delay => context.Position.Rank * RankDelay;

    private TimeSpan StallMax => ((context.Options.LagMax > StallMin ? context.Options.LagMax : StallMin) * (1 << Doublings)) + Delay;

    private int Doublings => context.Time.HasPassed(claimed.At, TakeoverMemory) ? 0 : claimed.Doublings;

    private bool IsUploaderAbsent => Lasts(absentSince, Delay + (logged.Version == 0 ? TimeSpan.Zero : AbsenceMax));

    private bool IsTakeoverRequested => logged.Obstacle.Length > 0 && !backups.IsBackingOff;

    /// <summary>Called when the log has delivered a new record and the context has adopted it.</summary>
    public void Follow(ArchiveRecord record)
    {
        if (record.Uploader != logged.Uploader || record.Tail.End != logged.Tail.End)
        {
            stalledSince = null;
            absentSince = null;
        }

        // A claim that lost the race with the uploader's periodic update is retried at once. An interval later it would race with the next.
        tailVerifiedAt = claimed.Version == logged.Version ? null : tailVerifiedAt;
        logged = record;
        isAppending = false;
    }

    /// <inheritdoc cref="Archiver.Step"/>
    /// <param name="isLast">Whether the process is shutting down.</param>
    public bool Step(bool isLast)
    {
        var position = context.Position;
        var now = context.Time.GetTimestamp();
        var isPending = position.StoreBytes > 0 && position.ChangedAt > context.Tail.End;
        stalledSince = isPending || logged.Failure.Length > 0 ? stalledSince ?? now : null;
        absentSince = position.Learners.Contains(logged.Uploader) ? null : absentSince ?? now;
        if (isLast ? !isPending : !(IsUploaderAbsent || IsTakeoverRequested || Lasts(stalledSince, StallMax)))
        {
            proof = null;
            CheckArchiveReachable();
            return false;
        }

        if (isAppending)
        {
            return isAppending = log.Step(urgentTo: position.ChangedAt) == LogUpload.Outcome.Uploaded;
        }

        if (proof is null && (isLast || context.Time.HasPassed(tailVerifiedAt, context.Options.Interval)))
        {
            tailVerifiedAt = now;
            proof = new TailProof(context, isTailProven: false);
            context.Progress = context.Progress with { Failure = null };
        }

        return proof is not null && Resolve(proof, isLast);
    }

    public void OnFailure()
    {
        proof = null;
        tailVerifiedAt = logged.Version == 0 ? null : tailVerifiedAt;
        isAppending = false;
        hasReachedArchive = false;
    }

    private bool Lasts(long? since, TimeSpan duration) => since is not null && context.Time.HasPassed(since, duration);

    // Reports an unreachable archive before a takeover is needed. A bucket is probed only until it has responded once.
    private void CheckArchiveReachable()
    {
        if (context.Time.HasPassed(checkedAt, context.Options.Interval) && (!hasReachedArchive || context.Archive.IsFolder))
        {
            checkedAt = context.Time.GetTimestamp();
            context.History.FindMarker();
            context.CheckMounted();
            hasReachedArchive = true;
            context.Progress = context.Progress with { Failure = null };
        }
    }

    private bool Resolve(TailProof pending, bool isLast)
    {
        var relation = pending.Advance();
        if (relation == TailRelation.Pending)
        {
            return pending.IsReading;
        }

        proof = null;
        var continues = relation == TailRelation.Continues && pending.Timeline == context.Record.Timeline;
        if (continues)
        {
            // An uploader of a version before 0.6.0 or without a quorum commits no record, but the archive shows its work.
            stalledSince = pending.Tail.End > context.Tail.End ? null : stalledSince;
            context.Tail = pending.Tail;
            context.Progress = context.Progress with { IsKnown = true };
        }

        // A claim that has no effect means that there is no quorum. That is when archiving what this learner has applied matters most.
        var claims = !isLast && ShouldClaim(continues);
        isAppending = continues && (isLast || (claims && claimed.Version == logged.Version));
        if (claims)
        {
            Claim();
        }

        return isAppending;
    }

    private bool ShouldClaim(bool continues)
    {
        if (logged.Version == 0)
        {
            // The first learner by name is the one that versions before 0.6.0 expect to upload.
            return !continues || context.Position.Rank == 0 || backups.Wanted > Slot.None || Lasts(stalledSince, StallMax);
        }

        // An uploader that waits for a learner with the log is not replaced by another one without it.
        return IsUploaderAbsent || (IsTakeoverRequested && continues)
            || Lasts(stalledSince, StallMax + (continues || logged.Failure.Length > 0 ? TimeSpan.Zero : 2 * context.Options.GapDelay));
    }

    private void Claim()
    {
        var doubles = Lasts(stalledSince, StallMax) && absentSince is null && claimed.Version != logged.Version;
        claimed = (logged.Version, context.Time.GetTimestamp(), Math.Min(DoublingsMax, Doublings + (doubles ? 1 : 0)));
        context.Register.Propose(logged with { Uploader = context.Position.Name, Obstacle = string.Empty });
    }
}
