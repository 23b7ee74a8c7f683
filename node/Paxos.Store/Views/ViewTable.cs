using System.Diagnostics;
using Paxos.Primitives;
using Paxos.Store.Engine;
using Paxos.Store.Work;

namespace Paxos.Store.Views;

/// <summary>
/// Serves large reads, and surveys (key listings, searches and usage reports). A view is an immutable copy of the store, from which a large
/// response is streamed in chunks called slices. On the store's thread this class only validates requests and takes views; scanning and
/// encoding are returned as <see cref="ViewWork"/> for another thread.
/// </summary>
/// <remarks>
/// A small read is answered at once. For a large one, the client node (which serves etcd's API) sends this learner (a replica of the store)
/// a series of queries: open a view, measure it (compute the response's encoded size, which gRPC sends first), read each slice, and close
/// it. A scan is one range, or one revision's events, within that response. The same worker thread also hashes the store, and reads
/// retained changes: history that is kept briefly after a compaction, for lagging watches.
/// </remarks>
/// <param name="random">Generates view ids, which must be unique across learners and restarts.</param>
public sealed class ViewTable(ViewLimits limits, Prng random)
{
    private static readonly FailedResult ViewClosedError = new(StoreError.ViewClosed, "The view is closed: open it again.");

    private readonly HeldViews views = new(limits);
    private readonly HashSet<ViewQuery> queriesInFlight = [];
    private readonly List<(ViewQuery Query, long Bytes)> valueSortsInFlight = [];
    private ViewQuery? hashInFlight;

    /// <summary>How many views are open.</summary>
    public int Count => views.Count;

    public HeldViews Held => views;

    /// <summary>Closes the views that exceed the limits. After the first tick, a compaction may open one.</summary>
    public void Tick(KeyValueStore store, Instant now)
    {
        views.AttachStore(store, now);
        views.CloseBeyondBounds();
    }

    /// <summary>Handles a query, after its read index if it needs one.</summary>
    /// <returns>The result, or the work that computes it. Neither if the query is dropped as a duplicate or because of overload.</returns>
    public (OperationResult? Result, ViewWork? Work) Serve(
        KeyValueStore store, ViewQuery query, Caller? caller, ViewOperation operation, Instant now)
    {
        if (operation is BoundedReadOperation { Read: LeasesOperation } list)
        {
            return (OperationRules.Check(list) ?? store.ListFewLeases(caller, list.BytesMax), null);
        }

        if (operation is BoundedReadOperation bounded && TryServeInline(store, caller, bounded) is { } small)
        {
            return (small, null);
        }

        if (operation is WeighOperation weigh)
        {
            return (store.Sizes.Weigh(weigh), null);
        }

        if (queriesInFlight.Count >= ViewLimits.WorkMax || queriesInFlight.Contains(query))
        {
            return default;
        }

        views.AttachStore(store, now);
        var (result, work) = operation switch
        {
            BoundedReadOperation read => OpenRead(store, query, read, now),
            OpenViewOperation open => OpenScans(store, query, caller, open, now),
            RetainedChangesOperation retained => ReadRetained(store, query, caller, retained.Changes),
            ViewStep step => ServeOpenView(query, step, now),
            SurveyOperation or VersionsOperation or LeaseSurveyOperation => Browse(store, query, caller, operation),
            _ => throw new UnreachableException($"Unknown operation type: {operation.GetType().Name}."),
        };
        if (work is not null)
        {
            queriesInFlight.Add(query);
        }

        return (result, work);
    }

    /// <summary>Serves a hash of the whole store. One is computed at a time; other hash queries are dropped meanwhile.</summary>
    public (OperationResult? Result, ViewWork? Work) Serve(KeyValueStore store, ViewQuery query, Caller? caller, HashOperation hash)
    {
        if (store.FindRefusal(caller, hash) is { } refusal)
        {
            return (refusal, null);
        }

        if (store.Bytes <= ViewLimits.LoopHashBytesMax)
        {
            return (store.Current().Hash(hash.Revision), null);
        }

        if (hashInFlight is not null)
        {
            return default;
        }

        hashInFlight = query;
        var view = store.Snapshot();
        return (null, ViewWork.InSteps(query, view, budget => view.Hash(hash.Revision, budget)));
    }

    /// <summary>Serves a lease's time to live. If the lease has many keys, it opens a view of them.</summary>
    /// <param name="leaderTime">The leader's clock, at or after the arrival of the query.</param>
    public (OperationResult? Result, ViewWork? Work) Serve(
        KeyValueStore store, ViewQuery query, Caller? caller, TimeToLiveOperation read, long leaderTime, Instant now)
    {
        if (store.FindRefusal(caller, read) is { } refusal)
        {
            return (refusal, null);
        }

        var (result, isWhole) = store.Leasing.ReadAt(read, leaderTime);
        if (isWhole)
        {
            return (result, null);
        }

        if (queriesInFlight.Count >= ViewLimits.WorkMax || !queriesInFlight.Add(query))
        {
            return default;
        }

        views.AttachStore(store, now);
        return Open(store, query, store.Snapshot(), new([LeaseScanReader.ScanOf(result)], ViewLimits.UsualSliceBytes), result, now);
    }

