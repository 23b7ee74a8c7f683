using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Replication;

/// <summary>One key at the replica and at its source. At most one of them lacks it.</summary>
public readonly record struct KeyPair(KeySummary? Own, KeyValue? Source)
{
    public ReadOnlyMemory<byte> Key => (Source ?? Own!.Entry).Key;

    /// <summary>Pairs the source's keys of a completed read with the replica's keys in the same range.</summary>
    public static IEnumerable<KeyPair> Join(SummaryPage own, ReadSourceRange read)
    {
        var covered = SourcePager.CoveredBy(read);
        return Join(own.Keys.Where(it => covered.Contains(it.Entry.Key.Span)), read.Result.Keys);
    }

    /// <summary>Pairs two lists that are ordered by key.</summary>
    public static IEnumerable<KeyPair> Join(IEnumerable<KeySummary> own, IEnumerable<KeyValue> source)
    {
        var rest = new Queue<KeyValue>(source);
        foreach (var summary in own.Where(it => !it.Entry.IsTombstone))
        {
            while (rest.TryPeek(out var lower) && KeyComparer.Instance.Compare(lower.Key, summary.Entry.Key) < 0)
            {
                yield return new(null, rest.Dequeue());
            }

            var isInBoth = rest.TryPeek(out var next) && next.Key.Span.SequenceEqual(summary.Entry.Key.Span);
            yield return new(summary, isInBoth ? rest.Dequeue() : null);
        }

        foreach (var higher in rest)
        {
            yield return new(null, higher);
        }
    }

    /// <summary>Whether no history can lead from the replica's key to the source's.</summary>
    /// <param name="revision">The replica's revision.</param>
    /// <param name="isSourceLater">Whether the source was read at a later one.</param>
    public bool Conflicts(long revision, bool isSourceLater)
    {
        if (Source is null || Source.CreateRevision > revision)
        {
            return !isSourceLater;
        }

        if (Own?.Entry is not { } own || own.CreateRevision != Source.CreateRevision)
        {
            return true;
        }

        return Source.ModRevision > revision ? Source.Version <= own.Version : Own.Hash != KeyDigests.HashOf([Source]);
    }
}
