using System.Diagnostics;
using System.Text.Unicode;
using Paxos.Primitives.Encoding;
using Paxos.Store.Values;
using Paxos.Store.Versions;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// The replicated store: a multi-version key space with etcd's revisions, and leases. Every operation that changes keys gets the next
/// revision, however many keys it changes. The same operations in the same order, at the same cluster times, give the same store on every
/// learner.
/// </summary>
/// <remarks>One thread writes. Others read <see cref="Snapshot"/>.</remarks>
public sealed class KeyValueStore
{
    /// <summary>The revision of an empty store, as in etcd; the first write gets 2.</summary>
    public const long FirstRevision = 1;

    /// <summary>The approximate memory of a lease, in bytes.</summary>
    private const int LeaseBytes = 200;

    private readonly LeaseTable leases = new();
    private readonly AlarmTable alarms = new();
    private readonly VersionArena arena = new();
    private readonly KeySpace keys;
    private readonly KeyOperations operations;
    private readonly KeyOperations reads;
    private readonly WorkBudget readBudget;
    private readonly LeaseOperations leasing;
    private readonly ReplicaEditor replication;
    private AccessCheck access;

    /// <summary>An empty store.</summary>
    public KeyValueStore()
    {
        keys = new KeySpace(leases, arena);
        operations = new KeyOperations(keys, leases, Budget);
        readBudget = new WorkBudget(Budget.Meter);
        reads = new KeyOperations(keys, leases, readBudget);
        leasing = new LeaseOperations(this, keys, leases);
        Values = new StoreValues(keys, arena);
        Sizes = new CurrentSizes(keys, leases, arena, Values);
        access = new AccessCheck(AccessTable.Empty, leases);
        replication = new ReplicaEditor(this, leases);
    }

    /// <summary>The revision of the last change.</summary>
    public long Revision => keys.Revision;

    /// <summary>The oldest readable revision; 0 before the first compaction.</summary>
    public long CompactRevision => keys.CompactRevision;

    /// <summary>Cluster time: the replicated clock that leaders write on batches, in milliseconds.</summary>
    public long ClusterTime { get; private set; }

    /// <summary>The cluster time at which the first lease expires, in milliseconds; null if none does.</summary>
    public long? FirstLeaseEnd => alarms.SuspendsLeaseExpiry || !Replica.Rules.AcceptsWrites ? null : leases.FirstEnd;

    /// <summary>Users and roles.</summary>
    public AccessTable Access => access.Table;

    /// <summary>The relation to the cluster that this one replicates.</summary>
    public ReplicaState Replica => replication.State;

    /// <summary>The quotas of prefixes, with what each uses.</summary>
    public IEnumerable<QuotaUse> Quotas => keys.QuotaUses;

    /// <summary>A number that rises with every change of users or roles; 0 while authentication is disabled.</summary>
    public long AccessVersion => Access.State.IsEnabled ? Access.State.Version : 0;

    /// <summary>The cluster version. It belongs to the cluster and not to its data, so a restore does not change it.</summary>
    public ClusterVersion Version { get; private set; } = ClusterVersion.Initial;

    /// <summary>The key space, for importing a snapshot.</summary>
    public KeySpace KeySpace => keys;

    public CurrentSizes Sizes { get; }

    internal LeaseOperations Leasing => leasing;

    /// <summary>The budget of the writer. Each read in the event loop gets one of the same size.</summary>
    public WorkBudget Budget => keys.Budget;

    /// <summary>Called when the keys in a write's result are still to be read, so that they stay readable despite compactions.</summary>
    public Action? OnOutlined { get; set; }

    /// <summary>Called before each compaction, so that a view can be held for calls that have not read that history yet.</summary>
    internal Action? OnCompacting { get; set; }

    /// <summary>Whether memory of compacted revisions is still to be freed.</summary>
    public bool IsSweeping => keys.Sweep is not null;

    /// <summary>Whether it was never written to, and has no leases, users or quotas.</summary>
    public bool IsBlank =>
        Revision == FirstRevision && CompactRevision == 0 && leases.Leases.IsEmpty && Access.State.IsInitial && keys.Quotas.IsEmpty
        && Replica.IsInitial;

