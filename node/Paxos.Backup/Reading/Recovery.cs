using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Backup.Reading;

/// <summary>Carries out a <see cref="RestorePlan"/>: it gives the state that was asked for, or refuses and says what can be had.</summary>
internal sealed class Recovery(RestorePlan plan, WorkProgress progress, Action<string> warn, ValueSpill? spill)
{
    // Each takes a replay.
    private const int OffersMax = 3;

    private History History => plan.History;

    public Replay Run()
    {
        if (plan.Doubt is { } step)
        {
            throw RefuseDate(step);
        }

        var target = plan.Targets[0];
        var replay = Load(target);
        var hasArrived = replay.ApplyTo(target);
        var isOnShared = !(replay.State.AppliedTo > plan.SharedTo || (replay.State.AppliedTo == plan.SharedTo && target.Most is null));
        if (!isOnShared)
        {
            throw new BackupException(
                $"The cluster left timeline {History.Id.Timeline:x8} after slot {plan.SharedTo}, and {plan.Point} lies behind that. "
                + "Choose an earlier state, or restore from that timeline by naming it.");
        }

        if (!hasArrived)
        {
            JudgeEnd(replay, target);
        }
        else if (target.At is { } at)
        {
            CheckDatesRise(replay, target, at);
        }

        return replay;
    }

    private void JudgeEnd(Replay replay, RecoveryTarget target)
    {
        var gapText = replay.Gap?.Describe(History.Id, replay.Date);
        if (replay.Gap is { IsLoss: true })
        {
            throw new DamagedArchiveException($"{gapText} {replay.Offer()}");
        }

        if (replay.Gap is not null && target != new RecoveryTarget())
        {
            throw new BackupException($"{gapText} {replay.Offer()} Choose a moment from the windows of 'paxosctl backup list'.");
        }

        if (target.Revision is not null || replay.State.AppliedTo < target.Least)
        {
            throw new BackupException(
                $"The log of cluster {History.Id} ends at revision {replay.State.Store.Revision}, before "
                + $"{(target.Revision is { } revision ? $"{revision}" : $"slot {target.Least}")}. Choose that one or an earlier one.");
        }

        if (replay.Gap is not null)
        {
            warn($"{gapText} That has no backup yet, so later writes are missing.");
        }
        else if (target.At > replay.Date)
        {
            warn($"The archive has nothing after {Moment.FormatNext(replay.Date)}: later writes, if any, are missing.");
        }
    }

    // The names of the segments around the state show a step back of the clock also where the object that records it is lost.
    private void CheckDatesRise(Replay replay, RecoveryTarget target, DateTimeOffset at)
    {
        var slot = replay.State.AppliedTo;
        var until = History.Bases.Where(name => name.Slot > slot).Skip(1).FirstOrDefault()?.Slot;
        var contrary = History.Archive.ListSegments(slot.Next).TakeWhile(name => !(name.Last > target.Most || name.First > until))
            .FirstOrDefault(name => name.First > slot.Next && name.Date < at - ClockStep.Tolerance);
        if (contrary is not null)
        {
            throw new BackupException(
                $"{Moment.Format(at)} has no certain state: it is reached at revision {replay.State.Store.Revision}, and the later slot "
                + $"{contrary.Last} has an earlier date. Name a revision; 'paxosctl history' shows them.");
        }
    }

    private BackupException RefuseDate(ClockStep step)
    {
        var revisions = new SortedSet<long>();
        foreach (var target in plan.Targets.TakeLast(OffersMax))
        {
            var replay = Load(target);
            replay.ApplyTo(target);
            revisions.Add(replay.State.Store.Revision);
        }

        var cause = step.Slot > History.End
            ? $"the archive ends at {Moment.Format(step.Before)}, which is in the future"
            : $"the cluster's clock went back from {Moment.Format(step.Expected)} to {Moment.Format(step.After)}";
        return new BackupException(
            $"{Moment.Format(plan.Point.At!.Value)} has no certain state, because {cause}. It may be revision "
            + $"{string.Join(" or ", revisions)}. Name a revision; 'paxosctl history' shows them.");
    }

    private Replay Load(RecoveryTarget target)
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
                if (index == 0 || !Leads(bases[index - 1], bases[index]))
                {
                    throw new DamagedArchiveException(
                        $"{damage.Message} No earlier backup leads to this moment. 'paxosctl backup list' shows the others.");
                }

                warn($"{damage.Message} The backup {bases[index - 1].Title} and the log behind it take its place.");
            }
        }
    }

    private bool Leads(BaseName from, BaseName to) =>
        new LogWalk(History.Archive, from.Slot, []).ListSegments().Any(segment => segment.Name.Last >= to.Slot);
}
