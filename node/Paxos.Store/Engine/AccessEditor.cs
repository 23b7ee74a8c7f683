using System.Diagnostics;
using static Paxos.Store.AccessTable;

namespace Paxos.Store.Engine;

/// <summary>
/// Executes one operation on users and roles with etcd's rules. It copies byte strings, so that the table does not keep the whole log batch
/// in memory. The error texts are replicated state, so their wording must not change.
/// </summary>
internal sealed class AccessEditor(AccessTable table, long revision, long clusterTime)
{
    /// <summary>The table afterwards; the same object if nothing has changed.</summary>
    public AccessTable Table { get; private set; } = table;

    private AccessResult Success => new(revision, Table.State with { TokenKey = default }, clusterTime);

    // The next auth revision. It also becomes a user's Stamp when the password is set, which invalidates older tokens.
    private long NextRevision => Table.State.Revision + 1;

    /// <summary>Validates an operation's arguments; returns the error, or null.</summary>
    public static FailedResult? CheckForm(AccessOperation operation) => operation switch
    {
        EnableAuthOperation { TokenKey.Length: not TokenKeyBytes and var length } =>
            new FailedResult(StoreError.Malformed, $"The key of tokens must have {TokenKeyBytes} bytes. It has {length}."),
        AddUserOperation { Name: "" } => new FailedResult(StoreError.EmptyUserName, "A user's name must not be empty."),
        AddRoleOperation { Name: "" } => new FailedResult(StoreError.EmptyRoleName, "A role's name must not be empty."),
        AddUserOperation it => CheckName(it.Name) ?? CheckHash(it.PasswordHash),
        AddRoleOperation it => CheckName(it.Name),
        ChangePasswordOperation it => CheckHash(it.PasswordHash),
        GrantPermissionOperation { Grant.Range: var range } when range.From.IsEmpty || !range.Contains(range.From.Span) =>
            new FailedResult(StoreError.InvalidAuthChange, "A permission must have a key, and its range must end above it."),
        _ => null,
    };

    public OperationResult Run(AccessOperation operation) => operation switch
    {
        DeleteUserOperation { Name: Root } or DeleteRoleOperation { Name: Root } or RevokeRoleOperation { Name: Root, RoleName: Root }
            when Table.State.IsEnabled =>
            new FailedResult(StoreError.InvalidAuthChange, "The user root and its role must stay while authentication is enabled."),
        EnableAuthOperation it => Table.State.IsEnabled ? Success : Enable(it.TokenKey),
        DisableAuthOperation => Table.State.IsEnabled ? Commit(Table with { State = AccessState.Initial }) : Success,
        AddUserOperation it => Table.Users.ContainsKey(it.Name)
            ? new FailedResult(StoreError.UserExists, "There is such a user already.")
            : Commit(new User(it.Name, it.PasswordHash.ToArray(), NextRevision, [])),
        DeleteUserOperation it => ForUser(it.Name, user => Commit(Table.Without(user))),
        ChangePasswordOperation it => ForUser(it.Name, user =>
            Commit(new User(user.Name, user.PasswordHash.IsEmpty ? default : it.PasswordHash.ToArray(), NextRevision, user.Roles)
            {
                FirstStamp = user.FirstStamp,
            })),
        GrantRoleOperation it => ForUser(it.Name, user =>
            it.RoleName == Root ? GrantRole(user, Root) : ForRole(it.RoleName, role => GrantRole(user, role.Name))),
        RevokeRoleOperation it => ForUser(it.Name, user => user.Roles.Contains(it.RoleName)
            ? Commit(WithoutRole(user, it.RoleName))
            : new FailedResult(StoreError.RoleNotGranted, "The user does not have this role.")),
        AddRoleOperation it => Table.Roles.ContainsKey(it.Name)
            ? new FailedResult(StoreError.RoleExists, "There is such a role already.")
            : Commit(new UserRole(it.Name, [])),
        DeleteRoleOperation it => ForRole(it.Name, DeleteRole),
        GrantPermissionOperation it => ForRole(it.Name, role => Grant(role, it.Grant)),
        RevokePermissionOperation it => ForRole(it.Name, role => role.Grants.Any(grant => HasRange(grant, it.Range))
            ? Commit(role with { Grants = [.. role.Grants.Where(grant => !HasRange(grant, it.Range))] })
            : new FailedResult(StoreError.PermissionNotGranted, "The role has no permission for exactly this range.")),
        GetUserOperation it => ForUser(it.Name, user => Success with { Names = user.Roles }),
        GetRoleOperation it => ForRole(it.Name, role => Success with { Roles = [role] }),
        ListUsersOperation => Success with { Names = [.. Table.Users.Keys] },
        ListRolesOperation => Success with { Names = [.. Table.Roles.Keys] },
        // The only result that includes the token signing key.
        SecretsOperation it => Success with { State = Table.State, Users = Table.Users.TryGetValue(it.Name, out var named) ? [named] : [] },
        // A pure permission check, which the caller has already passed.
        AuthorizeOperation => Success,
        ExportAccessOperation it => Export(it.Skip),
        _ => throw new UnreachableException($"Unknown operation type: {operation.GetType().Name}."),
    };