    /// <summary>The number of executed operations by type, for metrics.</summary>
    public OperationCounts Counts => operations.Counts with
    {
        Ranges = operations.Counts.Ranges + reads.Counts.Ranges,
        Transactions = operations.Counts.Transactions + reads.Counts.Transactions,
    };

    /// <summary>The number of keys.</summary>
    public int KeyCount => keys.Keys.LiveKeys;

    /// <summary>
    /// The approximate memory of all versions and leases, in bytes. It depends on the state alone, so it is equal on all learners.
    /// </summary>
    public long Bytes => replication.SizeBefore?.Bytes ?? (keys.Bytes + AllLeaseBytes);

    /// <summary>The locations and cache of its large values.</summary>
    public StoreValues Values { get; }

    /// <summary>
    /// Whether key-value separation is enabled: large values are in value files, not in snapshots, and need not be in memory. A command in
    /// the log enables it.
    /// </summary>
    public bool SeparatesValues { get; set; }

    /// <summary>The part of <see cref="Bytes"/> that must be in memory.</summary>
    public long IndexBytes => replication.SizeBefore?.IndexBytes ?? (Bytes - (SeparatesValues ? Values.Bytes : 0));

    private long AllLeaseBytes => (long)leases.Leases.Count * LeaseBytes;

    /// <summary>
    /// The maximum number of batches until the memory of compacted revisions is freed in a store of <paramref name="bytes"/>: twice that
    /// of a sweep, because a compaction during a sweep causes another one.
    /// </summary>
    public static int SweepBatchesMax(long bytes) =>
        2 * (1 + (int)Math.Min(StoreLimits.CompactionSlices, bytes / KeySpace.StoredKeyOverheadBytes / StoreLimits.CompactionSliceKeys));

    /// <summary>
    /// Moves cluster time forward, never back. Leases that are due expire, each at a revision of its own (rule M3 in protocol.md).
    /// </summary>
    /// <param name="to">The new cluster time, in milliseconds.</param>
    /// <param name="untilRevision">No lease expires beyond it.</param>
    public void PassTime(long to, long untilRevision = long.MaxValue) => Budget.Finish(PassTimeInSteps(to, untilRevision));

    /// <summary>
    /// Executes an operation, or rejects it if it breaks a rule of <see cref="OperationRules"/> or its caller may not run it, equally on
    /// every learner.
    /// </summary>
    public OperationResult Apply(Operation operation) => Apply(operation, untilRevision: long.MaxValue);

    /// <summary>The same for a restore: a replica's command with several revisions stops at <paramref name="untilRevision"/>.</summary>
    internal OperationResult Apply(Operation operation, long untilRevision) => Budget.Finish(ApplyInSteps(operation, untilRevision));

    /// <summary>The same within <see cref="Budget"/>. While it is paused the store may be read, but not changed.</summary>
    /// <param name="usefulBytesMax">A result that would be longer may be replaced by an <see cref="OutlineResult"/>.</param>
    public async Resumable<OperationResult> ApplyInSteps(Operation operation, long untilRevision, long usefulBytesMax = long.MaxValue)
    {
        var result = await Run(operation, Budget, untilRevision, usefulBytesMax);
        keys.EndOperation();
        return result;
    }

    /// <inheritdoc cref="PassTime"/>
    public Resumable<int> PassTimeInSteps(long to, long untilRevision)
    {
        ClusterTime = Math.Max(ClusterTime, to);
        return leasing.ExpireDue(untilRevision);
    }

    /// <summary>Executes an operation that changes nothing, and rejects any other.</summary>
    public OperationResult Read(Operation operation)
    {
        if (OperationRules.IsReadOnly(operation))
        {
            readBudget.BeginStep(WorkBudget.Unlimited);
            return Run(operation, readBudget, long.MaxValue).GetResult();
        }

        return new FailedResult(StoreError.Malformed, $"A read must change nothing. It is a {operation.GetType().Name}.");
    }

    /// <summary>
    /// Frees a part of the memory of compacted revisions. It is part of applying a batch, so that all learners hold the same versions.
    /// </summary>
    public void Sweep() => Budget.Finish(SweepInSteps());

    /// <inheritdoc cref="KeySpace.SweepSlice"/>
    public async Resumable<bool> SweepInSteps()
    {
        var goesOn = await keys.SweepSlice();
        Repack();
        return goesOn;
    }

