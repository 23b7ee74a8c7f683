namespace Paxos.Backup.Reading;

/// <summary>Whole seconds that can all be restored: a part of a <see cref="Chain"/> without a <see cref="BlindSpan"/>.</summary>
/// <param name="Ending">Says in sentences why the next second cannot be restored; empty if the archive ends there.</param>
public sealed record RecoveryWindow(Chain Chain, DateTimeOffset From, DateTimeOffset To, string Ending)
{
    /// <summary>The windows of one history, oldest first.</summary>
    /// <param name="now">The current time, to detect dates in the future.</param>
    public static List<RecoveryWindow> ListAll(History history, DateTimeOffset? now, WorkProgress progress)
    {
        if (Chain.ListAll(history.Archive, progress) is not [_, ..] chains || history.Bases.Count == 0)
        {
            return [];
        }

        // The log may have grown since the history was read.
        history = history.LastWrite < chains[^1].To ? History.Read(history.Archive) : history;
        var spans = new Testimony(history, progress).ListBlindSpans().Concat(DateIndex.Of(history, now).ListAmbiguous())
            .OrderBy(span => span.From).ToList();
        return [.. chains.SelectMany(chain => Split(chain, spans)).Where(window => window.From <= window.To)];
    }

    /// <summary>Such as <c>from 2026-12-04T06:00:01Z to 2026-12-18T14:05:00Z</c>.</summary>
    public override string ToString() => $"from {Moment.Format(From)} to {Moment.Format(To)}";

    private static IEnumerable<RecoveryWindow> Split(Chain chain, List<BlindSpan> spans)
    {
        var from = chain.From;

        // Writes may be missing before a gap. At the archive's end, the second of the last write counts.
        var to = chain.Gap is null ? RoundUp(chain.To) : chain.To;
        foreach (var span in spans.Where(span => span.From < to && span.To > from))
        {
            var ending = span.From < chain.To ? $"Then {span.Reason}." : chain.GapText;
            if (span.From >= from)
            {
                yield return new(chain, RoundUp(from), RoundDown(span.From), ending);
            }

            from = span.To;
        }

        if (from <= to)
        {
            yield return new(chain, RoundUp(from), RoundDown(to), chain.GapText);
        }
    }

    private static DateTimeOffset RoundDown(DateTimeOffset date) => date.AddTicks(-(date.Ticks % TimeSpan.TicksPerSecond));

    private static DateTimeOffset RoundUp(DateTimeOffset date) => RoundDown(date.AddTicks(TimeSpan.TicksPerSecond - 1));
}
