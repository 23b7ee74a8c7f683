using Paxos.Backup.Format;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Reading;

/// <summary>Where a point in time lies in a history (the archived log of one timeline of a cluster).</summary>
/// <param name="Targets">Empty if the time is outside the history; several if the dates are ambiguous.</param>
/// <param name="Ambiguity">The backward clock step that makes the targets unreliable; null if there is none.</param>
internal sealed record DateLookup(IReadOnlyList<RecoveryTarget> Targets, ClockStep? Ambiguity);

/// <summary>
/// Maps the target time of a point-in-time recovery to a position in the archived log. The log's timestamps come from the leader's wall
/// clock, which can jump, so one time may match several positions. That is reported instead of guessed (rule H4 in protocol.md).
/// </summary>
/// <remarks>
/// A clock step is a recorded jump in the timestamps. A forward step alone is an outage; a backward step proves a wrong clock.
/// 1. The constructor pairs each backward step with a forward step of about the same size. The clock was wrong between the two. For
/// example, +1 h at slot 100 and -1 h at slot 200 mean that slots 100 to 199 are dated an hour too late.
/// 2. It splits the log at backward and paired steps into runs, within which timestamps only increase.
/// 3. <c>Find</c> returns a target for each run that contains the time, and a corrected one for each wrong-clock period that does.
/// </remarks>
internal sealed class DateIndex
{
    // Smaller backward steps are not paired with a forward step, because every leader election causes one of that size.
    private static readonly TimeSpan MatchedStepMin = TimeSpan.FromSeconds(5);

    // This machine's clock may be a little behind the cluster's.
    private static readonly TimeSpan FutureTolerance = TimeSpan.FromMinutes(1);

    private readonly List<MonotonicRun> runs = [];
    private readonly List<(ClockStep Begin, ClockStep End)> wrongClockPeriods = [];

    /// <param name="oldest">The history's oldest base backup.</param>
    /// <param name="steps">In the order of their slots.</param>
    /// <param name="now">A history that ends in the future is assumed to have a clock that is still ahead.</param>
    public DateIndex(IEnumerable<ClockStep> steps, BaseName oldest, Slot end, DateTimeOffset lastWrite, DateTimeOffset? now)
    {
        var all = steps.Where(step => step.Slot <= end).DistinctBy(step => step.Slot).ToList();
        var isAhead = lastWrite - now > FutureTolerance;
        all.AddRange(isAhead ? [new ClockStep(end.Next, lastWrite, lastWrite, now!.Value)] : []);
        foreach (var (index, back) in all.Index().Where(it => -it.Item.Size >= MatchedStepMin))
        {
            if (all.Take(index).LastOrDefault(forward => CancelOut(forward, back, back.Before - forward.After, end)) is { } earlierStep)
            {
                wrongClockPeriods.Add((earlierStep, back));
            }

            if (all.Skip(index).FirstOrDefault(forward => CancelOut(forward, back, forward.Before - back.After, end)) is { } laterStep)
            {
                wrongClockPeriods.Add((back, laterStep));
            }
        }

        // Splits the log into runs. A step's Before and After are the dates around the jump, and Expected is After without the jump.
        var pairedSteps = wrongClockPeriods.SelectMany(it => new[] { it.Begin, it.End }).ToHashSet();
        ClockStep? begin = null;
        foreach (var step in all.Where(step => step.Size < TimeSpan.Zero || pairedSteps.Contains(step)))
        {
            var from = begin?.After ?? (oldest.Slot < step.Slot ? oldest.Date : step.Before);
            runs.Add(new MonotonicRun(begin, step, from, step.Expected));
            begin = step;
        }

        runs.AddRange(isAhead ? [] : [new MonotonicRun(begin, null, begin?.After ?? oldest.Date, lastWrite)]);
    }

    /// <param name="history">It must have a base backup.</param>
    public static DateIndex Of(History history, DateTimeOffset? now) =>
        new(history.Archive.ListSteps(), history.Bases[0], history.End, history.LastWrite!.Value, now);

    /// <summary>The times that a wrong clock has made ambiguous, or has left out.</summary>
    public IEnumerable<BlindSpan> ListAmbiguous()
    {
        var tick = TimeSpan.FromTicks(1);
        var limits = runs.SelectMany(it => new[] { it.From, it.To })
            .Concat(wrongClockPeriods.SelectMany(it => new[] { it.Begin.Before, it.End.After })).Distinct().Order().ToList();

        // The result of a lookup changes only at a limit.
        return limits.Zip(limits.Skip(1)).Where(it => IsRefused(it.First + tick)).Select(it => new BlindSpan(
            IsRefused(it.First) ? it.First - tick : it.First,
            IsRefused(it.Second) ? it.Second + tick : it.Second,
            "the cluster's clock was wrong"));

        bool IsRefused(DateTimeOffset at) => Find(at, TimeSpan.Zero) is not { Ambiguity: null, Targets.Count: > 0 };
    }

    /// <param name="beyondEnd">How long after its last write a history still covers a point in time.</param>
    public DateLookup Find(DateTimeOffset at, TimeSpan beyondEnd)
    {
        var covering = runs.FindAll(it => it.From <= at && at <= it.To + (it.End is null ? beyondEnd : TimeSpan.Zero));
        var targets = covering.ConvertAll(it => TargetBetween(it.Begin, it.End, at));
        var ambiguity = covering.Count > 1 ? covering.SelectMany(it => new[] { it.End, it.Begin }).MinBy(step => step?.Size) : null;
        foreach (var (begin, end) in wrongClockPeriods)
        {
            var back = begin.Size < TimeSpan.Zero ? begin : end;
            if (begin.Before < at && at < end.After)
            {
                // Converts the requested time to what the wrong clock showed then.
                targets.Add(TargetBetween(begin, end, back == begin ? at + back.Size : at - back.Size));
                ambiguity = back;
            }
            else if (covering.Exists(it => it.Begin?.Slot >= begin.Slot && it.End?.Slot <= end.Slot))
            {
                ambiguity = back;
            }
        }

        return new DateLookup(targets, ambiguity);
    }

    // Whether a forward and a backward step are the two ends of one wrong-clock period. Their sizes may differ: a restart's outage
    // lengthens a forward step and shortens a backward one. They are not paired if drift between them could explain the backward step.
    private static bool CancelOut(ClockStep forward, ClockStep back, TimeSpan timeBetween, Slot end) =>
        forward.Size + ClockStep.Tolerance >= -back.Size && timeBetween * ClockStep.DriftMax <= -back.Size
        && (forward.Size <= 2 * -back.Size || back.Slot > end);

    private static RecoveryTarget TargetBetween(ClockStep? begin, ClockStep? end, DateTimeOffset at) =>
        new() { SlotMin = begin?.Slot.Previous ?? Slot.None, SlotMax = end?.Slot.Previous, At = at };

    /// <summary>The slots between two clock steps, within which dates only increase. A null step is the log's start or end.</summary>
    private sealed record MonotonicRun(ClockStep? Begin, ClockStep? End, DateTimeOffset From, DateTimeOffset To);
}