    /// <summary>
    /// Defragments some of the memory pages that a sweep left sparse. It changes no state, and may be called at any time.
    /// </summary>
    public void Repack() => arena.DefragmentSlice();

    /// <summary>
    /// The keys that changed after <paramref name="revision"/>, in the order of the changes. A key may be repeated.
    /// </summary>
    public IEnumerable<ReadOnlyMemory<byte>> ChangedAfter(long revision)
    {
        for (var index = keys.Changes.IndexOf(revision + 1); index < keys.Changes.Count; index++)
        {
            keys.Changes.Read(index, out var key);
            yield return key;
        }
    }

    /// <summary>The current state, for readers on other threads. Taken seldom, because the next write must copy what it changes.</summary>
    public StoreView Snapshot()
    {
        var (tree, changes, mark) = keys.Freeze();
        // Mark is used to estimate the memory that the view retains, and Generation to keep the value files that it needs.
        return new StoreView(tree, changes, ToMetadata(), leases.Leases) { Mark = mark, Generation = Values.Log?.Generation ?? 0 };
    }

    /// <summary>The current state, for the writer's own reads; invalid after the next change.</summary>
    internal StoreView Current() => new(keys.Keys, keys.Changes, ToMetadata(), leases.Leases);

    /// <summary>The values that are not cached, and that operations would probably read; see <see cref="PrefetchPlanner"/>.</summary>
    /// <param name="steps">How many budgets the search may spend.</param>
    public List<ColdValue> FindUncached(IEnumerable<Operation> upcoming, long changesUntil, int steps = 2) => Values.FindUncached(found =>
    {
        readBudget.BeginStep(steps * Math.Max(Budget.VisitsPerStep, WorkBudget.UsualVisits));
        var planner = new PrefetchPlanner(keys, found, readBudget);
        foreach (var (caller, operation) in upcoming.Select(Caller.Unwrap))
        {
            if ((OperationRules.Check(operation) ?? FindRefusal(caller, (operation as BoundedReadOperation)?.Read ?? operation)) is null)
            {
                readBudget.TakeOrAbandon(planner.Add(operation, changesUntil));
            }
        }
    });

    /// <summary>Why a caller may not run a well-formed operation now; null if it may.</summary>
    public FailedResult? FindRefusal(Caller? caller, Operation operation) =>
        access.FindRefusal(caller, operation, ClusterTime)
        ?? ReplicaRules.FindRefusal(Replica, operation)
        ?? alarms.FindRejection(operation);

    /// <summary>The keys that an authorized caller may read. The set is immutable, so any thread may use it.</summary>
    internal RangeSet ReadableBy(Caller? caller) => access.ReadableBy(caller);

    /// <summary>Whether a range, or a transaction of ranges, visits few enough keys for the event loop.</summary>
    internal bool IsQuick(Operation read) => reads.CountVisits(read) <= ViewLimits.LoopStepsMax;

    /// <summary>Executes an authorized read; null if it exceeds <paramref name="bytesMax"/> or takes more than one step.</summary>
    internal OperationResult? TryRead(Operation read, long bytesMax)
    {
        readBudget.BeginStep(Budget.VisitsPerStep);
        return readBudget.TakeOrAbandon(reads.Run(read, bytesMax)) is { } result && !reads.IsTruncated ? result : null;
    }

    /// <summary>Lists the leases if their ids have at most that size, and otherwise returns a view without content.</summary>
    internal OperationResult ListFewLeases(Caller? caller, int bytesMax) => (long)leases.Leases.Count * sizeof(long) > bytesMax
        ? new ViewResult(View: 0, Revision, Sizes: [])
        : Read(Caller.Wrap(caller, new LeasesOperation()));

    /// <summary>Like <see cref="Read"/>, but null if an authorized read of keys, changes or leases takes more than one step.</summary>
    /// <param name="changesUntil">No later changes are returned.</param>
    public OperationResult? TryReadInOneStep(Operation operation, long changesUntil = long.MaxValue)
    {
        var (caller, read) = Caller.Unwrap(operation);
        if (read is LeasesOperation && leases.Leases.Count > Budget.VisitsPerStep)
        {
            return FindRefusal(caller, read);
        }

        if (read is HashOperation || !OperationRules.IsReadOnly(operation))
        {
            return Read(operation);
        }

        readBudget.BeginStep(Budget.VisitsPerStep);
        return readBudget.TakeOrAbandon(Run(operation, readBudget, changesUntil));
    }