    /// <summary>Records that work has ended.</summary>
    public void OnDone(ViewWorkDone done)
    {
        // done.View is set only if the work failed on an unreadable value.
        if (views.Find(done.Query.Client, done.View) is { } unreadableView)
        {
            views.CloseAllOf(unreadableView.View);
        }

        done.Finish?.Invoke();
        queriesInFlight.Remove(done.Query);
        valueSortsInFlight.RemoveAll(sort => sort.Query == done.Query);
        hashInFlight = hashInFlight == done.Query ? null : hashInFlight;
    }

    /// <summary>Serves an authorized read of keys, changes or leases that is too long for the event loop.</summary>
    /// <returns>Null if the query is dropped as a duplicate or because of overload.</returns>
    public ViewWork? ServeLong(KeyValueStore store, ViewQuery query, Operation read)
    {
        if (queriesInFlight.Count >= ViewLimits.WorkMax || !queriesInFlight.Add(query))
        {
            return null;
        }

        var view = store.Snapshot();
        return read switch
        {
            ChangesOperation changes => ReadChanges(store, query, view, changes),
            LeasesOperation => ViewWork.InSteps(query, view, view.ListLeases),
            _ => ViewWork.InSteps(query, view, budget => store.ReadFrom(view, read, budget)),
        };
    }

    private static ViewWork ReadChanges(KeyValueStore store, ViewQuery query, StoreView view, ChangesOperation changes)
    {
        var revision = store.Revision;
        var version = store.AccessVersion;
        return ViewWork.InSteps(query, view, async budget =>
            (ChangesResult)await new ChangeReader(view, changes).Read(budget) with { Revision = revision, AccessVersion = version });
    }

    private static OperationResult? TryServeInline(KeyValueStore store, Caller? caller, BoundedReadOperation bounded) =>
        OperationRules.Check(bounded) ?? store.FindRefusal(caller, bounded.Read)
        ?? (store.IsQuick(bounded.Read) ? store.TryRead(bounded.Read, bounded.BytesMax) : null);

    // Serves a survey or a key's version history. The view lives only as long as the work, so it is not registered as open.
    private static (OperationResult?, ViewWork?) Browse(KeyValueStore store, ViewQuery query, Caller? caller, ViewOperation operation)
    {
        if ((OperationRules.Check(operation) ?? store.FindRefusal(caller, operation)) is { } refusal)
        {
            return (refusal, null);
        }

        var view = store.Snapshot();
        var readable = store.ReadableBy(caller);
        return (null, ViewWork.Of(query, () => operation switch
        {
            SurveyOperation survey => new KeySurvey(view, readable, survey).Run(),
            LeaseSurveyOperation survey => new LeaseSurvey(view, readable, survey).Run(),
            _ => VersionReader.Read(view, readable, (VersionsOperation)operation),
        }));
    }

    // Reduces each range to one key. That is cheap, and still evaluates the same comparisons and revision checks.
    private static Operation WithoutKeys(Operation read) => read is TransactionOperation transaction
        ? transaction with { Then = [.. transaction.Then.Select(WithoutKeys)], Else = [.. transaction.Else.Select(WithoutKeys)] }
        : (RangeOperation)read with { RangeEnd = default, HasCountOnly = true };

    private static OperationResult MarkTruncated(OperationResult result) => result is TransactionResult transaction
        ? transaction with { Results = [.. transaction.Results.Select(MarkTruncated)], IsTruncated = true }
        : (RangeResult)result with { More = true, Count = 0 };

    private (OperationResult?, ViewWork?) ReadRetained(KeyValueStore store, ViewQuery query, Caller? caller, ChangesOperation changes)
    {
        if ((OperationRules.Check(changes) ?? store.FindRefusal(caller, changes)) is { } refusal)
        {
            return (refusal, null);
        }

        // The query may have moved to a learner that has not compacted yet.
        if ((changes.From >= store.CompactRevision ? store.Snapshot() : views.FindRetained(changes.From)) is not { } view)
        {
            return (StoreFailures.Compacted(changes.From, store.CompactRevision), null);
        }

        return (null, ReadChanges(store, query, view, changes));
    }

