namespace Paxos.Store;

/// <summary>An operation on behalf of a caller. While authentication is enabled, the store refuses operations without a caller.</summary>
/// <param name="Inner">Any other kind of operation.</param>
public sealed record CalledOperation(Caller Caller, Operation Inner) : Operation;

/// <summary>The identity behind a request, as authenticated by the client node.</summary>
/// <param name="Name">The user; empty for a node.</param>
public sealed record Caller(CallerKind Kind, string Name)
{
    /// <summary>The client node itself. It may not write keys, except as a replica's feeder.</summary>
    public static Caller Node { get; } = new(CallerKind.Node, string.Empty);

    /// <summary>
    /// For a token: the auth revision at which the user's password was last set (<see cref="User.Stamp"/>). For a node's read of a
    /// <see cref="SecretsOperation"/>: if set, the result has the user's present stamp only if this one was the same user's.
    /// </summary>
    public long Stamp { get; init; }

    /// <summary>For a token: the version (<see cref="AccessState.KeyRevision"/>) of the signing key that verified it.</summary>
    public long KeyRevision { get; init; }

    /// <summary>
    /// For a token: when it expires, in milliseconds of cluster time (the replicated clock). 0 skips the expiry check, for a token that is
    /// still in active use, as by an open watch stream.
    /// </summary>
    public long EndsAt { get; init; }

    /// <summary>Attaches <paramref name="caller"/> to an operation. Returns the operation unchanged if the caller is null.</summary>
    public static Operation Wrap(Caller? caller, Operation operation) =>
        caller is null ? operation : new CalledOperation(caller, operation);

    /// <summary>The reverse of <see cref="Wrap"/>.</summary>
    public static (Caller? Caller, Operation Inner) Unwrap(Operation operation) =>
        operation is CalledOperation called ? (called.Caller, called.Inner) : (null, operation);
}

/// <summary>How a caller was identified. The numeric values are serialized, and must not change.</summary>
public enum CallerKind
{
    /// <summary>By a token from a login.</summary>
    Token = 1,

    /// <summary>By name: from a client certificate.</summary>
    Name = 2,

    /// <summary>It is the client node itself.</summary>
    Node = 3,
}

/// <summary>An operation on users and roles. It does not raise the store's revision, and returns <see cref="AccessResult"/>.</summary>
public abstract record AccessOperation : Operation;

/// <summary>Enables authentication. There must be a user root with the role root.</summary>
/// <param name="TokenKey"><see cref="AccessTable.TokenKeyBytes"/> random bytes, because the store has no randomness of its own.</param>
public sealed record EnableAuthOperation(ReadOnlyMemory<byte> TokenKey) : AccessOperation;

/// <summary>Disables authentication, which invalidates all tokens.</summary>
public sealed record DisableAuthOperation : AccessOperation;

/// <summary>Adds a user without roles.</summary>
public sealed record AddUserOperation(string Name, ReadOnlyMemory<byte> PasswordHash) : AccessOperation;

/// <summary>Deletes a user.</summary>
public sealed record DeleteUserOperation(string Name) : AccessOperation;

/// <summary>Sets a password, which invalidates the user's tokens. A user without a password stays without one.</summary>
public sealed record ChangePasswordOperation(string Name, ReadOnlyMemory<byte> PasswordHash) : AccessOperation;

/// <summary>Gives a user a role. The role root need not exist.</summary>
public sealed record GrantRoleOperation(string Name, string RoleName) : AccessOperation;

/// <summary>Revokes a role from a user.</summary>
public sealed record RevokeRoleOperation(string Name, string RoleName) : AccessOperation;

/// <summary>Adds a role without permissions.</summary>
public sealed record AddRoleOperation(string Name) : AccessOperation;

/// <summary>Deletes a role, and revokes it from its users.</summary>
public sealed record DeleteRoleOperation(string Name) : AccessOperation;

/// <summary>Gives a role a permission, in place of one for the same range.</summary>
public sealed record GrantPermissionOperation(string Name, KeyGrant Grant) : AccessOperation;

/// <summary>Revokes a role's permission for exactly this range.</summary>
public sealed record RevokePermissionOperation(string Name, KeyRange Range) : AccessOperation;

/// <summary>An <see cref="AccessOperation"/> that changes nothing.</summary>
public abstract record AccessQuery : AccessOperation;

/// <summary>Reads the names of a user's roles.</summary>
public sealed record GetUserOperation(string Name) : AccessQuery;

/// <summary>Reads a role.</summary>
public sealed record GetRoleOperation(string Name) : AccessQuery;

/// <summary>Reads the names of all users.</summary>
public sealed record ListUsersOperation : AccessQuery;

/// <summary>Reads the names of all roles.</summary>
public sealed record ListRolesOperation : AccessQuery;

/// <summary>Reads what a client node needs to verify callers: the token signing key, and this user if there is one.</summary>
public sealed record SecretsOperation(string Name) : AccessQuery;

/// <summary>Succeeds if the caller has a right, for calls that the store does not execute itself.</summary>
/// <param name="Range">The keys, for <see cref="Right.Read"/>.</param>
public sealed record AuthorizeOperation(Right Right, KeyRange Range = default) : AccessQuery;

/// <summary>Reads a page of all roles and then all users with their hashes, for a backup. An empty page is the last.</summary>
/// <param name="Skip">The number of roles and users on the pages before.</param>
public sealed record ExportAccessOperation(int Skip) : AccessQuery;

/// <summary>What <see cref="AuthorizeOperation"/> asks about. The numeric values are serialized, and must not change.</summary>
public enum Right
{
    /// <summary>The caller is any authenticated user.</summary>
    AnyUser = 1,

    /// <summary>The caller has the role root.</summary>
    Root = 2,

    /// <summary>The caller may read a range.</summary>
    Read = 3,
}

/// <summary>The result of an <see cref="AccessOperation"/>. Lists that it did not ask for are empty.</summary>
/// <param name="State">Without the token signing key, except for <see cref="SecretsOperation"/>.</param>
/// <param name="ClusterTime">Cluster time, in milliseconds.</param>
public sealed record AccessResult(long Revision, AccessState State, long ClusterTime) : OperationResult
{
    /// <summary>Names of users or roles.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>Roles with their permissions.</summary>
    public IReadOnlyList<UserRole> Roles { get; init; } = [];

    /// <summary>Users with their hashes.</summary>
    public IReadOnlyList<User> Users { get; init; } = [];
}