    /// <summary>Executes an authorized range, or a transaction of ranges, on a view. Any thread may call it.</summary>
    internal Resumable<OperationResult> ReadFrom(StoreView view, Operation read, WorkBudget budget) =>
        new KeyOperations(keys, leases, budget, view).Run(read, KeyOperations.ResultBytesMaxOf(read));

    /// <inheritdoc cref="KeySpace.MeasureKeptAlive"/>
    internal long MeasureKeptAlive(StoreView view, HashSet<VersionPage> counted) => keys.MeasureKeptAlive(view, counted);

    /// <summary>Restores the metadata from a snapshot, except the quotas.</summary>
    internal void Restore(StoreMetadata metadata)
    {
        ClusterTime = metadata.ClusterTime;
        Version = metadata.Version;
        alarms.Restore(metadata.Alarms);
        keys.Restore(metadata);
        Restore(metadata.Access);
        replication.State = metadata.Replica;
        replication.Changes.Staged = metadata.StagedChanges;
    }

    /// <exception cref="UnsupportedFormatException">This program does not know the version.</exception>
    public void RaiseVersion(ClusterVersion version) => Version = version > Version ? version.RequireKnown() : Version;

    /// <summary>Sets users and roles.</summary>
    internal void Restore(AccessTable table) => access = ReferenceEquals(table, Access) ? access : new AccessCheck(table, leases);

    /// <summary>Restores a lease from a snapshot.</summary>
    internal void Restore(Lease lease) => leases.Set(lease);

    private StoreMetadata ToMetadata() => new(Revision, CompactRevision)
    {
        ClusterTime = ClusterTime,
        Version = Version,
        Alarms = alarms.Active,
        Access = Access,
        Quotas = keys.Quotas.Quotas,
        Replica = Replica,
        StagedChanges = replication.Changes.Staged,
        Sweep = keys.Sweep,
    };

    private Resumable<OperationResult> Run(Operation operation, WorkBudget budget, long untilRevision, long usefulBytesMax = long.MaxValue)
    {
        (var caller, operation) = Caller.Unwrap(operation);
        if ((OperationRules.Check(operation) ?? FindRefusal(caller, operation)) is { } failure)
        {
            return failure;
        }

        return operation switch
        {
            PutOperation or DeleteRangeOperation or RangeOperation or TransactionOperation =>
                (budget == Budget ? operations : reads).Run(operation, KeyOperations.ResultBytesMaxOf(operation), usefulBytesMax),
            RevokeLeaseOperation revoke => leasing.Revoke(revoke.Lease),
            TimeToLiveOperation query => leasing.ReadTimeToLive(query, usefulBytesMax),
            CompareAndSetOperation compare => CompareAndSet(compare, usefulBytesMax),
            ChangesOperation changes => ReadChanges(changes, untilRevision, budget),
            ReplicaOperation step => replication.Run(step, alarms.Active.Count > 0, untilRevision),
            HashOperation hash => Current().Hash(hash.Revision, budget),
            SecretsOperation secrets when budget != Budget && caller is { Kind: CallerKind.Node, Stamp: > 0 } =>
                ReadSecrets(secrets, caller.Stamp),
            _ => RunInOneStep(caller, operation),
        };
    }

    private OperationResult RunInOneStep(Caller? caller, Operation operation) => operation switch
    {
        AppendOperation append => Append(append),
        CompactOperation compact => Compact(compact.Revision),
        // Bumps the revision after a restore.
        AdvanceOperation advance => Advance(advance.Revision),
        LoadBackupOperation part => Load(part),
        GrantLeaseOperation grant => leasing.Grant(grant),
        RenewLeaseOperation renew => leasing.Renew(renew.Lease),
        LeasesOperation => new LeasesResult(Revision, leases.Ids),
        AlarmOperation change => new AlarmResult(Revision, alarms.Change(change)),
        AccessOperation change => RunAccess(change),
        SetQuotaOperation(var quota) => keys.Quotas.Set(quota, keys.Keys)
            ?? (OperationResult)ListQuotas(prefix => prefix.From.Span.SequenceEqual(quota.Prefix.Span)),
        QuotasOperation => ListQuotas(prefix => ReadableBy(caller).Contains(prefix.From, prefix.RangeEnd)),
        // The size without history.
        StatisticsOperation { OmitsHistory: true } => ReadStatistics() with { Bytes = AllLeaseBytes + keys.LiveBytes, SeparatedBytes = 0 },
        StatisticsOperation => ReadStatistics(),
        ViewOperation => new FailedResult(StoreError.Malformed, "A view is read outside the log."),
        _ => throw new UnreachableException($"Unknown operation type: {operation.GetType().Name}."),
    };