    private (OperationResult?, ViewWork?) OpenRead(KeyValueStore store, ViewQuery query, BoundedReadOperation read, Instant now)
    {
        if (store.TryRead(WithoutKeys(read.Read), bytesMax: 0) is not { } result)
        {
            return (null, CompareAndOpen(store, query, read));
        }

        if (result is FailedResult)
        {
            return (result, null);
        }

        // The outline is the result without its keys, and CutAnswer derives the scans that read them. The transaction's chosen branch may
        // contain no range at all.
        var outline = MarkTruncated(result);
        var scans = new CutAnswer(read.Read, outline, store.Revision).Scans;
        return scans.Count == 0
            ? (result, null)
            : Open(store, query, store.Snapshot(), new OpenViewOperation(scans, read.SliceBytes), outline, now);
    }

    // For a transaction whose comparisons alone are too long for the event loop.
    private ViewWork CompareAndOpen(KeyValueStore store, ViewQuery query, BoundedReadOperation read)
    {
        var view = store.Snapshot();
        var id = random.NextBits() | 1;
        HeldView? opened = null;
        return ViewWork.InSteps(query, view, Compare) with { Finish = () => views.AddLate(opened, store) };

        async Resumable<OperationResult> Compare(WorkBudget budget)
        {
            var result = await store.ReadFrom(view, WithoutKeys(read.Read), budget);
            if (result is FailedResult || new CutAnswer(read.Read, MarkTruncated(result), view.Revision).Scans is not [_, ..] scans)
            {
                return result;
            }

            opened = new HeldView(id, query.Client, view, new ViewReader([.. scans.Select(scan => (view, scan))], read.SliceBytes));
            return new ViewResult(id, view.Revision, []) { Outline = MarkTruncated(result) };
        }
    }

    private (OperationResult?, ViewWork?) OpenScans(
        KeyValueStore store, ViewQuery query, Caller? caller, OpenViewOperation open, Instant now)
    {
        if ((OperationRules.Check(open) ?? open.Scans.Select(scan => store.FindRefusal(caller, scan.Authorized)).FirstOrDefault(IsFailure))
            is { } refusal)
        {
            return (refusal, null);
        }

        var revisionError = store.Current().CheckRevisions(open.Scans);
        var view = revisionError is null ? store.Snapshot() : views.FindCovering(open.Scans);
        return view is null ? (revisionError, null) : Open(store, query, view, open, outline: null, now);

        static bool IsFailure(FailedResult? failure) => failure is not null;
    }

    private (OperationResult?, ViewWork?) Open(
        KeyValueStore store, ViewQuery query, StoreView view, OpenViewOperation open, OperationResult? outline, Instant now)
    {
        var valueBytes = open.Scans.Sum(scan => scan.Source is RangeOperation { SortBy: KeyField.Value, HasCountOnly: false } range
            ? store.Sizes.Measure(new(range.Key, range.RangeEnd), range.Revision).Bytes
            : 0);
        if (valueBytes > 0 && valueSortsInFlight.Sum(sort => sort.Bytes) >= ViewLimits.SortedValueBytesMax)
        {
            return default;
        }

        var reader = new ViewReader([.. open.Scans.Select(scan => (view, scan))], open.SliceBytes);
        if (reader.SortBytes > Math.Max(0, views.FreeSortBytes))
        {
            return (new FailedResult(
                StoreError.NoRoomToSort,
                $"Sorting these keys takes {reader.SortBytes} bytes, and the learner has {Math.Max(0, views.FreeSortBytes)} left for that. "
                + "Try again later, give a limit, or raise the learner's memory."), null);
        }

        var held = new HeldView(random.NextBits() | 1, query.Client, view, reader) { UsedAt = now, SortedValueBytes = valueBytes };
        views.Add(held);
        return (null, Measure(query, held, outline, ViewLimits.OpeningSteps));
    }

    private ViewWork Measure(ViewQuery query, HeldView held, OperationResult? outline, int steps)
    {
        if (held.SortedValueBytes > 0)
        {
            valueSortsInFlight.Add((query, held.SortedValueBytes));
        }

        return ViewWork.Measure(query, held.Reader!, new(held.Id, held.View.Revision, []) { Outline = outline }, steps);
    }

    private (OperationResult?, ViewWork?) ServeOpenView(ViewQuery query, ViewStep step, Instant now)
    {
        if (views.Find(query.Client, step.View) is not { } held)
        {
            return (ViewClosedError, null);
        }

        held.UsedAt = now;
        switch (step)
        {
            case ReadSliceOperation slice:
                return (null, ViewWork.ReadSlice(query, held.Reader!, slice.Index) with { View = held.Id });
            case MeasureViewOperation:
                return (null, Measure(query, held, outline: null, ViewLimits.MeasuringSteps));
            default:
                views.Remove(held);
                return (ViewClosedError, null);
        }
    }
}
