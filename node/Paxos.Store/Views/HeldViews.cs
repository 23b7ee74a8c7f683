using Paxos.Primitives;
using Paxos.Store.Engine;
using Paxos.Store.Versions;

namespace Paxos.Store.Views;

/// <summary>A view (an immutable copy of the store) that a learner holds to stream the response of one call.</summary>
/// <param name="Reader">Encodes the response. Null if the view is only held in case a later call needs its revision.</param>
internal sealed record HeldView(ulong Id, NodeId Client, StoreView View, ViewReader? Reader)
{
    public Instant UsedAt { get; set; }

    /// <summary>Whether it is the state before a compaction, which is held for all watches.</summary>
    public bool IsRetained { get; init; }

    /// <summary>The bytes of the ranges that it sorts by value.</summary>
    public long SortedValueBytes { get; init; }
}

/// <summary>
/// The open views of a learner (a replica of the store), limited in number, age and memory. A view is held to stream a large response,
/// or before a compaction, for the watches and the results of writes that still need that history.
/// </summary>
/// <remarks>
/// A view never delays compaction, which must be the same on all replicas. Instead it keeps the compacted data in memory, and is closed if
/// that grows too large. Its call then continues in a new view, unless the revision is compacted.
/// </remarks>
/// <param name="limits">The memory that views may take.</param>
public sealed class HeldViews(ViewLimits limits)
{
    // In the order of their opening.
    private readonly List<HeldView> views = [];
    private readonly Dictionary<ulong, HeldView> byId = [];
    private KeyValueStore? store;
    private long sortBytes;
    private Instant now;
    private Instant checkedAt;

    // When a write last had an outline for its result; null if none has since the last compaction.
    private Instant? outlinedAt;

    public int Count => views.Count;

    public IEnumerable<StoreView> Views => views.Select(held => held.View);

    /// <summary>The value log generation of the oldest view, which determines the value files that must be kept.</summary>
    public long OldestGeneration => views.Count == 0 ? long.MaxValue : views.Min(held => held.View.Generation);

    /// <summary>The memory that is left for sorting.</summary>
    public long FreeSortBytes => BudgetBytes + ExtraSortBytes - sortBytes;

    // Views may also use the store's unused memory, for example after a deletion whose keys a view still retains.
    private long BudgetBytes =>
        limits.ViewBytes + Math.Max(0, limits.StoreBytes - store!.Bytes + store.Values.Bytes - store.Values.CachedBytes);

    // The store's accounted size per key and version is well above the real one, so one full sort, which backups need, always fits.
    private long ExtraSortBytes => RangeSorter.KeyBytes * ((long)store!.KeyCount + store.KeySpace.Changes.Count);

    /// <summary>Closes all views if a snapshot has replaced the store, because each would keep all of the old one.</summary>
    public void AttachStore(KeyValueStore current, Instant at)
    {
        now = at;
        if (!ReferenceEquals(store, current))
        {
            RemoveAll(_ => true);
            store = current;
            store.OnOutlined = () => outlinedAt = now;
            store.OnCompacting = OnCompacting;
        }
    }

    internal void Add(HeldView held)
    {
        if (views.Count == ViewLimits.ViewsMax)
        {
            Remove(views.MinBy(view => view.UsedAt.Milliseconds)!);
        }

        views.Add(held);
        sortBytes += held.Reader?.SortBytes ?? 0;
        if (held.Reader is not null)
        {
            byId[held.Id] = held;
        }
    }

    /// <summary>Adds a view that was frozen a while ago, unless it no longer fits. Its client node then opens it again.</summary>
    internal void AddLate(HeldView? held, KeyValueStore source)
    {
        if (held is not null && ReferenceEquals(source, store) && held.Reader!.SortBytes <= Math.Max(0, FreeSortBytes))
        {
            Add(held with { UsedAt = now });
        }
    }

    internal HeldView? Find(NodeId client, ulong id) => byId.TryGetValue(id, out var held) && held.Client == client ? held : null;

    /// <summary>A view in which the revisions of all scans are readable.</summary>
    public StoreView? FindCovering(IReadOnlyList<Scan> scans) =>
        views.Select(held => held.View).LastOrDefault(view => view.CheckRevisions(scans) is null);

    /// <summary>The oldest pre-compaction view in which a revision is readable. The oldest can supply the most prev_kv values.</summary>
    public StoreView? FindRetained(long revision) => views.Find(held => held.IsRetained && held.View.CheckRevision(revision) is null)?.View;

    internal void Remove(HeldView held)
    {
        views.RemoveAt(views.FindIndex(other => ReferenceEquals(other, held)));
        byId.Remove(held.Id);
        sortBytes -= held.Reader?.SortBytes ?? 0;
    }

    /// <summary>Closes idle views, and then the oldest views until the retained memory is within the limit.</summary>
    public void CloseBeyondBounds()
    {
        if (views.Count == 0 || now.Since(checkedAt) < ViewLimits.CheckMilliseconds)
        {
            return;
        }

        checkedAt = now;
        RemoveAll(held => now.Since(held.UsedAt) >= (held.IsRetained ? limits.RetainedMilliseconds : ViewLimits.IdleMilliseconds));
        var bytes = Math.Max(0, sortBytes - ExtraSortBytes);
        var countedPages = new HashSet<VersionPage>();

        // Calls in progress take priority over retained history, which may never be read. Then newer views (a higher Mark.Number) take
        // priority.
        var overBudget = views.OrderBy(held => held.IsRetained).ThenByDescending(held => held.View.Mark.Number)
            .Select(held => held.View).Distinct()
            .SkipWhile(view => (bytes += store!.MeasureKeptAlive(view, countedPages)) <= BudgetBytes).ToHashSet();
        RemoveAll(held => overBudget.Contains(held.View));
    }

    /// <summary>Closes the oldest views, which prevent the deletion of the most value files.</summary>
    public void CloseOldest()
    {
        var oldest = OldestGeneration;
        RemoveAll(held => held.View.Generation == oldest);
    }

    /// <summary>Closes all views of a state that cannot be read, so that no call continues in another of them.</summary>
    public void CloseAllOf(StoreView view) => RemoveAll(held => ReferenceEquals(held.View, view));

    private void OnCompacting()
    {
        StoreView? view = null;
        if (outlinedAt is { } usedAt && now.Since(usedAt) < ViewLimits.IdleMilliseconds)
        {
            view = store!.Snapshot();
            Add(new HeldView(Id: 0, default, view, Reader: null) { UsedAt = usedAt });
        }

        outlinedAt = null;
        if (limits.RetainedMilliseconds > 0)
        {
            Retain(view ?? store!.Snapshot());
        }
    }

    private void Retain(StoreView view)
    {
        if (views.Count(held => held.IsRetained) == ViewLimits.RetainedMax)
        {
            Remove(views.Find(held => held.IsRetained)!);
        }

        Add(new HeldView(Id: 0, default, view, Reader: null) { UsedAt = now, IsRetained = true });
    }

    private void RemoveAll(Predicate<HeldView> match) => views.FindAll(match).ForEach(Remove);
}
