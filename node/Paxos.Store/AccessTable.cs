using System.Collections.Immutable;

namespace Paxos.Store;

/// <summary>The users and roles of a store (etcd's auth store). Immutable: each change returns a new table.</summary>
public sealed record AccessTable
{
    /// <summary>The name of the role that may do everything, and of the user who must have it.</summary>
    public const string Root = "root";

    /// <summary>The maximum number of users, and of roles, so that a list of all names fits into one response.</summary>
    public const int EntriesMax = 10_000;

    /// <summary>The maximum number of a role's permissions, and of a user's roles.</summary>
    public const int GrantsMax = 1_000;

    /// <summary>The maximum length of a name in UTF-8, and of a password's hash.</summary>
    public const int NameBytesMax = 256;

    /// <summary>The maximum size of a role, because a role is never split across responses or snapshot records.</summary>
    public const int RoleBytesMax = 1 << 20;

    /// <summary>The maximum size of the table, which does not count for the store's quota.</summary>
    public const int BytesMax = 64 << 20;

    /// <summary>The length of the token signing key.</summary>
    public const int TokenKeyBytes = 32;

    /// <summary>The table of a store that never had a user or a role.</summary>
    public static AccessTable Empty { get; } = new();

    /// <summary>The authentication settings and revision.</summary>
    public AccessState State { get; init; } = AccessState.Initial;

    /// <summary>The users by name.</summary>
    public ImmutableSortedDictionary<string, User> Users { get; private init; } =
        ImmutableSortedDictionary.Create<string, User>(StringComparer.Ordinal);

    /// <summary>The roles by name.</summary>
    public ImmutableSortedDictionary<string, UserRole> Roles { get; private init; } =
        ImmutableSortedDictionary.Create<string, UserRole>(StringComparer.Ordinal);

    /// <summary>The approximate size of users and roles.</summary>
    internal long Bytes { get; private init; }

    /// <summary>Whether authentication is enabled without a user root, as at a standby whose source has locked it out.</summary>
    public bool LacksRoot => State.IsEnabled && Users.GetValueOrDefault(Root) is not { IsRoot: true };

    internal AccessTable With(User user) =>
        this with { Users = Users.SetItem(user.Name, user), Bytes = Bytes + user.Bytes - (Users.GetValueOrDefault(user.Name)?.Bytes ?? 0) };

    internal AccessTable With(UserRole role) =>
        this with { Roles = Roles.SetItem(role.Name, role), Bytes = Bytes + role.Bytes - (Roles.GetValueOrDefault(role.Name)?.Bytes ?? 0) };

    internal AccessTable Without(User user) => this with { Users = Users.Remove(user.Name), Bytes = Bytes - user.Bytes };

    internal AccessTable Without(UserRole role) => this with { Roles = Roles.Remove(role.Name), Bytes = Bytes - role.Bytes };
}

/// <summary>Whether authentication is enabled, and how often users and roles have changed.</summary>
/// <param name="Revision">etcd's auth revision: every change raises it, except enabling.</param>
/// <param name="KeyRevision">
/// The signing key's version: the auth revision at which authentication was enabled; 0 while it is disabled.
/// </param>
/// <param name="TokenKey">The key that signs tokens.</param>
public sealed record AccessState(long Revision, long KeyRevision, ReadOnlyMemory<byte> TokenKey)
{
    /// <summary>The state before the first change.</summary>
    public static AccessState Initial { get; } = new(Revision: 1, KeyRevision: 0, TokenKey: default);

    /// <summary>
    /// Whether no user or role was ever created. While true, log and snapshots keep the formats of releases without authentication.
    /// </summary>
    public bool IsInitial => Revision == Initial.Revision;

    /// <summary>Whether callers are checked.</summary>
    public bool IsEnabled => KeyRevision > 0;

    /// <summary>A change counter. Unlike <see cref="Revision"/>, it also rises when authentication is enabled.</summary>
    public long Version => (2 * Revision) + (IsEnabled ? 1 : 0);
}

/// <summary>A user.</summary>
/// <param name="PasswordHash">The bcrypt hash string; empty for a user without a password.</param>
/// <param name="Stamp">
/// The auth revision at which the user was added or the password last changed. A token is valid only if it carries the same stamp.
/// </param>
/// <param name="Roles">The names of its roles, sorted.</param>
public sealed record User(string Name, ReadOnlyMemory<byte> PasswordHash, long Stamp, IReadOnlyList<string> Roles)
{
    /// <summary>Whether it has the role root.</summary>
    public bool IsRoot => Roles.Contains(AccessTable.Root);

    /// <summary>
    /// The oldest stamp that is known to be this user's, and not that of a deleted one with the same name. It is not stored, so it starts
    /// anew with a snapshot, and no replicated result may depend on it.
    /// </summary>
    internal long FirstStamp { get => field > 0 ? field : Stamp; init; }

    public long Bytes => SizeOf(Name) + PasswordHash.Length + Roles.Sum(SizeOf);

    internal static long SizeOf(string name) => System.Text.Encoding.UTF8.GetByteCount(name) + 16;
}

/// <summary>A role that users can have.</summary>
/// <param name="Grants">Its permissions, sorted by their first keys.</param>
public sealed record UserRole(string Name, IReadOnlyList<KeyGrant> Grants)
{
    public long Bytes => User.SizeOf(Name) + Grants.Sum(grant => grant.Range.From.Length + grant.Range.RangeEnd.Length + 16L);
}

/// <summary>A permission for a range of keys.</summary>
public readonly record struct KeyGrant(KeyAccess Access, KeyRange Range);

/// <summary>What a permission allows. The numeric values are stored in the log, and are those of etcd.</summary>
public enum KeyAccess
{
    /// <summary>Ranges, comparisons and watches.</summary>
    Read = 0,

    /// <summary>Puts and deletions.</summary>
    Write = 1,

    /// <summary>Both.</summary>
    ReadWrite = 2,
}
