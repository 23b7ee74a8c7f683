using System.Collections.Immutable;
using Paxos.Store.Tree;
using Paxos.Store.Versions;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// An immutable copy of the store as of one applied batch. Any thread may read it while the writer continues, and later compactions do not
/// affect it.
/// </summary>
public sealed class StoreView
{
    private readonly KeyTree keys;
    private readonly ImmutableSortedDictionary<long, Lease> leases;

    internal StoreView(KeyTree keys, ChangeLog changes, StoreMetadata metadata, ImmutableSortedDictionary<long, Lease> leases)
    {
        this.keys = keys;
        this.leases = leases;
        Changes = changes;
        Metadata = metadata;
    }

    /// <summary>The state apart from keys and leases.</summary>
    public StoreMetadata Metadata { get; }

    /// <summary>The revision of the last change; 1 for an empty store.</summary>
    public long Revision => Metadata.Revision;

    /// <summary>The oldest readable revision; 0 before the first compaction.</summary>
    public long CompactRevision => Metadata.CompactRevision;

    /// <summary>The number of keys.</summary>
    public int KeyCount => keys.LiveKeys;

    /// <summary>The leases, by id.</summary>
    public IEnumerable<Lease> Leases => leases.Values;

    internal KeyTree Keys => keys;

    internal ChangeLog Changes { get; }

    internal ChangeHistory History => new(keys, Changes, CompactRevision, Revision);

    /// <summary>The store's allocation counters when the view was taken, used to estimate the memory that the view retains.</summary>
    internal FreezeMark Mark { get; init; }

    /// <summary>
    /// The value log's generation counter when the view was taken. It determines which value files must be kept for the view.
    /// </summary>
    internal long Generation { get; init; }

    /// <summary>Builds a view from another store's response at one revision: the keys of a range, or the revision's changes.</summary>
    /// <param name="changes">In the order of the response, each key once.</param>
    public static StoreView Of(long revision, IEnumerable<Change> changes)
    {
        var arena = new VersionArena();
        var tree = new KeyTreeEditor(arena);
        var log = new ChangeLog(arena.Pages);
        foreach (var (current, previous) in changes)
        {
            var history = Append(previous is null ? null : Append(null, previous), current);
            tree.Set(history);
            if (current.ModRevision == revision)
            {
                log.Add(history.Ids.Newest);
            }
        }

        return new StoreView(tree.Current, log, new StoreMetadata(revision, 0), ImmutableSortedDictionary<long, Lease>.Empty);

        KeyHistory Append(KeyHistory? history, KeyValue pair) => KeyHistory.Append(
            arena, history, pair.Key, new(pair.CreateRevision, pair.ModRevision, pair.Version, pair.Value) { Lease = pair.Lease });
    }

    /// <summary>
    /// Reads a range with etcd's rules: the result has the current revision even if an old one is read, the count ignores limit and
    /// filters, and the last compacted revision itself is readable.
    /// </summary>
    /// <returns>A <see cref="RangeResult"/> or a <see cref="FailedResult"/>.</returns>
    public OperationResult Read(RangeOperation range)
    {
        if ((OperationRules.Check(range) ?? CheckRevision(range.Revision)) is { } failure)
        {
            return failure;
        }

        var reader = new RangeReader(keys, Changes, Revision, NewBudget());
        return reader.Read(range, new RangePage(range, new ResultBudget().Begin(StoreLimits.ResponseBytesMax))).GetResult();
    }

    /// <summary>
    /// Every version that is not compacted, including deletions, by key and then by revision, oldest first.
    /// </summary>
    public IEnumerable<KeyValue> Export() => ListVersions(withCompacted: false).Select(version => version.Read());

    /// <summary>
    /// The same as <see cref="Export"/>, but with compacted versions that are not freed yet, so that a learner that starts from
    /// it holds the same versions as the others.
    /// </summary>
    public IEnumerable<KeyValue> ExportAll() => ListVersions(withCompacted: true).Select(version => version.Read());

