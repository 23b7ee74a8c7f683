using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Backup.Reading;

/// <summary>A state that has all of the source's writes up to a time.</summary>
internal readonly record struct CompleteState(Slot Slot, long Revision, DateTimeOffset At)
{
    public override string ToString() => $"{Moment.Format(At)}, revision {Revision}";
}

/// <summary>The archive does not say what the source had at a point in time, because its replica was behind.</summary>
internal sealed class ReplicaLagException(DateTimeOffset at, CompleteState before, CompleteState? after) : BackupException(
    $"At {Moment.Format(at)} the cluster was a replica that lagged behind its source, so the state of that time is not known. "
    + $"It was current at {before}, and {(after is null ? "not again in the log that follows" : $"again at {after}")}. "
    + "Restore a revision instead; 'paxosctl history' lists them.")
{
    public CompleteState Before => before;

    public CompleteState? After => after;
}

/// <summary>
/// Adds to <see cref="Recovery"/> what the log of a replica cluster needs: its timestamps say when a write arrived, not when the source
/// made it, and during a copy it has no state that the source ever had (rule H8 in protocol.md).
/// </summary>
/// <remarks>A store cannot go back, so where the answer lies beyond the wanted slot, the log is replayed a second time.</remarks>
internal sealed class ReplicaRecovery(RestorePlan plan, WorkProgress progress, ValueSpill? spill)
{
    /// <summary>Twice the time in which a replica without lag probes its source and logs the result.</summary>
    public static readonly TimeSpan LagMax = TimeSpan.FromSeconds(3);

    /// <summary>When a replica last had all of its source's writes; null if it cannot lag, or has not reported yet.</summary>
    public static DateTimeOffset? FindCurrentAt(ReplicaState replica) =>
        replica.IsReplica && replica.Report.CurrentAt > 0 ? Format.NameFields.ToDate((ulong)replica.Report.CurrentAt) : null;

    public static string DescribeLag(DateTimeOffset currentAt) =>
        $"The replica lagged: writes of its source after {Moment.Format(currentAt)} may be missing.";

    public Replay Run(Action<string> warn)
    {
        if (plan.Point.At is { } at && plan.History.Archive.ListSuperseded().FirstOrDefault(it => it.From <= at && at <= it.To) is { } time)
        {
            throw CreateSupersededError(at, time.Sentence);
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

    private static BackupException CreateSupersededError(DateTimeOffset at, string finding) => new(
        $"{finding}, so this archive does not have the state of {Moment.Format(at)}. Use that cluster's archive, or an earlier time. "
        + "For what this cluster had, name a revision; 'paxosctl history' lists them.");

    private static BackupException CreateCopyError(Replay replay) => new(
        $"At revision {replay.State.Store.Revision} the cluster was a replica whose copy of its source was incomplete. "
        + "Restore a point in time before or after that copy.");

    // Applies the log until the replica is known to have all that its source had at a time; null if the readable log ends first.
    private static CompleteState? CatchUp(Replay replay, DateTimeOffset at)
    {
        try
        {
            var target = new RecoveryTarget { Until = it => !it.IsReplica || (it.Rules.IsRestorable && FindCurrentAt(it) >= at) };
            return replay.ApplyTo(target) ? new CompleteState(replay.State.AppliedTo, replay.State.Store.Revision, replay.Date) : null;
        }
        catch (BackupException failure) when (failure is DamagedArchiveException || failure.MissingKey is not null)
        {
            return null;
        }
    }

    // It returns either, so that the first store can be collected before the second is built.
    private (Replay? Result, Slot Slot) ReplayOrFindSlot(Action<string> warn)
    {
        var replay = new Recovery(plan, progress, warn, spill).Run();
        var replica = replay.State.Store.Replica;
        if (plan.Point.At is { } wanted && replica.Mode == ClusterMode.Superseded)
        {
            throw CreateSupersededError(wanted, $"Cluster {replica.SourceId:x16} had replaced this one");
        }

        if (plan.Point.At is { } at && replica.IsReplica)
        {
            return (null, CheckCurrent(replay, at, warn));
        }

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

    private Slot CheckCurrent(Replay replay, DateTimeOffset at, Action<string> warn)
    {
        var wasCopying = !replay.State.Store.Replica.Rules.IsRestorable;
        var before = FindLastComplete(replay);
        var wasCurrent = !wasCopying && (plan.IsBeyondEnd ? replay.Date : at) - before.At <= LagMax;
        var after = CatchUp(replay, at);
        if (after is null && wasCurrent)
        {
            warn($"The cluster was a replica: writes of its source after {Moment.Format(before.At)} may be missing.");
            return before.Slot;
        }

        // A lag in which the source has not changed hides nothing.
        return after?.Revision == before.Revision || (wasCurrent && after?.At - at <= LagMax)
            ? before.Slot
            : throw new ReplicaLagException(at, before, after);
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
