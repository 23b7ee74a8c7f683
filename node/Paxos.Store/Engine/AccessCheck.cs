namespace Paxos.Store.Engine;

/// <summary>
/// Checks a caller's permissions for an operation. It uses the users and roles of the very state in which the operation runs, so no read or
/// write passes on a permission that was revoked before it (rules U1 and U2 in protocol.md). An operation that is not named here needs the
/// role root.
/// </summary>
internal sealed class AccessCheck(AccessTable table, LeaseTable leases)
{
    // Limits the cache to some tens of megabytes. Each user has a copy of its roles' ranges, so the table's limits do not bound it.
    private const int MergedRangesMax = 500_000;

    // The range in which AppendOperation generates its keys.
    private static readonly KeyRange AppendedKeys = new("values/"u8.ToArray(), "values0"u8.ToArray());
    private static readonly byte[] FirstKey = [0];

    // Each user's ranges are merged on first use. A changed table gets a new AccessCheck, so this cache is never stale.
    private readonly Dictionary<string, Rights> rights = new(StringComparer.Ordinal);
    private int mergedRanges;

    public AccessTable Table => table;

    /// <summary>Why the operation is refused; null if it is not.</summary>
    public FailedResult? FindRefusal(Caller? caller, Operation operation, long clusterTime)
    {
        if (!table.State.IsEnabled)
        {
            return null;
        }

        if (caller is null)
        {
            return AccessFailures.NoCaller;
        }

        // An internal request of a client node, not made for a user.
        if (caller.Kind == CallerKind.Node)
        {
            return AllowsNode(operation) ? null : AccessFailures.Denied;
        }

        var granted = FindRights(caller.Name);
        // A token is current if it has not expired, and neither the password (Stamp) nor the signing key (KeyRevision) has changed.
        if (caller.Kind == CallerKind.Token && !IsCurrent(caller, granted?.User, clusterTime))
        {
            return AccessFailures.InvalidToken;
        }

        // Not even root may read the token signing key (SecretsOperation).
        return granted is not null && (granted.IsRoot ? operation is not SecretsOperation : Allows(granted, operation))
            ? null
            : AccessFailures.Denied;
    }

    /// <summary>The keys that an authorized caller may read.</summary>
    public RangeSet ReadableBy(Caller? caller) =>
        table.State.IsEnabled && FindRights(caller!.Name) is var own && own?.IsRoot != true ? own!.Readable : RangeSet.All;

    private static bool AllowsNode(Operation operation) => operation is StatisticsOperation or SecretsOperation or ChangesOperation
        or AlarmOperation or CompactOperation or TimeToLiveOperation { HasKeys: false } or LoadBackupOperation
        or RangeOperation { HasCountOnly: true } or ReplicaOperation;

    private static bool AllowsWatch(Rights granted, ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> rangeEnd) =>
        granted.Readable.Contains(key.IsEmpty ? FirstKey : key, rangeEnd);

    private bool IsCurrent(Caller token, User? user, long clusterTime) =>
        token.Stamp == user?.Stamp && token.KeyRevision == table.State.KeyRevision && (token.EndsAt == 0 || clusterTime < token.EndsAt);

    // Checks an operation against the caller's own permissions. ChangesOperation is a watch.
    private bool Allows(Rights own, Operation operation) => operation switch
    {
        RangeOperation it => own.Readable.Contains(it.Key, it.RangeEnd),

        // Attaching a key to a lease requires the right to revoke that lease.
        PutOperation it => own.Writable.Contains(it.Key) && (!it.ReturnsPrevious || own.Readable.Contains(it.Key))
            && (it.Lease == 0 || own.Writable.Contains(leases.KeysOf(it.Lease))),
        DeleteRangeOperation it =>
            own.Writable.Contains(it.Key, it.RangeEnd) && (!it.ReturnsPrevious || own.Readable.Contains(it.Key, it.RangeEnd)),
        TransactionOperation it => AllowsTransaction(own, it),
        CompareAndSetOperation it => own.Writable.Contains(it.Key) && own.Readable.Contains(it.Key),
        AppendOperation => own.Writable.Contains(AppendedKeys.From, AppendedKeys.RangeEnd),
        ChangesOperation it => AllowsWatch(own, it.Key, it.RangeEnd),
        RenewLeaseOperation it => own.Writable.Contains(leases.KeysOf(it.Lease)),
        RevokeLeaseOperation it => own.Writable.Contains(leases.KeysOf(it.Lease)),
        TimeToLiveOperation it => !it.HasKeys || own.Readable.Contains(leases.KeysOf(it.Lease)),
        LeasesOperation => leases.Leases.Keys.Select(leases.KeysOf).All(own.Readable.Contains),
        GetUserOperation it => it.Name == own.User.Name,
        GetRoleOperation it => own.User.Roles.Contains(it.Name),
        AuthorizeOperation { Right: Right.Read } it => AllowsWatch(own, it.Range.From, it.Range.RangeEnd),
        GrantLeaseOperation or StatisticsOperation or AuthorizeOperation { Right: Right.AnyUser } => true,

        // Quota lists, key listings and version histories are always allowed, because their results omit what the caller may not read.
        QuotasOperation or SurveyOperation or VersionsOperation or LeaseSurveyOperation => true,
        _ => false,
    };

    private bool AllowsTransaction(Rights own, TransactionOperation transaction) =>
        transaction.Comparisons.All(comparison => own.Readable.Contains(comparison.Key, comparison.RangeEnd))
        && transaction.Then.Concat(transaction.Else).All(inner => Allows(own, inner));

    private Rights? FindRights(string name)
    {
        if (!rights.TryGetValue(name, out var found) && table.Users.TryGetValue(name, out var user))
        {
            if (mergedRanges > MergedRangesMax)
            {
                rights.Clear();
                mergedRanges = 0;
            }

            rights.Add(name, found = new Rights(user, user.IsRoot, MergeRanges(user, KeyAccess.Read), MergeRanges(user, KeyAccess.Write)));
            mergedRanges += found.Readable.Count + found.Writable.Count;
        }

        return found;
    }

    private RangeSet MergeRanges(User user, KeyAccess access) => new(user.Roles
        .SelectMany(role => table.Roles.GetValueOrDefault(role)?.Grants ?? [])
        .Where(grant => grant.Access == access || grant.Access == KeyAccess.ReadWrite)
        .Select(grant => grant.Range));

    private sealed record Rights(User User, bool IsRoot, RangeSet Readable, RangeSet Writable);
}
