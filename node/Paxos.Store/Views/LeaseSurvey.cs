using Paxos.Store.Engine;
using Paxos.Store.Tree;

namespace Paxos.Store.Views;

/// <summary>Computes one page of a <see cref="LeaseSurveyOperation"/> from an immutable copy of the store, on any thread.</summary>
/// <param name="readable">The keys that the caller may read; all others are skipped.</param>
internal sealed class LeaseSurvey(StoreView view, RangeSet readable, LeaseSurveyOperation survey)
{
    private readonly List<LeasedKey> keys = [];
    private readonly List<LockQueue> locks = [];
    private int visitCount;

    private bool IsFull => survey.Limit > 0
        ? keys.Count >= Math.Min(survey.Limit, LeaseSurveyOperation.KeysMax)
        : locks.Count >= LeaseSurveyOperation.KeysMax;

    public LeaseSurveyResult Run()
    {
        var range = KeyRange.OfPrefix(survey.Prefix);
        range = survey.From.Span.SequenceCompareTo(range.From.Span) > 0 ? range with { From = survey.From } : range;
        foreach (var history in view.Leases.Any() ? readable.Within(range).SelectMany(view.Keys.Within) : [])
        {
            var isMatch = history.IsLive && history.Newest.Lease is not 0 and var lease && (survey.Lease == 0 || survey.Lease == lease);
            if (visitCount++ >= SurveyOperation.VisitsMax || (isMatch && IsFull))
            {
                return new(keys, locks, CursorAt(history.Key));
            }

            if (isMatch)
            {
                if (survey.Limit > 0)
                {
                    keys.Add(Describe(history));
                }

                AddLockOf(Cut(history.Key), history.Newest.Lease);
            }
        }

        return new(keys, locks, default);
    }

    private static ReadOnlyMemory<byte> Cut(ReadOnlyMemory<byte> key) => key[..Math.Min(key.Length, SurveyOperation.NameBytesMax)];

    // A cursor is as short as a name. If long keys with one beginning fill a whole page, the rest of them is skipped.
    private ReadOnlyMemory<byte> CursorAt(ReadOnlyMemory<byte> key) =>
        Cut(key).Span.SequenceCompareTo(survey.From.Span) > 0 ? Cut(key) : new SurveyRow(Cut(key), RowKind.Cut, 0).End;

    private LeasedKey Describe(KeyHistory history)
    {
        var version = history.Newest;
        var lease = view.FindLease(version.Lease);
        return new(
            Cut(history.Key),
            history.Key.Length > SurveyOperation.NameBytesMax,
            version.Value.Length <= LeaseSurveyOperation.ValueBytesMax ? version.Value.Read() : default,
            lease with { Id = version.Lease, EndsAt = Math.Max(0, lease.EndsAt - view.Metadata.ClusterTime) });
    }

    private void AddLockOf(ReadOnlyMemory<byte> key, long lease)
    {
        var prefix = key[..(key.Span.LastIndexOf((byte)'/') + 1)];
        if (prefix.IsEmpty || !System.Text.Ascii.Equals(key.Span[prefix.Length..], $"{lease:x}")
            || locks.Exists(known => known.Prefix.Span.SequenceEqual(prefix.Span)))
        {
            return;
        }

        // Every key of the prefix counts, as it does for those who wait: an older one blocks them even if it has no lease.
        var range = KeyRange.OfPrefix(prefix);
        var all = readable.Contains(range.From, range.RangeEnd) ? view.Keys.Within(range).Take(SurveyOperation.VisitsMax + 1).ToList() : [];
        visitCount += all.Count;
        var oldest = all.Where(history => history.IsLive).OrderBy(history => history.Newest.CreateRevision)
            .Take(all.Count > SurveyOperation.VisitsMax ? 0 : LeaseSurveyOperation.ContendersMax);
        locks.Add(new(prefix, readable.Within(range).Sum(view.Keys.CountLive), [.. oldest.Select(Describe)]));
    }
}
