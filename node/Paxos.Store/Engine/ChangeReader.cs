using Paxos.Store.Tree;
using Paxos.Store.Versions;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// Reads a watch's events from a start revision on: as many whole revisions as fit into a result (rule M4 in protocol.md). Only a revision
/// that does not fit into one result is returned in parts.
/// </summary>
/// <param name="lastRevision">The last revision to read, so that a watch whose values were prefetched does not need newer ones.</param>
internal sealed class ChangeReader(ChangeHistory keys, ChangesOperation request, long lastRevision)
{
    private readonly ChangeFilter filter = new(keys.Keys, keys.CompactRevision, request);
    private readonly List<Change> changes = [];
    private long resultBytes;

    public ChangeReader(KeySpace keys, ChangesOperation request, long lastRevision)
        : this(keys.History, request, lastRevision)
    {
    }

    public ChangeReader(StoreView view, ChangesOperation request)
        : this(view.History, request, long.MaxValue)
    {
    }

    /// <summary>The maximum size of a result, unless its first change is larger.</summary>
    public int BytesMax { get; init; } = StoreLimits.ChangesBytesMax << request.SizeDoublings;

    /// <summary>Set for a command of the Paxos log, whose result is replicated and must be the same in every release.</summary>
    public bool ScansLog { get; init; }

    /// <returns>A <see cref="ChangesResult"/>, or a <see cref="FailedResult"/> if the revision is compacted.</returns>
    public OperationResult Read() => Read(new WorkBudget(keys.Keys.Pages.Meter)).GetResult();

    /// <inheritdoc cref="Read()"/>
    public async Resumable<OperationResult> Read(WorkBudget budget)
    {
        if (request.From < keys.CompactRevision)
        {
            return StoreFailures.Compacted(request.From, keys.CompactRevision);
        }

        return request is { RangeEnd.IsEmpty: true, FromOrder: 0 } && !ScansLog ? await ReadKeyHistory(budget) : await ReadLog(budget);
    }

    // The cost is that of the key's own changes, however many other keys have changed.
    private async Resumable<OperationResult> ReadKeyHistory(WorkBudget budget)
    {
        if (keys.Keys.Find(request.Key.Span) is { } history)
        {
            for (var index = history.IndexAt(request.From - 1) + 1; index < history.VersionCount; index++)
            {
                await budget.PauseIfSpent();
                var version = history[index];
                if (version.ModRevision > Math.Max(lastRevision, request.From) || !TryAdd(history.Key, version))
                {
                    return ToResult(version.ModRevision, 0);
                }
            }
        }

        return ToResult(Math.Max(request.From, keys.Revision + 1), 0);
    }

    private async Resumable<OperationResult> ReadLog(WorkBudget budget)
    {
        var log = keys.Changes;
        var first = log.IndexOf(request.From);
        var index = first;
        while (index < log.Count)
        {
            // Each iteration reads one revision, whose changes are contiguous in the log. FromOrder and NextOrder are indexes within a
            // revision, for resuming one that was split.
            var revision = log.RevisionAt(index);
            var completeCount = changes.Count;
            var begin = index;
            var alreadyRead = revision == request.From ? request.FromOrder : 0;

            // Walking over the earlier parts of a large revision would make reading all of them quadratic.
            index = alreadyRead > 0 ? (int)Math.Min((long)begin + alreadyRead, log.IndexOf(revision + 1)) : index;
            for (; index < log.Count && log.RevisionAt(index) == revision; index++)
            {
                await budget.PauseIfSpent();
                var version = log.Read(index, out var key);
                if (!TryAdd(key, version))
                {
                    // The result is full. Split this revision if the result has nothing else; otherwise leave all of it for the next.
                    return completeCount == 0 ? ToResult(revision, index - begin) : ToResult(revision, 0, completeCount);
                }
            }

            if ((index - first >= StoreLimits.ChangesVisitedMax || revision >= lastRevision) && index < log.Count)
            {
                return ToResult(log.RevisionAt(index), 0);
            }
        }

        return ToResult(Math.Max(request.From, keys.Revision + 1), 0);
    }

    private ChangesResult ToResult(long nextRevision, int nextOrder, int count = int.MaxValue)
    {
        if (count < changes.Count)
        {
            changes.RemoveRange(count, changes.Count - count);
        }

        return new ChangesResult(keys.Revision, nextRevision, changes) { NextOrder = nextOrder };
    }

    /// <returns>False if the change does not fit. The first change always fits.</returns>
    private bool TryAdd(ReadOnlyMemory<byte> key, in KeyVersion version)
    {
        if (!filter.IsWanted(key, version))
        {
            return true;
        }

        var previous = filter.FindPrevious(key, version);
        var hasPrevious = !previous.IsTombstone;
        var size =
            StoreLimits.ChangeOverheadBytes + key.Length + version.Value.Length + (hasPrevious ? key.Length + previous.Value.Length : 0);
        if (changes.Count > 0 && resultBytes + size > BytesMax)
        {
            return false;
        }

        resultBytes += size;
        changes.Add(new Change(StoreView.ToKeyValue(key, version), hasPrevious ? StoreView.ToKeyValue(key, previous) : null));
        return true;
    }
}

/// <summary>The source of changes: the current store or an immutable copy of it (a view).</summary>
internal readonly record struct ChangeHistory(KeyTree Keys, ChangeLog Changes, long CompactRevision, long Revision);

/// <summary>Selects the events that a watch receives, and finds their previous versions (etcd's <c>prev_kv</c>).</summary>
internal readonly struct ChangeFilter(KeyTree keys, long compactRevision, ChangesOperation request)
{
    public bool IsWanted(ReadOnlyMemory<byte> key, in KeyVersion version) =>
        new KeyRange(request.Key, request.RangeEnd).Contains(key.Span)
            && !(version.IsTombstone ? request.SkipsDeletions : request.SkipsPuts);

    /// <summary>
    /// The version before a change; a tombstone if there is none to report. The version before the compacted revision counts as compacted,
    /// even if background cleanup has not freed it yet.
    /// </summary>
    public KeyVersion FindPrevious(ReadOnlyMemory<byte> key, in KeyVersion version) =>
        request.ReturnsPrevious && version.ModRevision > compactRevision
        && keys.Find(key.Span)!.Value.TryReadAt(version.ModRevision - 1, out var previous) ? previous : default;
}
