using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Continuous archiving on a learner that is not the elected uploader: watches the uploader, and takes over if it fails. The learners
/// replicate a record through the Paxos log that says who uploads and where the archived log ends (the tail).
/// </summary>
/// <remarks>
/// A takeover has these stages:
/// 1. Wait until the uploader is missing from gossip, makes no progress, or reports a problem with its own disk (<c>Obstacle</c>).
/// 2. Check whether the archive's tail matches this learner's log (<see cref="TailProof"/>).
/// 3. Claim the role by proposing a record that names this learner. The first claim to be committed wins.
/// If the claim is not committed, as without a quorum, or the process is shutting down, a standby whose log matches uploads the rest of it
/// without being elected (<c>isAppending</c>).
/// </remarks>
internal sealed class Standby(ArchiveContext context, LogUpload log, BaseBackups backups)
{
    // How long the uploader may be missing from gossip: long enough to discover it after a start, or for it to restart.
    private static readonly TimeSpan AbsenceMax = TimeSpan.FromSeconds(3);

    // Standbys take over in name order (Rank), this far apart, so that they do not compete.
    private static readonly TimeSpan RankDelay = TimeSpan.FromSeconds(2);

    // An upload may be slower than any fixed time, so each takeover from a living uploader doubles the wait before the next.
    private static readonly TimeSpan StallMin = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan BackoffResetTime = TimeSpan.FromHours(1);
    private const int BackoffExponentMax = 4;

    // The newest record committed to the Paxos log.
    private ArchiveRecord logged = new();
    private TailProof? proof;
    private bool isAppending;
    private bool hasReachedArchive;
    private long? reachabilityCheckedAt;
    private long? tailVerifiedAt;
    private long? absentSince;
    private long? stalledSince;

    // This learner's last claim: the record version that it was based on, its time, and the backoff exponent.
    private (ulong? Version, long? At, int BackoffExponent) claimed;

    private TimeSpan StaggerDelay => context.Position.Rank * RankDelay;

    private TimeSpan StallMax =>
        ((context.Options.LagMax > StallMin ? context.Options.LagMax : StallMin) * (1 << BackoffExponent)) + StaggerDelay;

    private int BackoffExponent => context.Time.HasPassed(claimed.At, BackoffResetTime) ? 0 : claimed.BackoffExponent;

    private bool IsUploaderAbsent => Lasts(absentSince, StaggerDelay + (logged.Version == 0 ? TimeSpan.Zero : AbsenceMax));

    private bool IsTakeoverRequested => logged.Obstacle.Length > 0 && !backups.IsBackingOff;

    /// <summary>Called when the log has delivered a new record and the context has adopted it.</summary>
    public void Follow(ArchiveRecord record)
    {
        if (record.Uploader != logged.Uploader || record.Tail.End != logged.Tail.End)
        {
            stalledSince = null;
            absentSince = null;
        }

        // A claim that lost the race with the uploader's periodic update is retried at once. After a full interval it would collide with
        // the next update.
        tailVerifiedAt = claimed.Version == logged.Version ? null : tailVerifiedAt;
        logged = record;
        isAppending = false;
    }

    /// <summary>Takes over if the uploader has failed. Returns whether it made progress, so that more work may be due.</summary>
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

        return proof is not null && AdvanceTailCheck(proof, isLast);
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
        if (context.Time.HasPassed(reachabilityCheckedAt, context.Options.Interval) && (!hasReachedArchive || context.Archive.IsFolder))
        {
            reachabilityCheckedAt = context.Time.GetTimestamp();
            context.History.FindMarker();
            context.CheckMounted();
            hasReachedArchive = true;
            context.Progress = context.Progress with { Failure = null };
        }
    }

    private bool AdvanceTailCheck(TailProof check, bool isLast)
    {
        var relation = check.Advance();
        if (relation == TailRelation.Pending)
        {
            return check.IsReading;
        }

        proof = null;

        // Whether the archive's end matches this learner's log, and the learner has every later slot.
        var continues = relation == TailRelation.Continues && check.Timeline == context.Record.Timeline;
        if (continues)
        {
            // An uploader without a quorum commits no record, but the archive shows its work.
            stalledSince = check.Tail.End > context.Tail.End ? null : stalledSince;
            context.Tail = check.Tail;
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
            // Nobody has claimed yet. The first learner by name goes first, so that not all of them do.
            return !continues || context.Position.Rank == 0 || backups.Wanted > Slot.None || Lasts(stalledSince, StallMax);
        }

        // If this learner also lacks the log after the archive's end, it waits longer, so that a learner with that log takes over first.
        return IsUploaderAbsent || (IsTakeoverRequested && continues)
            || Lasts(stalledSince, StallMax + (continues || logged.Failure.Length > 0 ? TimeSpan.Zero : 2 * context.Options.GapDelay));
    }

    private void Claim()
    {
        var backsOff = Lasts(stalledSince, StallMax) && absentSince is null && claimed.Version != logged.Version;
        claimed = (logged.Version, context.Time.GetTimestamp(), Math.Min(BackoffExponentMax, BackoffExponent + (backsOff ? 1 : 0)));
        context.Register.Propose(logged with { Uploader = context.Position.Name, Obstacle = string.Empty });
    }
}