    private OperationResult RunAccess(AccessOperation operation)
    {
        var editor = new AccessEditor(Access, Revision, ClusterTime);
        var result = editor.Run(operation);
        Restore(editor.Table);
        return result;
    }

    // The stamp of a later user with the same name is withheld, so that a running call of the deleted one cannot adopt it.
    private OperationResult ReadSecrets(SecretsOperation operation, long stamp)
    {
        var result = RunAccess(operation);
        return result is AccessResult { Users: [var user] } secrets && user.FirstStamp > stamp
            ? secrets with { Users = [user with { Stamp = stamp }] }
            : result;
    }

    private async Resumable<OperationResult> ReadChanges(ChangesOperation operation, long until, WorkBudget budget)
    {
        var result = await new ChangeReader(keys, operation, until) { ScansLog = budget == Budget }.Read(budget);
        return result is ChangesResult changes && AccessVersion > 0 ? changes with { AccessVersion = AccessVersion } : result;
    }

    private QuotasResult ListQuotas(Func<KeyRange, bool> includesPrefix) =>
        new(Revision, [.. Quotas.Where(use => includesPrefix(KeyRange.OfPrefix(use.Quota.Prefix)))]);

    private OperationResult Append(AppendOperation append)
    {
        // If a client has written this key before, it gets a new version like any other.
        var key = new byte["values/".Length + 20];
        Utf8.TryWrite(key, $"values/{Revision + 1:D20}", out _);
        if (operations.FindQuotaRefusal(key, append.Value) is { } refusal)
        {
            return refusal;
        }

        keys.Put(key, keys.Keys.Find(key), append.Value, lease: 0);
        return new WrittenResult(Revision, key);
    }

    private OperationResult CompareAndSet(CompareAndSetOperation compare, long usefulBytesMax)
    {
        var history = keys.Keys.Find(compare.Key.Span);
        var current = history?.Newest ?? default;
        if ((current.IsTombstone ? 0 : current.ModRevision) != compare.ExpectedModRevision)
        {
            var failed = new CompareAndSetResult(false, Revision, null);
            return current.IsTombstone ? failed
                : current.Value.Length > usefulBytesMax ? new OutlineResult(failed)
                : failed with { Current = StoreView.ToKeyValue(compare.Key, current) };
        }

        if (operations.FindQuotaRefusal(compare.Key, compare.Value) is { } refusal)
        {
            return refusal;
        }

        keys.Put(compare.Key, history, compare.Value, lease: 0);
        return new CompareAndSetResult(true, Revision, null);
    }

    internal OperationResult Compact(long revision)
    {
        if (revision <= CompactRevision)
        {
            return StoreFailures.AlreadyCompacted(revision, CompactRevision);
        }

        if (revision > Revision)
        {
            return StoreFailures.Future(revision, Revision);
        }

        OnCompacting?.Invoke();
        keys.Compact(revision);
        return new CompactedResult(Revision);
    }

    private CompactedResult Advance(long revision)
    {
        if (revision > Revision)
        {
            keys.Advance(revision);
        }

        return new CompactedResult(Revision);
    }

    private StatisticsResult Load(LoadBackupOperation part)
    {
        Restore(new BackupLoader(keys, leases, alarms).Load(part, Access, ClusterTime));
        return ReadStatistics();
    }

    private StatisticsResult ReadStatistics() =>
        new(Revision, ReplicaRules.FindFirstWatchable(Replica, CompactRevision), KeyCount, Bytes, alarms.Active)
        {
            SeparatedBytes = Bytes - IndexBytes,
        };
}
