using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Reading;

/// <summary>The times between two others, for which a history does not answer.</summary>
/// <param name="From">The last time before them; the minimum if the history begins with them.</param>
/// <param name="To">The first time after them; the maximum if the history ends with them.</param>
/// <param name="Reason">A clause, such as <c>the cluster was a replica that lagged behind its source</c>.</param>
public sealed record BlindSpan(DateTimeOffset From, DateTimeOffset To, string Reason)
{
    /// <summary>Whether another cluster may have made changes that this log never got.</summary>
    public bool MayHideChanges { get; init; }

    /// <summary>Null if <see cref="From"/> is certain.</summary>
    internal Doubt? Doubt { get; init; }
}

/// <summary>Says that entries before a <see cref="BlindSpan"/> may be wrong in showing the cluster as the primary.</summary>
/// <param name="Earliest">The first of them.</param>
/// <param name="Last">The slot of the last of them.</param>
/// <param name="IsSuperseded">Whether the cluster has learned that its partner was promoted.</param>
/// <param name="SharedRevision">The partner got this revision as a standby, so it was promoted later. Null if none is known.</param>
internal sealed record Doubt(RoleMark Earliest, Slot Last, bool IsSuperseded, long? SharedRevision);

/// <summary>A point in time lies in a <see cref="BlindSpan"/>.</summary>
internal sealed class UnwitnessedTimeException(DateTimeOffset at, BlindSpan span) : BackupException(
    $"The archive does not know the state of {Moment.Format(at)}, because {span.Reason}. "
    + (span.From > DateTimeOffset.MinValue ? $"The last time before that it knows is {Moment.Format(span.From)}. " : "")
    + (span.To < DateTimeOffset.MaxValue ? $"The next one is {Moment.FormatNext(span.To)}. " : "")
    + "Choose a time from 'paxosctl backup list', or use the other cluster's archive. "
    + "For what this cluster had, name a revision; 'paxosctl history' lists them.")
{
    public BlindSpan Span => span;
}

/// <summary>
/// An archive answers for a time only between two of its own entries that show its cluster as the primary or a current standby (rule H8 in
/// protocol.md). This decides which times are left.
/// </summary>
internal static class WitnessRule
{
    /// <param name="marks">In the order of the log.</param>
    /// <param name="end">The date of the log's last entry.</param>
    public static IEnumerable<BlindSpan> ListBlindSpans(IReadOnlyList<RoleMark> marks, DateTimeOffset end)
    {
        RoleMark? before = null;
        RoleMark? primarySince = null;
        var between = new List<RoleMark>();
        foreach (var mark in marks.Append(null))
        {
            if (mark is { IsWitness: false })
            {
                between.Add(mark);
                continue;
            }

            if (between.Count > 0 && !HidesNothing(before, between, mark))
            {
                yield return CreateSpan(before, between, mark, primarySince);
            }

            // A wait may have ended by a timeout, so it proves nothing about the time before it.
            var earlier = between.TrueForAll(it => it.Role == PairRole.Waiting) ? primarySince ?? between.FirstOrDefault() : null;
            primarySince = mark is { IsPrimary: true } ? earlier ?? mark : null;
            before = mark;
            between.Clear();
        }

        if (marks is [.., { Role: PairRole.Primary or PairRole.Current }])
        {
            yield return new(end, DateTimeOffset.MaxValue, "the log ends, and the other cluster may have written since");
        }
    }

    /// <summary>Moves the start of a span back to the last time at which the cluster was certainly the primary.</summary>
    /// <param name="lastWrite">The last write of an application within the doubt that is not above its shared revision.</param>
    /// <param name="steps">The history's clock steps, in the order of their slots. A step forward is an outage.</param>
    public static BlindSpan Widen(BlindSpan span, (Slot Slot, DateTimeOffset Date)? lastWrite, IEnumerable<ClockStep> steps)
    {
        var doubt = span.Doubt!;
        var (slot, date) = lastWrite?.Slot > doubt.Earliest.Slot ? lastWrite.Value : (doubt.Earliest.Slot, doubt.Earliest.Date);

        // A superseded cluster may have run on behind a partition. Any other has entries between its start and its wait.
        var from = doubt.IsSuperseded
            ? date
            : steps.FirstOrDefault(it => it.Slot > slot && it.Slot <= doubt.Last && it.Size > TimeSpan.Zero)?.Before;
        return span with { From = from < span.From ? from.Value : span.From, Doubt = null };
    }

    // Only the owner ends a wait with a new term. A lag is harmless if the source has not changed, or if it is no longer than any other.
    private static bool HidesNothing(RoleMark? before, List<RoleMark> between, RoleMark? after) => after is not null
        && (between.TrueForAll(it => it.Role == PairRole.Waiting)
            ? after.IsPrimary && after.Term == between[0].Term
            : before is not null && between.TrueForAll(it => it.Role == PairRole.Behind)
                && (after.Revision == between[0].Revision || after.Date - between[0].Since <= RoleMark.LagMax));

    private static BlindSpan CreateSpan(RoleMark? before, List<RoleMark> between, RoleMark? after, RoleMark? primarySince)
    {
        var cause = between.MaxBy(it => it.Role)!;
        var from = before is null ? DateTimeOffset.MinValue : between.Min(it => it.Since);
        var isSuperseded = cause.Role == PairRole.Superseded;
        return new(from, after?.Date ?? DateTimeOffset.MaxValue, Explain(cause))
        {
            MayHideChanges = cause.Role >= PairRole.Waiting,
            Doubt = primarySince is not null && (isSuperseded || between[0].Role == PairRole.Waiting)
                ? new(primarySince, between[0].Slot, isSuperseded, isSuperseded && cause.Revision > 0 ? cause.Revision : null)
                : null,
        };
    }

    private static string Explain(RoleMark cause) => cause.Role switch
    {
        PairRole.Superseded => $"cluster {cause.SourceId:x16} may have been the primary, and has replaced this one",
        PairRole.Retired => "the cluster was retired, and an etcd may have taken its place",
        PairRole.Exercise => "the cluster was promoted for an exercise, and was not the primary",
        PairRole.Waiting => "the cluster was down or waited, and did not hear whether its partner was promoted",
        PairRole.Copying => "the cluster was a replica that lagged, or whose copy was incomplete",
        _ => "the cluster was a replica that lagged behind its source",
    };
}
