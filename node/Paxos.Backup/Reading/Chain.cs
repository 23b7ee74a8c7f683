using Paxos.Backup.Format;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Reading;

/// <summary>Bases with the log from the first one on, without a gap. Every moment in it can be restored.</summary>
/// <param name="Segments">Each ends later than the one before.</param>
/// <param name="Gap">The slots that the archive lacks between this chain and a later part; null if nothing follows.</param>
/// <param name="IsGapLoss">Whether those slots were uploaded once. Otherwise the learners gave them up.</param>
public sealed record Chain(
    ClusterArchive Archive, IReadOnlyList<BaseName> Bases, IReadOnlyList<SegmentName> Segments, SlotRange? Gap, bool IsGapLoss)
{
    public Slot End => Segments is [.., var last] ? last.Last : Bases[0].Slot;

    public DateTimeOffset From => Bases[0].Date;

    public DateTimeOffset To => Segments is [.., var last] && last.Date > Bases[^1].Date ? last.Date : Bases[^1].Date;

    /// <summary>Such as <c>from 2026-12-04T06:00:01Z to 2026-12-18T14:05:00Z</c>; both can be restored.</summary>
    public string Window => $"from {Moment.FormatNext(From)} to {Moment.FormatNext(To)}";

    /// <summary>A sentence about the gap.</summary>
    public string GapText => IsGapLoss
        ? $"The object of the slots {Gap} is missing in cluster-{Archive.ClusterId:x16}/log/."
        : $"The learners could not archive the slots {Gap}, after {Moment.Format(To)}, and began a new chain.";

    /// <summary>The chains of a cluster, oldest first.</summary>
    public static List<Chain> ListAll(ClusterArchive archive)
    {
        // A base is written after the log that leads to it, so in this order no listing shows a gap that is none.
        var bases = archive.ListBases();
        var segments = new Queue<SegmentName>(bases.Count == 0 ? [] : archive.ListSegments(bases[0].Slot.Next));
        var chains = new List<Chain>();
        for (var next = 0; next < bases.Count;)
        {
            var (end, log) = (bases[next].Slot, new List<SegmentName>());
            while (segments.TryPeek(out var segment) && segment.First <= end.Next)
            {
                if (segments.Dequeue().Last > end)
                {
                    log.Add(segment);
                    end = segment.Last;
                }
            }

            var own = bases.Skip(next).TakeWhile(name => name.Slot <= end).ToList();
            next += own.Count;
            chains.Add(WithGap(new Chain(archive, own, log, null, false), bases.ElementAtOrDefault(next), segments.FirstOrDefault()));
        }

        return chains;
    }

    private static Chain WithGap(Chain chain, BaseName? nextBase, SegmentName? nextSegment) =>
        nextSegment is not null && (nextBase is null || nextSegment.First.Previous <= nextBase.Slot)
            ? chain with { Gap = new(chain.End.Next, nextSegment.First.Previous), IsGapLoss = !nextSegment.IsFirst }
            : chain with { Gap = nextBase is null ? null : new(chain.End.Next, nextBase.Slot) };
}
