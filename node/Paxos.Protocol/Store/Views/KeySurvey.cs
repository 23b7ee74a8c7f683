using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Tree;

namespace Paxos.Protocol.Store.Views;

/// <summary>
/// Computes one page of a key listing, search or usage report (a survey) from an immutable copy of the store, on any thread.
/// </summary>
/// <param name="readable">The keys that the caller may read; all others are skipped.</param>
internal sealed class KeySurvey(StoreView view, RangeSet readable, SurveyOperation survey)
{
    private const byte Separator = (byte)'/';

    private readonly KeyRange all = KeyRange.OfPrefix(survey.Prefix);
    private readonly SurveyRow emptyTotal = new(survey.Prefix, RowKind.Prefix, 0);
    private int visits;

    public SurveyResult Run() => survey.Kind == SurveyKind.Usage ? Measure() : List();

    private IEnumerable<KeyHistory> From(ReadOnlyMemory<byte> key) =>
        readable.Within(key.Span.SequenceCompareTo(all.From.Span) > 0 ? all with { From = key } : all).SelectMany(view.Keys.Within);

    // After each row the scan seeks past it, so the cost of a prefix does not depend on its number of keys.
    private SurveyResult List()
    {
        var rows = new List<SurveyRow>();
        var from = survey.From;
        while (FindWanted(from) is { } found)
        {
            if (visits > SurveyOperation.VisitsMax)
            {
                return new(view.Revision, rows, emptyTotal, found.Key);
            }

            if (rows.Count == survey.Limit)
            {
                return new(view.Revision, rows, emptyTotal, from);
            }

            var (name, kind) = NameOf(found.Key, survey.Kind == SurveyKind.Level ? 1 : int.MaxValue);
            rows.Add(new(name, kind, kind == RowKind.Key ? 1 : readable.Within(KeyRange.OfPrefix(name)).Sum(view.Keys.CountLive)));
            if ((from = rows[^1].End).IsEmpty)
            {
                break;
            }
        }

        return new(view.Revision, rows, emptyTotal, default);
    }

    // Returns the next matching key, or the key at which this page's budget of visits ran out.
    private KeyHistory? FindWanted(ReadOnlyMemory<byte> from)
    {
        foreach (var history in From(from))
        {
            var rest = history.Key.Span[survey.Prefix.Length..];

            // Searching a long key is as much work as visiting many.
            if (visits > SurveyOperation.VisitsMax || (history.IsLive && rest.IndexOf(survey.Text.Span) >= 0))
            {
                return history;
            }

            visits += 1 + (rest.Length / SurveyOperation.NameBytesMax);
        }

        return null;
    }

    private SurveyResult Measure()
    {
        var rows = new List<SurveyRow>();
        var next = ReadOnlyMemory<byte>.Empty;
        foreach (var history in From(survey.From))
        {
            if (visits > SurveyOperation.VisitsMax)
            {
                next = history.Key;
                break;
            }

            visits += history.VersionCount;
            var (name, kind) = NameOf(history.Key, survey.Depth);
            var live = KeySpace.LiveBytesOf(history);
            var bytes = history is { VersionCount: 1, IsLive: true } ? live : KeySpace.BytesOf(history, view.CompactRevision);
            var row = new SurveyRow(name, kind, history.IsLive ? 1 : 0, live, bytes - live);
            if (rows is [.., var last] && last.Kind == kind && last.Name.Span.SequenceEqual(name.Span))
            {
                rows[^1] = last.Plus(row);
            }
            else if (bytes > 0)
            {
                rows.Add(row);
            }
        }

        return new(view.Revision, UsageTally.KeepLargest(rows, survey.Limit), UsageTally.Sum(emptyTotal, rows), next);
    }

    private (ReadOnlyMemory<byte> Name, RowKind Kind) NameOf(ReadOnlyMemory<byte> key, int depth)
    {
        var shown = key[..Math.Min(key.Length, SurveyOperation.NameBytesMax)];

        // Most keys of Kubernetes and others begin with a slash, and nobody thinks of that as a level.
        var end = survey.Prefix.IsEmpty && key.Span[0] == Separator ? 1 : survey.Prefix.Length;
        while (shown.Span[end..].IndexOf(Separator) is >= 0 and var found)
        {
            end += found + 1;
            if (--depth == 0)
            {
                return (key[..end], RowKind.Prefix);
            }
        }

        return (shown, shown.Length < key.Length ? RowKind.Cut : RowKind.Key);
    }
}
