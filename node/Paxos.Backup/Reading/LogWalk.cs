using Paxos.Backup.Format;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Reading;

/// <summary>A range of slots that is missing from a history (the archived log of one timeline of a cluster).</summary>
/// <param name="IsLoss">True if the slots were uploaded and then lost; false if they were never archived.</param>
public sealed record LogGap(SlotRange Slots, bool IsLoss)
{
    public string Describe(HistoryId history, DateTimeOffset after) => IsLoss
        ? $"The log segment for slots {Slots} is missing or damaged in {history.Folder}log/."
        : $"The learners could not archive the slots {Slots}, after {Moment.Format(after)}, and began a new chain "
            + "(a new base backup and the log after it). Points in time within the gap cannot be restored.";
}

/// <summary>
/// Finds how far a timeline's archived log continues without a gap after the slot <c>start</c>, for restores and for listing recovery
/// windows. It reads only the names of the log segments, which contain their first and last slots. Segments overlap if two learners
/// uploaded the same slots.
/// </summary>
/// <param name="damage">Damage found by verification. The segments that it names are treated as missing.</param>
internal sealed class LogWalk(ClusterArchive archive, Slot start, IReadOnlyList<CheckName> damage)
{
    private LogGap? gap;

    /// <summary>The last slot of the segments so far.</summary>
    public Slot End { get; private set; } = start;

    /// <summary>Yields each segment that extends the contiguous log, together with the later segments that overlap it.</summary>
    public IEnumerable<(SegmentName Name, SegmentName[] Overlaps)> ListSegments()
    {
        using var names = archive.ListSegments(End.Next).GetEnumerator();
        var hasMore = names.MoveNext();
        var next = hasMore ? names.Current : null;
        while (next is not null)
        {
            if (next.First > End.Next || IsDamaged(next))
            {
                // IsFirst marks a segment at which archiving restarted, so the slots before it were never uploaded.
                gap = next.First > End.Next
                    ? new LogGap(new(End.Next, next.First.Previous), IsLoss: !next.IsFirst)
                    : new LogGap(new(End.Next, next.Last), IsLoss: true);
                yield break;
            }

            End = next.Last;
            var overlaps = new List<SegmentName>();
            for (; hasMore && names.Current.First <= End; hasMore = names.MoveNext())
            {
                overlaps.Add(names.Current);
            }

            overlaps.Remove(next);
            yield return (next, [.. overlaps]);
            next = overlaps.Where(name => name.Last > End).MaxBy(name => name.Last) ?? (hasMore ? names.Current : null);
        }
    }

    /// <summary>
    /// The gap after <see cref="End"/>, up to the next segment or base backup; null if the history ends there. Call this after listing all
    /// segments.
    /// </summary>
    public LogGap? FindGap(IEnumerable<BaseName> bases) =>
        bases.FirstOrDefault(name => name.Slot > End) is { } next && !(gap?.Slots.Last <= next.Slot)
            ? new LogGap(new(End.Next, next.Slot), gap?.IsLoss ?? false)
            : gap;

    private bool IsDamaged(SegmentName name) => damage.Any(check => check.Kind == CheckKind.DamagedLog && check.To == name.Last);
}
