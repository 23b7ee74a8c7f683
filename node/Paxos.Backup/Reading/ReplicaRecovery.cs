using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Store.Engine;

namespace Paxos.Backup.Reading;

/// <summary>A state that has all of the source's writes up to a time.</summary>
internal readonly record struct CompleteState(Slot Slot, long Revision, DateTimeOffset At)
{
    public override string ToString() => $"{Moment.Format(At)}, revision {Revision}";
}

/// <summary>
/// Adds to <see cref="Recovery"/> what the log of a cluster in a pair needs: it has not witnessed every time, and during a copy it has no
/// state that the source ever had (rule H8 in protocol.md).
/// </summary>
/// <remarks>A store cannot go back, so where the answer lies beyond the wanted slot, the log is replayed a second time.</remarks>
internal sealed class ReplicaRecovery(RestorePlan plan, WorkProgress progress, ValueSpill? spill)
{
    public static string DescribeLag(DateTimeOffset currentAt) =>
        $"The replica lagged: writes of its source after {Moment.Format(currentAt)} may be missing.";

    public Replay Run(Action<string> warn)
    {
        if (plan is { Point.At: { } at, Ambiguity: null }
            && new Testimony(plan.History, progress, spill).FindBlindSpan(at, plan.Targets[0]) is { } span)
        {
            throw new UnwitnessedTimeException(at, span);
        }

        var (result, slot) = ReplayOrFindSlot(warn);
        result ??= ReplayTo(slot);
        if (!result.State.Store.Replica.Rules.IsRestorable)
        {
            throw CreateCopyError(result);
        }

        if (result.State.Store.Replica is { IsResynchronized: true, BaseRevision: var resumedAt } && plan.Point.Revision < resumedAt)
        {
            throw new BackupException(
                $"The cluster was a replica that never had revision {plan.Point.Revision}: its source had compacted it. "
                + $"Restore revision {resumedAt}, or one before that gap; 'paxosctl history' lists them.");
        }

        if (plan.Point.Revision < result.State.Store.Revision)
        {
            throw new BackupException(
                $"The cluster never had revision {plan.Point.Revision}: it jumped from an earlier one to {result.State.Store.Revision}. "
                + "Restore that, or one before the jump; 'paxosctl history' lists them.");
        }

        if (result.IsLagging && plan.Point.IsNewest)
        {
            warn(DescribeLag(result.CurrentAt));
        }

        return result;
    }

    private static BackupException CreateCopyError(Replay replay) => new(
        $"At revision {replay.State.Store.Revision} the cluster was a replica whose copy of its source was incomplete. "
        + "Restore a point in time before or after that copy.");

    // It returns either, so that the first store can be collected before the second is built.
    private (Replay? Result, Slot Slot) ReplayOrFindSlot(Action<string> warn)
    {
        var replay = new Recovery(plan, progress, warn, spill).Run();
        var replica = replay.State.Store.Replica;
        if (!replica.Rules.IsRestorable && plan.Point.IsNewest)
        {
            var last = FindLastComplete(replay);
            warn($"The cluster was a replica whose new copy was incomplete. This is its last complete state, of {last}.");
            return (null, last.Slot);
        }

        // A copy has its revision before it has its keys. The backup that follows it has both.
        return !replica.Rules.IsRestorable && plan.History.Bases.LastOrDefault(name => name.Revision == plan.Point.Revision) is { } backup
            ? (null, backup.Slot)
            : (replay, Slot.None);
    }

    // Versions up to 0.6.0 made backups during a copy, so the last complete state may precede several.
    private CompleteState FindLastComplete(Replay replay)
    {
        var last = replay.LastComplete;
        var bases = plan.History.Bases.Where(name => name.Slot <= replay.Base.Slot).ToList();
        for (var index = bases.Count - 1; last is null && index > 0; index--)
        {
            var earlier = new Replay(plan.History, bases[index - 1], progress, spill);
            earlier.ApplyTo(RecoveryTarget.Of(bases[index].Slot));
            last = earlier.LastComplete;
        }

        return last ?? throw CreateCopyError(replay);
    }

    // The first replay has given the warnings.
    private Replay ReplayTo(Slot slot) => new Recovery(plan with { Targets = [RecoveryTarget.Of(slot)] }, progress, _ => { }, spill).Run();
}
