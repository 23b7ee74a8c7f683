using Paxos.Backup.Format;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Reading;

/// <summary>Where a point in time lies in a history (the archived log of one timeline of a cluster).</summary>
/// <param name="Targets">Empty if the time is outside the history; several if the dates are ambiguous.</param>
/// <param name="Ambiguity">The backward clock step that makes the targets unreliable; null if there is none.</param>
public sealed record DateLookup(IReadOnlyList<RecoveryTarget> Targets, ClockStep? Ambiguity);

/// <summary>
/// Maps a point in time to a log position, although the log's dates are not monotonic (rule H4 in protocol.md). A clock step is a jump in
/// those dates. A forward step alone means an outage. A backward step proves a wrong clock: it was ahead since a forward step of about the
/// same size, or is behind until the next one.
/// </summary>
public sealed class DateIndex
{
    // Smaller backward steps are not paired with a forward step, because every leader election causes one of that size.
    private static readonly TimeSpan MatchedStepMin = TimeSpan.FromSeconds(5);

    // The reader's own clock may be a little behind.
    private static readonly TimeSpan FutureMin = TimeSpan.FromMinutes(1);

    private readonly List<Stretch> stretches = [];
    private readonly List<(ClockStep Begin, ClockStep End)> wrongClockPeriods = [];

    /// <param name="steps">In the order of their slots.</param>
    /// <param name="now">A history that ends in the future is assumed to have a clock that is still ahead.</param>
    public DateIndex(IEnumerable<ClockStep> steps, BaseName oldest, Slot end, DateTimeOffset lastWrite, DateTimeOffset? now)
    {
        var all = steps.Where(step => step.Slot <= end).DistinctBy(step => step.Slot).ToList();
        var isAhead = lastWrite - now > FutureMin;
        all.AddRange(isAhead ? [new ClockStep(end.Next, lastWrite, lastWrite, now!.Value)] : []);
        foreach (var (index, back) in all.Index().Where(it => -it.Item.Size >= MatchedStepMin))
        {
            if (all.Take(index).LastOrDefault(forward => Matches(forward, back, back.Before - forward.After, end)) is { } before)
            {
                wrongClockPeriods.Add((before, back));
            }

            if (all.Skip(index).FirstOrDefault(forward => Matches(forward, back, forward.Before - back.After, end)) is { } after)
            {
                wrongClockPeriods.Add((back, after));
            }
        }

        var paired = wrongClockPeriods.SelectMany(it => new[] { it.Begin, it.End }).ToHashSet();
        ClockStep? begin = null;
        foreach (var step in all.Where(step => step.Size < TimeSpan.Zero || paired.Contains(step)))
        {
            var from = begin?.After ?? (oldest.Slot < step.Slot ? oldest.Date : step.Before);
            stretches.Add(new Stretch(begin, step, from, step.Expected));
            begin = step;
        }

        stretches.AddRange(isAhead ? [] : [new Stretch(begin, null, begin?.After ?? oldest.Date, lastWrite)]);
    }

    /// <param name="beyondEnd">How long after its last write a history still covers a point in time.</param>
    public DateLookup Find(DateTimeOffset at, TimeSpan beyondEnd)
    {
        var covering = stretches.FindAll(it => it.From <= at && at <= it.To + (it.End is null ? beyondEnd : TimeSpan.Zero));
        var targets = covering.ConvertAll(it => Between(it.Begin, it.End, at));
        var ambiguity = covering.Count > 1 ? covering.SelectMany(it => new[] { it.End, it.Begin }).MinBy(step => step?.Size) : null;
        foreach (var (begin, end) in wrongClockPeriods)
        {
            var back = begin.Size < TimeSpan.Zero ? begin : end;
            if (begin.Before < at && at < end.After)
            {
                // What the wrong clock showed at that time.
                targets.Add(Between(begin, end, back == begin ? at + back.Size : at - back.Size));
                ambiguity = back;
            }
            else if (covering.Exists(it => it.Begin?.Slot >= begin.Slot && it.End?.Slot <= end.Slot))
            {
                ambiguity = back;
            }
        }

        return new DateLookup(targets, ambiguity);
    }

    // A restart's outage lengthens a forward step and shortens a backward one. Over a long time, drift can explain a backward step too.
    private static bool Matches(ClockStep forward, ClockStep back, TimeSpan between, Slot end) =>
        forward.Size + ClockStep.Tolerance >= -back.Size && between * ClockStep.DriftMax <= -back.Size
        && (forward.Size <= 2 * -back.Size || back.Slot > end);

    private static RecoveryTarget Between(ClockStep? begin, ClockStep? end, DateTimeOffset at) =>
        new() { SlotMin = begin?.Slot.Previous ?? Slot.None, SlotMax = end?.Slot.Previous, At = at };

    /// <summary>The slots between two steps, whose dates rise.</summary>
    private sealed record Stretch(ClockStep? Begin, ClockStep? End, DateTimeOffset From, DateTimeOffset To);
}
