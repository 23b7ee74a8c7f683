using System.Diagnostics;
using Paxos.Primitives.Encoding;
using static Paxos.Primitives.Encoding.ByteReader;

namespace Paxos.Store.Codecs;

/// <summary>
/// Encodes callers, users, roles and auth operations. Decoding copies the bytes that an <see cref="AccessTable"/> would retain.
/// </summary>
public static class AccessFields
{
    // A token's fields: Stamp is the auth revision of the user's last password change, KeyRevision the version of the signing key, and
    // EndsAt the expiry time.
    public static ByteWriter Caller(this ByteWriter writer, Caller caller) => writer.Byte((byte)caller.Kind).Text(caller.Name)
        .SignedVarint(caller.Stamp).SignedVarint(caller.KeyRevision).SignedVarint(caller.EndsAt);

    // Known() rejects an undefined enum value.
    public static Caller Caller(this ref ByteReader reader) => new(Known((CallerKind)reader.Byte()), reader.Text())
    {
        Stamp = reader.SignedVarint(),
        KeyRevision = reader.SignedVarint(),
        EndsAt = reader.SignedVarint(),
    };

    public static void SkipCaller(this ref ByteReader reader)
    {
        reader.Byte();
        reader.Bytes();
        reader.SignedVarint();
        reader.SignedVarint();
        reader.SignedVarint();
    }

    public static ByteWriter AccessState(this ByteWriter writer, AccessState state) =>
        writer.SignedVarint(state.Revision).SignedVarint(state.KeyRevision).Bytes(state.TokenKey.Span);

    public static AccessState AccessState(this ref ByteReader reader) =>
        new(reader.SignedVarint(), reader.SignedVarint(), reader.Bytes().ToArray());

    public static ByteWriter User(this ByteWriter writer, User user) =>
        writer.Text(user.Name).Bytes(user.PasswordHash.Span).SignedVarint(user.Stamp).Names(user.Roles);

    public static User User(this ref ByteReader reader) =>
        new(reader.Text(), reader.Bytes().ToArray(), reader.SignedVarint(), reader.Names());

    public static ByteWriter UserRole(this ByteWriter writer, UserRole role) => writer.Text(role.Name).List(role.Grants, Grant);

    public static UserRole UserRole(this ref ByteReader reader) => new(reader.Text(), reader.List(Grant));

    public static ByteWriter BackupAccess(this ByteWriter writer, BackupAccess access) =>
        writer.AccessState(access.State).List(access.Roles, UserRole).List(access.Users, User);

    public static BackupAccess BackupAccess(this ref ByteReader reader) =>
        new(reader.AccessState(), reader.List(UserRole), reader.List(User));

    public static ByteWriter AccessResult(this ByteWriter writer, AccessResult result) =>
        writer.SignedVarint(result.Revision).AccessState(result.State).SignedVarint(result.ClusterTime)
            .Names(result.Names).List(result.Roles, UserRole).List(result.Users, User);

    public static AccessResult AccessResult(this ref ByteReader reader) =>
        new(reader.SignedVarint(), reader.AccessState(), reader.SignedVarint())
        {
            Names = reader.Names(),
            Roles = reader.List(UserRole),
            Users = reader.List(User),
        };

