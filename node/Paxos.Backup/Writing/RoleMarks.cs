using Paxos.Backup.Format;
using Paxos.Consensus.Log;
using Paxos.Store;

namespace Paxos.Backup.Writing;

/// <summary>Decides which <see cref="RoleMark"/>s are written before a log segment.</summary>
internal static class RoleMarks
{
    /// <param name="tail">The archive's end before the segment.</param>
    /// <param name="startsRun">Whether another process may have uploaded the segment before.</param>
    public static List<RoleMark> List(LearnerPosition position, ArchiveTail tail, IEnumerable<DatedBatch> batches, bool startsRun)
    {
        var previous = Describe(position, tail.End, tail.Date);
        List<RoleMark> marks = startsRun || previous.Role == PairRole.Unknown ? [previous] : [];
        foreach (var entry in batches.Select(it => Describe(position, it.Slot, it.Date)))
        {
            foreach (var mark in previous.ListChanges(entry))
            {
                // A replica that hovers at the limit would cost two objects a second. Its lags count as one.
                if (mark.Role == PairRole.Behind && marks is [.., { Role: PairRole.Behind }, { Role: PairRole.Current } end]
                    && mark.Since - end.Date < RoleMark.LagMax)
                {
                    marks.RemoveAt(marks.Count - 1);
                }
                else
                {
                    marks.Add(mark);
                }
            }

            previous = entry;
        }

        return marks;
    }

    private static RoleMark Describe(LearnerPosition position, Slot slot, DateTimeOffset date) =>
        position.Replica.IsInitial ? RoleMark.Of(slot, date, ReplicaState.Initial, revision: 0)
        : position.ReplicaTrail.Find(slot) is { } step ? RoleMark.Of(slot, date, step.State, step.Revision)
        : RoleMark.Unknown(slot, date);
}
