namespace Paxos.Store.Engine;

/// <summary>
/// Loads a backup into an empty store, one part (<see cref="LoadBackupOperation"/>) at a time. Until the last part, the alarm
/// <see cref="AlarmKind.Corrupt"/> marks the store as incomplete: it blocks reads, writes and lease expiry, and is saved in snapshots.
/// </summary>
public sealed class BackupLoader(KeySpace keys, LeaseTable leases, AlarmTable alarms)
{
    /// <summary>Low enough that <see cref="AccessState.Version"/> never overflows.</summary>
    private const long AuthRevisionMax = 1L << 60;

    /// <summary>Whether the part's keys and leases are valid.</summary>
    public static bool IsWellFormed(LoadBackupOperation part) =>
        part.Leases.All(lease => lease is { Lease: not 0, TimeToLiveSeconds: <= StoreLimits.LeaseSecondsMax })
        && part.SecondsLeft.All(seconds => seconds is >= 0 and <= StoreLimits.LeaseSecondsMax)
        && part.Keys.All(entry => IsWellFormed(entry) && entry.ModRevision <= part.Revision);

    /// <summary>Whether a store can have had this key.</summary>
    public static bool IsWellFormed(KeyValue entry) =>
        !entry.Key.IsEmpty && entry.Key.Length + entry.Value.Length <= StoreLimits.EntryBytesMax
        && entry.CreateRevision > KeyValueStore.FirstRevision
        && (entry.Version == 1 ? entry.CreateRevision == entry.ModRevision : entry.Version > 1 && entry.CreateRevision < entry.ModRevision);

    /// <summary>Validates a backup's roles and users; returns the error, or null.</summary>
    public static FailedResult? Check(BackupAccess? access)
    {
        if (access is not var (state, roles, users))
        {
            return null;
        }

        if (state.Revision is < 2 or > AuthRevisionMax || state.KeyRevision != (state.IsEnabled ? state.Revision : 0)
            || state.TokenKey.Length != (state.IsEnabled ? AccessTable.TokenKeyBytes : 0))
        {
            return new FailedResult(StoreError.Malformed, $"A backup's auth revision {state.Revision} or its key of tokens is invalid.");
        }

        IEnumerable<FailedResult?> failures =
        [
            CheckLimit("roles", AccessTable.EntriesMax, [roles.Count]),
            CheckLimit("users", AccessTable.EntriesMax, [users.Count]),
            CheckLimit("permissions of a role", AccessTable.GrantsMax, roles.Select(role => (long)role.Grants.Count)),
            CheckLimit("roles of a user", AccessTable.GrantsMax, users.Select(user => (long)user.Roles.Count)),
            CheckLimit("bytes of a role", AccessTable.RoleBytesMax, roles.Select(role => role.Bytes)),
            CheckLimit("bytes of all users and roles", AccessTable.BytesMax, [roles.Sum(it => it.Bytes) + users.Sum(it => it.Bytes)]),
            .. roles.Select(role => AccessEditor.CheckForm(new AddRoleOperation(role.Name))),
            .. roles.SelectMany(role => role.Grants, (role, it) => AccessEditor.CheckForm(new GrantPermissionOperation(role.Name, it))),
            .. users.Select(user => AccessEditor.CheckForm(new AddUserOperation(user.Name, user.PasswordHash))),
        ];
        return failures.FirstOrDefault(failure => failure is not null);
    }

    /// <returns>The users and roles afterwards.</returns>
    public AccessTable Load(LoadBackupOperation part, AccessTable table, long clusterTime)
    {
        // The alarm's member id holds the backup's revision, which identifies the backup being loaded.
        var loadingAlarm = new AlarmOperation((ulong)part.Revision, AlarmKind.Corrupt, IsRaised: true);
        if (keys is { Revision: KeyValueStore.FirstRevision, CompactRevision: 0 } && table.State.IsInitial)
        {
            // First part: jump to the backup's revision, and compact everything before it.
            keys.Advance(part.Revision);
            alarms.Change(loadingAlarm);
        }

        if (keys.Revision != part.Revision || !alarms.Active.Contains(new Alarm(loadingAlarm.MemberId, loadingAlarm.Kind)))
        {
            return table;
        }

        // Until the last part, EndsAt holds the lease's remaining milliseconds (0 for its full TTL) instead of its expiry time.
        foreach (var (index, lease) in part.Leases.Index())
        {
            var seconds = Math.Max(lease.TimeToLiveSeconds, StoreLimits.LeaseSecondsMin);
            leases.Set(new Lease(lease.Lease, seconds, Math.Min(seconds, part.SecondsLeft.ElementAtOrDefault(index)) * 1_000));
        }

        foreach (var entry in part.Keys.Where(it => keys.Keys.Find(it.Key.Span) is null && (it.Lease == 0 || leases.Contains(it.Lease))))
        {
            keys.Load(entry);
        }

        if (part.IsLast)
        {
            // Leases could not be renewed during the load, so their time starts now.
            foreach (var lease in leases.Leases.Values.ToList())
            {
                leases.Set(lease with { EndsAt = clusterTime + (lease.EndsAt > 0 ? lease.EndsAt : lease.TimeToLiveSeconds * 1_000) });
            }

            alarms.Change(loadingAlarm with { IsRaised = false });
        }

        return part.Access is { } access ? Add(table, access) : table;
    }

    private static FailedResult? CheckLimit(string what, int maximum, IEnumerable<long> counts) =>
        counts.FirstOrDefault(count => count > maximum) is > 0 and var found
            ? new FailedResult(StoreError.AccessLimit, $"The {what} must be at most {maximum}. They are {found}.")
            : null;

    private static AccessTable Add(AccessTable table, BackupAccess access)
    {
        table = table.State.Version < access.State.Version ? table with { State = access.State } : table;
        foreach (var role in access.Roles.Where(role => !table.Roles.ContainsKey(role.Name)))
        {
            table = table.With(role with { Grants = [.. role.Grants.OrderBy(grant => grant.Range.From, KeyComparer.Instance)] });
        }

        foreach (var user in access.Users.Where(user => !table.Users.ContainsKey(user.Name)))
        {
            var roles = user.Roles.Where(role => role == AccessTable.Root || table.Roles.ContainsKey(role)).Order(StringComparer.Ordinal);
            // Stamp is the auth revision of the user's last password change, which tokens must match.
            table = table.With(user with { Stamp = table.State.Revision, Roles = [.. roles] });
        }

        return table;
    }
}