    public static ByteWriter AccessOperation(this ByteWriter writer, AccessOperation operation) => operation switch
    {
        EnableAuthOperation it => writer.Kind(AccessOperationKind.EnableAuth).Bytes(it.TokenKey.Span),
        DisableAuthOperation => writer.Kind(AccessOperationKind.DisableAuth),
        AddUserOperation it => writer.Kind(AccessOperationKind.AddUser).Text(it.Name).Bytes(it.PasswordHash.Span),
        DeleteUserOperation it => writer.Kind(AccessOperationKind.DeleteUser).Text(it.Name),
        ChangePasswordOperation it => writer.Kind(AccessOperationKind.ChangePassword).Text(it.Name).Bytes(it.PasswordHash.Span),
        GrantRoleOperation it => writer.Kind(AccessOperationKind.GrantRole).Text(it.Name).Text(it.RoleName),
        RevokeRoleOperation it => writer.Kind(AccessOperationKind.RevokeRole).Text(it.Name).Text(it.RoleName),
        AddRoleOperation it => writer.Kind(AccessOperationKind.AddRole).Text(it.Name),
        DeleteRoleOperation it => writer.Kind(AccessOperationKind.DeleteRole).Text(it.Name),
        GrantPermissionOperation it => writer.Kind(AccessOperationKind.GrantPermission).Text(it.Name).Grant(it.Grant),
        RevokePermissionOperation it => writer.Kind(AccessOperationKind.RevokePermission).Text(it.Name).Keys(it.Range),
        GetUserOperation it => writer.Kind(AccessOperationKind.GetUser).Text(it.Name),
        GetRoleOperation it => writer.Kind(AccessOperationKind.GetRole).Text(it.Name),
        ListUsersOperation => writer.Kind(AccessOperationKind.ListUsers),
        ListRolesOperation => writer.Kind(AccessOperationKind.ListRoles),
        // Reads the token signing key and a user's password hash.
        SecretsOperation it => writer.Kind(AccessOperationKind.Secrets).Text(it.Name),
        AuthorizeOperation it => writer.Kind(AccessOperationKind.Authorize).Byte((byte)it.Right).Keys(it.Range),
        ExportAccessOperation it => writer.Kind(AccessOperationKind.ExportAccess).Varint((ulong)it.Skip),
        _ => throw new UnreachableException($"Unknown operation type: {operation.GetType().Name}."),
    };

    public static AccessOperation AccessOperation(this ref ByteReader reader) => (AccessOperationKind)reader.Byte() switch
    {
        AccessOperationKind.EnableAuth => new EnableAuthOperation(reader.Bytes()),
        AccessOperationKind.DisableAuth => new DisableAuthOperation(),
        AccessOperationKind.AddUser => new AddUserOperation(reader.Text(), reader.Bytes()),
        AccessOperationKind.DeleteUser => new DeleteUserOperation(reader.Text()),
        AccessOperationKind.ChangePassword => new ChangePasswordOperation(reader.Text(), reader.Bytes()),
        AccessOperationKind.GrantRole => new GrantRoleOperation(reader.Text(), reader.Text()),
        AccessOperationKind.RevokeRole => new RevokeRoleOperation(reader.Text(), reader.Text()),
        AccessOperationKind.AddRole => new AddRoleOperation(reader.Text()),
        AccessOperationKind.DeleteRole => new DeleteRoleOperation(reader.Text()),
        AccessOperationKind.GrantPermission => new GrantPermissionOperation(reader.Text(), reader.Grant()),
        AccessOperationKind.RevokePermission => new RevokePermissionOperation(reader.Text(), reader.Keys()),
        AccessOperationKind.GetUser => new GetUserOperation(reader.Text()),
        AccessOperationKind.GetRole => new GetRoleOperation(reader.Text()),
        AccessOperationKind.ListUsers => new ListUsersOperation(),
        AccessOperationKind.ListRoles => new ListRolesOperation(),
        AccessOperationKind.Secrets => new SecretsOperation(reader.Text()),
        AccessOperationKind.Authorize => new AuthorizeOperation(Known((Right)reader.Byte()), reader.Keys()),
        AccessOperationKind.ExportAccess => new ExportAccessOperation((int)Math.Min(reader.Varint(), int.MaxValue)),
        var kind => throw new UnsupportedFormatException($"The kind of an operation on users must be 1 to 18. It is {kind:D}."),
    };

    private static ByteWriter Names(this ByteWriter writer, IReadOnlyList<string> names) =>
        writer.List(names, static (writer, name) => writer.Text(name));

    private static IReadOnlyList<string> Names(this ref ByteReader reader) => reader.List(static (ref reader) => reader.Text());

    private static ByteWriter Grant(this ByteWriter writer, KeyGrant grant) => writer.Byte((byte)grant.Access).Keys(grant.Range);

    private static KeyGrant Grant(this ref ByteReader reader) => new(Known((KeyAccess)reader.Byte()), reader.Keys());

    private static ByteWriter Keys(this ByteWriter writer, KeyRange range) => writer.Bytes(range.From.Span).Bytes(range.RangeEnd.Span);

    private static KeyRange Keys(this ref ByteReader reader) => new(reader.Bytes().ToArray(), reader.Bytes().ToArray());
}