    /// <summary>The newest version of each key, which may be a deletion, by key.</summary>
    public IEnumerable<ViewedVersion> ListNewest() =>
        keys.From(ReadOnlyMemory<byte>.Empty).Select(history => new ViewedVersion(keys.Pages, history.Ids.Newest));

    /// <summary>
    /// A hash of all versions up to a revision. It is equal on all learners with the same compacted revision.
    /// </summary>
    /// <param name="revision">The revision; 0 or less for the current one.</param>
    /// <returns>A <see cref="HashResult"/> or a <see cref="FailedResult"/>.</returns>
    public OperationResult Hash(long revision) => Hash(revision, NewBudget()).GetResult();

    /// <summary>A budget for one read of this view, at first without a limit.</summary>
    internal WorkBudget NewBudget() => new(keys.Pages.Meter);

    /// <inheritdoc cref="Hash(long)"/>
    internal async Resumable<OperationResult> Hash(long revision, WorkBudget budget)
    {
        if (CheckRevision(revision) is { } failure)
        {
            return failure;
        }

        var until = revision <= 0 ? Revision : revision;
        var hash = default(StoreHash);
        foreach (var history in keys.From(ReadOnlyMemory<byte>.Empty))
        {
            for (var index = history.CountCompacted(CompactRevision);
                index < history.VersionCount && history[index].ModRevision <= until;
                index++)
            {
                hash.Add(history.Key.Span, history[index]);
                await budget.PauseIfSpent();
            }

            await budget.PauseIfSpent();
        }

        return new HashResult(Revision, until, CompactRevision, hash.Value);
    }

    /// <inheritdoc cref="LeaseTable.Ids"/>
    internal async Resumable<OperationResult> ListLeases(WorkBudget budget)
    {
        var byExpiry = new PriorityQueue<long, (long EndsAt, long Id)>(leases.Count);
        foreach (var lease in Leases)
        {
            await budget.PauseIfSpent(1);
            byExpiry.Enqueue(lease.Id, (lease.EndsAt, lease.Id));
        }

        var ids = new List<long>();
        while (byExpiry.Count > 0 && ids.Count < StoreLimits.LeasesListedMax)
        {
            await budget.PauseIfSpent(4);
            ids.Add(byExpiry.Dequeue());
        }

        return new LeasesResult(Revision, ids);
    }

    // The order is the sub-revision: the version's index among the changes of its revision.
    public static KeyValue ToKeyValue(ReadOnlyMemory<byte> key, in KeyVersion version, int order = 0) =>
        new(key, version.Value.Read(), version.CreateRevision, version.ModRevision, version.Version)
        {
            Lease = version.Lease,
            Order = order,
        };

    /// <summary>All zero if there is none.</summary>
    internal Lease FindLease(long id) => leases.GetValueOrDefault(id);

    internal FailedResult? CheckRevision(long revision)
    {
        if (revision > Revision)
        {
            return StoreFailures.Future(revision, Revision);
        }

        if (revision > 0 && revision < CompactRevision)
        {
            return StoreFailures.Compacted(revision, CompactRevision);
        }

        return null;
    }

    internal FailedResult? CheckRevisions(IReadOnlyList<Scan> scans) => scans
        .Select(scan => CheckRevision(scan.Revision) ?? (scan.LaterChanges > 0 ? CheckRevision(scan.Revision + 1) : null))
        .FirstOrDefault(failure => failure is not null);

    public IEnumerable<ViewedVersion> ListVersions(bool withCompacted)
    {
        foreach (var history in keys.From(ReadOnlyMemory<byte>.Empty))
        {
            for (var index = withCompacted ? 0 : history.CountCompacted(CompactRevision); index < history.VersionCount; index++)
            {
                yield return new ViewedVersion(history.Pages, history.Ids[index]);
            }
        }
    }
}
