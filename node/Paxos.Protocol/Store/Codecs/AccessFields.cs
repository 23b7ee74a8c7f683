using System.Diagnostics;
using Paxos.Protocol.Encoding;
using static Paxos.Protocol.Encoding.ByteReader;

namespace Paxos.Protocol.Store.Codecs;

/// <summary>
/// Encodes callers, users, roles and auth operations. Decoding copies the bytes that an <see cref="AccessTable"/> would retain.
/// </summary>
internal static class AccessFields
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
        EnableAuthOperation it => writer.Byte(1).Bytes(it.TokenKey.Span),
        DisableAuthOperation => writer.Byte(2),
        AddUserOperation it => writer.Byte(3).Text(it.Name).Bytes(it.PasswordHash.Span),
        DeleteUserOperation it => writer.Byte(4).Text(it.Name),
        ChangePasswordOperation it => writer.Byte(5).Text(it.Name).Bytes(it.PasswordHash.Span),
        GrantRoleOperation it => writer.Byte(6).Text(it.Name).Text(it.RoleName),
        RevokeRoleOperation it => writer.Byte(7).Text(it.Name).Text(it.RoleName),
        AddRoleOperation it => writer.Byte(8).Text(it.Name),
        DeleteRoleOperation it => writer.Byte(9).Text(it.Name),
        GrantPermissionOperation it => writer.Byte(10).Text(it.Name).Grant(it.Grant),
        RevokePermissionOperation it => writer.Byte(11).Text(it.Name).Keys(it.Range),
        GetUserOperation it => writer.Byte(12).Text(it.Name),
        GetRoleOperation it => writer.Byte(13).Text(it.Name),
        ListUsersOperation => writer.Byte(14),
        ListRolesOperation => writer.Byte(15),
        // Reads the token signing key and a user's password hash.
        SecretsOperation it => writer.Byte(16).Text(it.Name),
        AuthorizeOperation it => writer.Byte(17).Byte((byte)it.Right).Keys(it.Range),
        ExportAccessOperation it => writer.Byte(18).Varint((ulong)it.Skip),
        _ => throw new UnreachableException($"Unknown operation type: {operation.GetType().Name}."),
    };

    public static AccessOperation AccessOperation(this ref ByteReader reader) => reader.Byte() switch
    {
        1 => new EnableAuthOperation(reader.Bytes()),
        2 => new DisableAuthOperation(),
        3 => new AddUserOperation(reader.Text(), reader.Bytes()),
        4 => new DeleteUserOperation(reader.Text()),
        5 => new ChangePasswordOperation(reader.Text(), reader.Bytes()),
        6 => new GrantRoleOperation(reader.Text(), reader.Text()),
        7 => new RevokeRoleOperation(reader.Text(), reader.Text()),
        8 => new AddRoleOperation(reader.Text()),
        9 => new DeleteRoleOperation(reader.Text()),
        10 => new GrantPermissionOperation(reader.Text(), reader.Grant()),
        11 => new RevokePermissionOperation(reader.Text(), reader.Keys()),
        12 => new GetUserOperation(reader.Text()),
        13 => new GetRoleOperation(reader.Text()),
        14 => new ListUsersOperation(),
        15 => new ListRolesOperation(),
        16 => new SecretsOperation(reader.Text()),
        17 => new AuthorizeOperation(Known((Right)reader.Byte()), reader.Keys()),
        18 => new ExportAccessOperation((int)Math.Min(reader.Varint(), int.MaxValue)),
        var kind => throw new EncodingException($"The kind of an operation on users must be 1 to 18. It is {kind}."),
    };

    private static ByteWriter Names(this ByteWriter writer, IReadOnlyList<string> names) =>
        writer.List(names, static (writer, name) => writer.Text(name));

    private static IReadOnlyList<string> Names(this ref ByteReader reader) => reader.List(static (ref reader) => reader.Text());

    private static ByteWriter Grant(this ByteWriter writer, KeyGrant grant) => writer.Byte((byte)grant.Access).Keys(grant.Range);

    private static KeyGrant Grant(this ref ByteReader reader) => new(Known((KeyAccess)reader.Byte()), reader.Keys());

    private static ByteWriter Keys(this ByteWriter writer, KeyRange range) => writer.Bytes(range.From.Span).Bytes(range.RangeEnd.Span);

    private static KeyRange Keys(this ref ByteReader reader) => new(reader.Bytes().ToArray(), reader.Bytes().ToArray());
}
