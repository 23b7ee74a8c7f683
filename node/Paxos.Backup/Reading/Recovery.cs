using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Store.Engine;

namespace Paxos.Backup.Reading;

/// <summary>
/// Point-in-time recovery from a backup archive. Loads the newest usable base backup before the target of a <see cref="RestorePlan"/>,
/// replays the log up to the target, and checks that the result is the requested state. If it is not, because the log has a gap, the
/// timeline was abandoned earlier, or the clock went back, the error says what can be restored instead.
/// </summary>
/// <param name="spill">Where large values are stored on disk; null for temporary files.</param>
internal sealed class Recovery(RestorePlan plan, WorkProgress progress, Action<string> warn, ValueSpill? spill)
{
    // The most candidate revisions that an error suggests. Finding each takes a replay.
    private const int SuggestionsMax = 3;

    /// <summary>The timeline to restore from: its base backups (Bases) and log.</summary>
    private History History => plan.History;

    public Replay Run()
    {
        if (plan.Ambiguity is { } clockJump)
        {
            throw CreateAmbiguousTimeError(clockJump);
        }

        foreach (var later in plan.PassedOver)
        {
            warn($"Cluster {later} is newer, but has no backup. Cluster {History.Id} is restored, without the other's writes.");
        }

        var target = plan.Targets[0];
        var replay = LoadBaseBackup(target);
        var reachedTarget = replay.ApplyTo(target);

        // If the target is on an ancestor timeline, SharedTo is the last slot that it shares with the requested timeline.
        var isBeforeFork = !(replay.State.AppliedTo > plan.SharedTo || (replay.State.AppliedTo == plan.SharedTo && target.SlotMax is null));
        if (!isBeforeFork)
        {
            throw new BackupException(
                $"The cluster left timeline {History.Id.Timeline:x8} after slot {plan.SharedTo}, and {plan.Point} is later than that. "
                + "Choose an earlier state, or select that abandoned timeline explicitly: --timeline, or timeline=ID in restore-from.");
        }

        if (!reachedTarget)
        {
            CheckEndOfLog(replay, target);
        }
        else if (target.At is { } targetTime)
        {
            CheckClockMonotonic(replay, target, targetTime);
        }

        return replay;
    }

    private void CheckEndOfLog(Replay replay, RecoveryTarget target)
    {
        var gapText = replay.Gap?.Describe(History.Id, replay.Date);

        // IsLoss: the missing slots were uploaded and then lost, as opposed to never archived.
        if (replay.Gap is { IsLoss: true })
        {
            throw new DamagedArchiveException($"{gapText} {replay.DescribeLastGoodState()}");
        }

        // An empty target requests the newest state, for which a gap is only a warning.
        if (replay.Gap is not null && target != new RecoveryTarget())
        {
            throw new BackupException(
                $"{gapText} {replay.DescribeLastGoodState()} Choose a point in time within the windows of 'paxosctl backup list'.");
        }

        if (target.Revision is not null || replay.State.AppliedTo < target.SlotMin)
        {
            throw new BackupException(
                $"The log of cluster {History.Id} ends at revision {replay.State.Store.Revision}, before "
                + $"{(target.Revision is { } revision ? $"{revision}" : $"slot {target.SlotMin}")}. Choose at most its last revision.");
        }

        if (replay.Gap is not null)
        {
            warn($"{gapText} There is no base backup after that gap yet, so later writes are missing.");
        }
        else if (target.At > replay.Date)
        {
            warn($"The archive has nothing after {Moment.FormatNext(replay.Date)}: later writes, if any, are missing.");
        }
    }

    // Segment names contain dates, so they reveal a backward clock jump near the target even if the archive's record of it is lost.
    private void CheckClockMonotonic(Replay replay, RecoveryTarget target, DateTimeOffset targetTime)
    {
        var slot = replay.State.AppliedTo;
        var scanLimit = History.Bases.Where(name => name.Slot > slot).Skip(1).FirstOrDefault()?.Slot;
        var backdatedSegment = History.Archive.ListSegments(slot.Next)
            .TakeWhile(name => !(name.Last > target.SlotMax || name.First > scanLimit))
            .FirstOrDefault(name => name.First > slot.Next && name.Date < targetTime - ClockStep.Tolerance);
        if (backdatedSegment is not null)
        {
            throw new BackupException(
                $"{Moment.Format(targetTime)} is ambiguous: the cluster's clock went back. "
                + $"The log reaches that time at revision {replay.State.Store.Revision}, and the later slot "
                + $"{backdatedSegment.Last} has an earlier date. Name a revision instead; 'paxosctl history' lists revisions.");
        }
    }

    private BackupException CreateAmbiguousTimeError(ClockStep clockJump)
    {
        var revisions = new SortedSet<long>();
        foreach (var target in plan.Targets.TakeLast(SuggestionsMax))
        {
            var replay = LoadBaseBackup(target);
            replay.ApplyTo(target);
            revisions.Add(replay.State.Store.Revision);
        }

        var cause = clockJump.Slot > History.End
            ? $"the archive ends at {Moment.Format(clockJump.Before)}, which is in the future"
            : $"the cluster's clock went back from {Moment.Format(clockJump.Expected)} to {Moment.Format(clockJump.After)}";
        return new BackupException(
            $"{Moment.Format(plan.Point.At!.Value)} is ambiguous, because {cause}. It may be revision {string.Join(" or ", revisions)}. "
            + "Name a revision; 'paxosctl history' shows them.");
    }

    // Loads the newest base backup before the target, and falls back to older ones if it is damaged.
    private Replay LoadBaseBackup(RecoveryTarget target)
    {
        var bases = target.FindBases(History.Bases);
        for (var index = bases.Count - 1; ; index--)
        {
            try
            {
                return new Replay(History, bases[index], progress, spill);
            }
            catch (DamagedArchiveException damage)
            {
                if (index == 0 || !HasLogBetween(bases[index - 1], bases[index]))
                {
                    throw new DamagedArchiveException(
                        $"{damage.Message} No earlier backup can be replayed to this point. "
                        + "Choose another recovery point from 'paxosctl backup list'.");
                }

                warn($"{damage.Message} The backup {bases[index - 1].Title} and the log after it are used instead.");
            }
        }
    }

    private bool HasLogBetween(BaseName from, BaseName to) =>
        new LogWalk(History.Archive, from.Slot, []).ListSegments().Any(segment => segment.Name.Last >= to.Slot);
}