    private static FailedResult? CheckName(string name) =>
        CheckLimit("bytes of a name", System.Text.Encoding.UTF8.GetByteCount(name), NameBytesMax, "Choose a shorter one");

    private static FailedResult? CheckHash(ReadOnlyMemory<byte> hash) =>
        CheckLimit("bytes of a password's hash", hash.Length, NameBytesMax, "Give one of bcrypt");

    private static FailedResult? CheckLimit(string what, long count, int maximum, string remedy) => count <= maximum
        ? null
        : new FailedResult(StoreError.AccessLimit, $"The {what} must be at most {maximum}. They would be {count}. {remedy}.");

    public static bool HasRange(KeyGrant grant, KeyRange range) =>
        grant.Range.From.Span.SequenceEqual(range.From.Span) && grant.Range.RangeEnd.Span.SequenceEqual(range.RangeEnd.Span);

    private static User WithoutRole(User user, string role) => user with { Roles = [.. user.Roles.Where(existing => existing != role)] };

    private OperationResult ForUser(string name, Func<User, OperationResult> run) =>
        Table.Users.TryGetValue(name, out var user) ? run(user) : new FailedResult(StoreError.UserNotFound, "There is no such user.");

    private OperationResult ForRole(string name, Func<UserRole, OperationResult> run) =>
        Table.Roles.TryGetValue(name, out var role) ? run(role) : new FailedResult(StoreError.RoleNotFound, "There is no such role.");

    private OperationResult Enable(ReadOnlyMemory<byte> key)
    {
        if (!Table.Users.TryGetValue(Root, out var root) || !root.IsRoot)
        {
            return new FailedResult(
                root is null ? StoreError.RootUserMissing : StoreError.RootRoleMissing, "There must be a user root with the role root.");
        }

        Table = Table with { State = Table.State with { KeyRevision = Table.State.Revision, TokenKey = key.ToArray() } };
        return Success;
    }

    private OperationResult GrantRole(User user, string role) =>
        user.Roles.Contains(role) ? Success : Commit(user with { Roles = [.. user.Roles.Append(role).Order(StringComparer.Ordinal)] });

    private OperationResult DeleteRole(UserRole role) => Commit(Table.Users.Values
        .Where(user => user.Roles.Contains(role.Name))
        .Aggregate(Table.Without(role), (updated, user) => updated.With(WithoutRole(user, role.Name))));

    private OperationResult Grant(UserRole role, KeyGrant requested)
    {
        var grant = requested with { Range = new KeyRange(requested.Range.From.ToArray(), requested.Range.RangeEnd.ToArray()) };
        var grants = role.Grants.Any(existing => HasRange(existing, grant.Range))
            ? role.Grants.Select(existing => HasRange(existing, grant.Range) ? grant : existing)
            : role.Grants.Append(grant).OrderBy(existing => existing.Range.From, KeyComparer.Instance);
        return Commit(role with { Grants = [.. grants] });
    }

    private AccessResult Export(int skip)
    {
        long budget = RoleBytesMax;
        return skip < Table.Roles.Count
            ? Success with { Roles = [.. Table.Roles.Values.Skip(skip).TakeWhile(role => (budget -= role.Bytes) >= 0)] }
            : Success with { Users = [.. Table.Users.Values.Skip(skip - Table.Roles.Count).TakeWhile(it => (budget -= it.Bytes) >= 0)] };
    }

    private OperationResult Commit(User user) =>
        CheckLimit("roles of a user", user.Roles.Count, GrantsMax, "Revoke one first") ?? Commit(Table.With(user));

    private OperationResult Commit(UserRole role) =>
        CheckLimit("permissions of a role", role.Grants.Count, GrantsMax, "Use a prefix, or another role")
        ?? CheckLimit("bytes of a role", role.Bytes, RoleBytesMax, "Use shorter keys, or another role")
        ?? Commit(Table.With(role));

    private OperationResult Commit(AccessTable next)
    {
        const string remedy = "Delete one first";
        if ((CheckLimit("users", next.Users.Count, EntriesMax, remedy) ?? CheckLimit("roles", next.Roles.Count, EntriesMax, remedy)
            ?? CheckLimit("bytes of all users and roles", next.Bytes, BytesMax, remedy)) is { } failure)
        {
            return failure;
        }

        Table = next with { State = next.State with { Revision = NextRevision } };
        return Success;
    }
}
