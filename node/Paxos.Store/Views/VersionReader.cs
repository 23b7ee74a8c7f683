using Paxos.Store.Engine;
using Paxos.Store.Tree;

namespace Paxos.Store.Views;

/// <summary>
/// Reads the version history of one key, newest first, from an immutable copy of the store. It may run on any thread. If the requested key
/// is truncated (<c>IsCut</c>), the first longer live key with that prefix is read.
/// </summary>
internal static class VersionReader
{
    public static VersionsResult Read(StoreView view, RangeSet readable, VersionsOperation request)
    {
        var versions = Find(view, readable, request) is { } history
            ? ListNewestFirst(history, view.CompactRevision, request).Take(VersionsOperation.CountMax + 1).ToList()
            : [];
        return new(view.Revision, [.. versions.Take(VersionsOperation.CountMax)], More: versions.Count > VersionsOperation.CountMax);
    }

    private static KeyHistory? Find(StoreView view, RangeSet readable, VersionsOperation request)
    {
        if (request.IsCut)
        {
            // Search only keys that the caller may read, and at most VisitsMax of them, to bound the work.
            return readable.Within(KeyRange.OfPrefix(request.Key)).SelectMany(view.Keys.Within).Take(SurveyOperation.VisitsMax)
                .Where(history => history.IsLive && history.Key.Length > request.Key.Length).Cast<KeyHistory?>().FirstOrDefault();
        }

        return readable.Contains(request.Key) ? view.Keys.Find(request.Key.Span) : null;
    }

    private static IEnumerable<ShownVersion> ListNewestFirst(KeyHistory history, long compactRevision, VersionsOperation request)
    {
        var oldestIndex = history.CountCompacted(compactRevision);
        for (var index = history.IndexAt(request.Before > 0 ? request.Before - 1 : long.MaxValue); index >= oldestIndex; index--)
        {
            var version = history[index];
            if (version.ModRevision <= request.After)
            {
                yield break;
            }

            var preview = version with { Value = version.Value.Read()[..Math.Min(version.Value.Length, VersionsOperation.ValueBytesMax)] };
            yield return new(StoreView.ToKeyValue(default, preview), version.Value.Length);
        }
    }
}
