using System.Diagnostics;
using System.Security.Cryptography;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Deployment.Access;

/// <summary>Reads and changes users and roles by etcd's Auth service. Every method throws <see cref="RpcException"/>.</summary>
/// <param name="invoker">A connection to a client port as root.</param>
/// <param name="passwords">Passwords by user name. A user without an entry keeps the current password, or is added without one.</param>
public sealed class AccessClient(CallInvoker invoker, IReadOnlyDictionary<string, string> passwords)
{
    /// <summary>The timeout of one call, which may hash a password and wait for disk syncs.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private readonly Auth.AuthClient auth = new(invoker);

    /// <summary>
    /// The users whose passwords were set since the last read. If such a password still fails, the user was created with no-password, which
    /// the API does not otherwise reveal.
    /// </summary>
    public IReadOnlyList<string> JustSet { get; init; } = [];

    /// <summary>Returns whether authentication is enabled, and the auth revision.</summary>
    public async Task<(bool IsEnabled, ulong Revision)> ReadStatusAsync(CancellationToken cancellationToken)
    {
        var status = await auth.AuthStatusAsync(new(), Options(cancellationToken));
        return (status.Enabled, status.AuthRevision);
    }

    /// <summary>
    /// Reads root, the record, and what the spec or the record names. It logs in as each user, which is the only way to compare a password.
    /// </summary>
    public async Task<AccessState> ReadAsync(AuthSpec spec, CancellationToken cancellationToken)
    {
        var (isEnabled, _) = await ReadStatusAsync(cancellationToken);
        var roles = new Dictionary<string, IReadOnlyList<KeyGrant>>();
        var users = new Dictionary<string, UserState>();
        var allRoles = await auth.RoleListAsync(new(), Options(cancellationToken));
        await ReadRolesAsync([AuthSpec.Root, AccessRecord.Role, .. spec.Roles.Select(role => role.Name)]);
        var marked = AccessRecord.Read(roles).Marks.ToLookup(mark => mark.IsRole, mark => mark.Name);
        await ReadRolesAsync([.. marked[true].Except(roles.Keys)]);

        var allUsers = await auth.UserListAsync(new(), Options(cancellationToken));
        foreach (var name in spec.Users.Select(user => user.Name).Append(AuthSpec.Root).Concat(marked[false]).Intersect(allUsers.Users))
        {
            var user = await auth.UserGetAsync(new() { Name = name }, Options(cancellationToken));
            var password = PasswordState.Matches;
            if (passwords.ContainsKey(name))
            {
                password = isEnabled ? await TryPasswordAsync(name, cancellationToken) : PasswordState.Differs;
            }

            users[name] = new UserState(user.Roles, password);
        }

        return new AccessState(isEnabled, roles, users);

        async Task ReadRolesAsync(string[] names)
        {
            foreach (var name in names.Intersect(allRoles.Roles))
            {
                var role = await auth.RoleGetAsync(new() { Role = name }, Options(cancellationToken));
                roles[name] = [.. role.Perm.Select(one => new KeyGrant((KeyAccess)one.PermType, one.Key.Memory, one.RangeEnd.Memory))];
            }
        }
    }

    public Task ApplyAsync(AccessChange change, CancellationToken cancellationToken)
    {
        var options = Options(cancellationToken);
        return change switch
        {
            AddRole(var role) => auth.RoleAddAsync(new() { Name = role }, options).ResponseAsync,
            GrantKeys(var role, var (access, key, end)) => auth.RoleGrantPermissionAsync(
                new() { Name = role, Perm = new() { PermType = (Permission.Types.Type)access, Key = Bytes(key), RangeEnd = Bytes(end) } },
                options).ResponseAsync,
            RevokeKeys(var role, var (_, key, end)) =>
                auth.RoleRevokePermissionAsync(new() { Role = role, Key = Bytes(key), RangeEnd = Bytes(end) }, options).ResponseAsync,
            DeleteRole(var role) => auth.RoleDeleteAsync(new() { Role = role }, options).ResponseAsync,
            AddUser(var user) => auth.UserAddAsync(
                passwords.TryGetValue(user, out var password)
                    ? new() { Name = user, Password = password }
                    : new() { Name = user, Options = new() { NoPassword = true } },
                options).ResponseAsync,
            DeleteUser(var user) => auth.UserDeleteAsync(new() { Name = user }, options).ResponseAsync,
            SetPassword(var user) => auth.UserChangePasswordAsync(new() { Name = user, Password = passwords[user] }, options).ResponseAsync,
            DiscardPassword(var user) => auth.UserChangePasswordAsync(
                new() { Name = user, Password = RandomNumberGenerator.GetHexString(32) }, options).ResponseAsync,
            GrantRole(var user, var role) => auth.UserGrantRoleAsync(new() { User = user, Role = role }, options).ResponseAsync,
            RevokeRole(var user, var role) => auth.UserRevokeRoleAsync(new() { Name = user, Role = role }, options).ResponseAsync,
            SwitchUsers { IsOn: true } => auth.AuthEnableAsync(new(), options).ResponseAsync,
            SwitchUsers => auth.AuthDisableAsync(new(), options).ResponseAsync,
            _ => throw new UnreachableException($"Unknown change {change.GetType().Name}."),
        };
    }

    private static ByteString Bytes(ReadOnlyMemory<byte> bytes) => ByteString.CopyFrom(bytes.Span);

    private static CallOptions Options(CancellationToken cancellationToken) =>
        new(deadline: DateTime.UtcNow + Timeout, cancellationToken: cancellationToken);

    private async Task<PasswordState> TryPasswordAsync(string user, CancellationToken cancellationToken)
    {
        try
        {
            await auth.AuthenticateAsync(new() { Name = user, Password = passwords[user] }, Options(cancellationToken));
            return PasswordState.Matches;
        }
        catch (RpcException failure) when (failure.Status.Detail.Contains("authentication failed", StringComparison.Ordinal))
        {
            // Forbidden: the user was created with no-password, so setting a password had no effect.
            return JustSet.Contains(user) ? PasswordState.Forbidden : PasswordState.Differs;
        }
    }
}
