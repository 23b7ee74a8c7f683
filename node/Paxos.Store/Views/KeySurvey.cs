using System.Text;
using System.Text.Unicode;
using Paxos.Store.Engine;
using Paxos.Store.Tree;

namespace Paxos.Store.Views;

/// <summary>
/// Computes one page of a key listing, search or usage report (a survey) from an immutable copy of the store, on any thread.
/// </summary>
/// <param name="readable">The keys that the caller may read; all others are skipped.</param>
internal sealed class KeySurvey(StoreView view, RangeSet readable, SurveyOperation survey)
{
    private const byte Separator = (byte)'/';

    private readonly KeyRange prefixRange = KeyRange.OfPrefix(survey.Prefix);
    private readonly SurveyRow emptyTotal = new(survey.Prefix, RowKind.Prefix, 0);
    private readonly string? caselessText =
        survey.IgnoresCase && Utf8.IsValid(survey.Text.Span) ? Encoding.UTF8.GetString(survey.Text.Span) : null;

    private char[] decoded = [];
    private int visitCount;

    public SurveyResult Run() => survey.Kind == SurveyKind.Usage ? MeasureUsage() : List();

    private IEnumerable<KeyHistory> From(ReadOnlyMemory<byte> key) =>
        readable.Within(key.Span.SequenceCompareTo(prefixRange.From.Span) > 0 ? prefixRange with { From = key } : prefixRange)
            .SelectMany(view.Keys.Within);

    // After each row the scan seeks past it, so the cost of a prefix does not depend on its number of keys.
    private SurveyResult List()
    {
        var rows = new List<SurveyRow>();
        var from = survey.From;
        while (FindNextMatch(from) is { } found)
        {
            if (visitCount > SurveyOperation.VisitsMax)
            {
                return new(view.Revision, rows, emptyTotal, found.Key);
            }

            if (rows.Count == survey.Limit)
            {
                return new(view.Revision, rows, emptyTotal, from);
            }

            var (name, kind) = RowNameOf(found.Key, survey.Kind == SurveyKind.Level ? 1 : int.MaxValue);
            rows.Add(new(name, kind, kind == RowKind.Key ? 1 : readable.Within(KeyRange.OfPrefix(name)).Sum(view.Keys.CountLive)));
            if ((from = rows[^1].End).IsEmpty)
            {
                break;
            }
        }

        return new(view.Revision, rows, emptyTotal, default);
    }

    // Returns the next matching key, or the key at which this page's budget of visits ran out.
    private KeyHistory? FindNextMatch(ReadOnlyMemory<byte> from)
    {
        foreach (var history in From(from))
        {
            var suffix = history.Key.Span[survey.Prefix.Length..];

            // VisitsMax bounds the work per page. A long key counts as several visits, because searching it takes longer.
            if (visitCount > SurveyOperation.VisitsMax || (history.IsLive && HasText(suffix)))
            {
                return history;
            }

            visitCount += 1 + (suffix.Length / SurveyOperation.NameBytesMax);
        }

        return null;
    }

    private bool HasText(ReadOnlySpan<byte> suffix)
    {
        if (caselessText is null)
        {
            return suffix.IndexOf(survey.Text.Span) >= 0;
        }

        decoded = decoded.Length < suffix.Length ? new char[2 * suffix.Length] : decoded;
        return decoded.AsSpan(0, Encoding.UTF8.GetChars(suffix, decoded)).Contains(caselessText, StringComparison.OrdinalIgnoreCase);
    }

    private SurveyResult MeasureUsage()
    {
        var rows = new List<SurveyRow>();
        var next = ReadOnlyMemory<byte>.Empty;
        foreach (var history in From(survey.From))
        {
            if (visitCount > SurveyOperation.VisitsMax)
            {
                next = history.Key;
                break;
            }

            visitCount += history.VersionCount;
            var (name, kind) = RowNameOf(history.Key, survey.Depth);
            var liveBytes = KeySpace.LiveBytesOf(history);
            var bytes = history is { VersionCount: 1, IsLive: true } ? liveBytes : KeySpace.BytesOf(history, view.CompactRevision);
            var row = new SurveyRow(name, kind, history.IsLive ? 1 : 0, liveBytes, bytes - liveBytes);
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

    // The row that a key belongs to: its prefix of the given depth, or else the key itself, truncated (RowKind.Cut) if it is too long.
    private (ReadOnlyMemory<byte> Name, RowKind Kind) RowNameOf(ReadOnlyMemory<byte> key, int depth)
    {
        var truncatedKey = key[..Math.Min(key.Length, SurveyOperation.NameBytesMax)];

        // Most keys of Kubernetes and others begin with a slash, and nobody thinks of that as a level.
        var end = survey.Prefix.IsEmpty && key.Span[0] == Separator ? 1 : survey.Prefix.Length;
        while (truncatedKey.Span[end..].IndexOf(Separator) is >= 0 and var found)
        {
            end += found + 1;
            if (--depth == 0)
            {
                return (key[..end], RowKind.Prefix);
            }
        }

        return (truncatedKey, truncatedKey.Length < key.Length ? RowKind.Cut : RowKind.Key);
    }
}
