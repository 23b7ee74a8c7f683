using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Backup.Reading;

/// <summary>
/// Reads from a history what <see cref="WitnessRule"/> needs. The uploader's marks suffice, except for the last write before a failover,
/// and for log without marks. Those are replayed.
/// </summary>
/// <remarks>What is damaged or lacks its key is skipped, since it cannot be restored either.</remarks>
public sealed class Testimony(History history, WorkProgress progress, ValueSpill? spill = null)
{
    private readonly List<RoleMark> stored = ReadMarks(history);

    /// <summary>The times for which the history does not answer, if they end after a date.</summary>
    public List<BlindSpan> ListBlindSpans(DateTimeOffset since = default) =>
        [.. Judge(ListMarks(Slot.None, until: null)).Where(span => span.To > since).Select(Resolve)];

    /// <param name="target">Where that time lies in the log.</param>
    /// <returns>Null if the history answers for the time.</returns>
    internal BlindSpan? FindBlindSpan(DateTimeOffset at, RecoveryTarget target)
    {
        var from = target.FindBases(history.Bases).FindLast(name => name.Date < at) ?? history.Bases[0];

        // The log before that backup can only show that a lag was harmless, or where a span began.
        return Find(from.Slot) is not { } span ? null
            : stored.Exists(it => it.Role == PairRole.Unknown && it.Slot < from.Slot) && from != history.Bases[0] ? Find(Slot.None)
            : span;

        BlindSpan? Find(Slot first) => Judge(ListMarks(first, at))
            .Where(it => at < it.To && (it.From < at || it.Doubt?.Earliest.Date < at))
            .Select(Resolve).FirstOrDefault(it => it.From < at);
    }

    // Each run of segments has a tag. Versions before 0.9.0 put no mark in front of it.
    private static List<RoleMark> ReadMarks(History history)
    {
        var marks = history.Archive.ListRoles().ToList();
        var unmarked = history.Tags.Where(tag => tag.Kind == TagKind.LogKey).Select(tag => tag.Slot.Previous).Append(Slot.None)
            .Except(marks.Select(mark => mark.Slot)).Select(slot => RoleMark.Unknown(slot, date: default));
        return [.. marks.Concat(unmarked).OrderBy(it => (it.Slot, it.Role, it.Since, -it.Revision))];
    }

    private static bool IsUnreadable(BackupException failure) => failure is DamagedArchiveException || failure.MissingKey is not null;

    private IEnumerable<BlindSpan> Judge(List<RoleMark> marks) => WitnessRule.ListBlindSpans(marks, history.LastWrite ?? default);

    // No log before the slot `first` is replayed, and none after the cluster was a current standby at the time `until`.
    private List<RoleMark> ListMarks(Slot first, DateTimeOffset? until)
    {
        var marks = new List<RoleMark>();
        Slot? unknownSince = null;
        foreach (var mark in stored.Append(null))
        {
            if (mark is { Role: PairRole.Unknown })
            {
                unknownSince ??= Slot.Max(mark.Slot, first);
                continue;
            }

            if (unknownSince is { } start && !(mark?.Slot <= start) && !IsUneventful(marks.LastOrDefault(), mark)
                && ReplayMarks(start, mark, until, marks))
            {
                break;
            }

            marks.AddRange(mark is null ? [] : [mark]);
            unknownSince = null;
        }

        return marks;

        static bool IsUneventful(RoleMark? before, RoleMark? after) =>
            after is { IsPrimary: true } && after.Sequence == (before?.Sequence ?? 0);
    }

    // Adds the marks from a slot to the next stored one. Returns whether the time `until` is settled.
    private bool ReplayMarks(Slot start, RoleMark? next, DateTimeOffset? until, List<RoleMark> marks)
    {
        var bases = history.Bases.Skip(history.Bases.Count(name => name.Slot <= start) - 1).Where(name => !(name.Slot >= next?.Slot));
        var lastSequence = next?.Sequence ?? (bases.Count() > 1 ? FindLastSequence() : null);
        RoleMark? previous = null;
        var target = new RecoveryTarget { SlotMax = next?.Slot, Until = it => IsSettled(it) || IsLastState(it) };
        foreach (var name in lastSequence == 0 ? [] : bases.Where(name => !(name.Slot <= previous?.Slot)))
        {
            try
            {
                previous = null;
                var replay = new Replay(history, name, progress, spill) { OnApplied = Observe };
                Observe(replay);
                if (replay.ApplyTo(target))
                {
                    return IsSettled(replay.State.Store.Replica);
                }
            }
            catch (BackupException failure) when (IsUnreadable(failure))
            {
                // The next backup may be readable.
            }
        }

        return false;

        bool IsSettled(ReplicaState state) => previous?.Role == PairRole.Current && RoleMark.FindCurrentAt(state) >= until;

        bool IsLastState(ReplicaState state) => !state.IsReplica && state.Sequence >= lastSequence && previous?.Slot >= start;

        void Observe(Replay replay)
        {
            var entry = RoleMark.Of(replay.State.AppliedTo, replay.Date, replay.State.Store.Replica, replay.State.Store.Revision);
            marks.AddRange(entry.Slot < start ? [] : previous?.Slot >= start ? previous.ListChanges(entry) : [entry]);
            previous = entry;
        }
    }

    // With it, the log after a primary's last change of state need not be replayed.
    private long? FindLastSequence()
    {
        try
        {
            var replay = new Replay(history, history.Bases[^1], progress, spill);
            replay.ApplyTo(new RecoveryTarget());
            return replay.State.Store.Replica.Sequence;
        }
        catch (BackupException failure) when (IsUnreadable(failure))
        {
            return null;
        }
    }

    private BlindSpan Resolve(BlindSpan span) =>
        span.Doubt is { } doubt ? WitnessRule.Widen(span, FindLastWrite(doubt), history.Archive.ListSteps()) : span;

    // Searches backwards, from backup to backup. An expiry does not count, because a lease can end between a start and its wait.
    private (Slot, DateTimeOffset)? FindLastWrite(Doubt doubt)
    {
        var (end, endRevision) = (doubt.Last, (long?)null);
        foreach (var name in history.Bases.Where(name => name.Slot < doubt.Last && !(name.Revision >= doubt.SharedRevision)).Reverse())
        {
            var target = new RecoveryTarget { SlotMax = end, Revision = doubt.SharedRevision };
            if (end > doubt.Earliest.Slot && name.Revision != endRevision && FindLastWrite(name, target) is { } write)
            {
                return write;
            }

            (end, endRevision) = (name.Slot, name.Revision);
        }

        return null;
    }

    private (Slot, DateTimeOffset)? FindLastWrite(BaseName from, RecoveryTarget target)
    {
        (Slot, DateTimeOffset)? last = null;
        try
        {
            var replay = new Replay(history, from, progress, spill);
            replay.State.Observe((_, operation) => last = operation is null ? last : (replay.State.AppliedTo.Next, replay.Date));
            replay.ApplyTo(target);
            return last;
        }
        catch (BackupException failure) when (IsUnreadable(failure))
        {
            return last ?? (from.Slot, from.Date);
        }
    }
}
