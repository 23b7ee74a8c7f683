using System.Security.Cryptography;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>etcd's Auth service: logins, users, roles and permissions.</summary>
internal sealed class AuthService(
    EtcdStore store,
    ModeGate mode,
    LeaderRequirement leaders,
    PasswordHasher hasher,
    LoginCheck logins,
    CallAudit audit,
    NodeOptions options) : Auth.AuthBase
{
    private static readonly KeyGrant AllKeysGrant = new(KeyAccess.ReadWrite, new KeyRange(default, KeyRange.Unbounded));

    /// <summary>
    /// Longer than an election. After this long without a leader, logins use a serializable read, so that root can still log in for
    /// disaster recovery.
    /// </summary>
    private static readonly TimeSpan LeaderTimeout = TimeSpan.FromSeconds(2);

    public override async Task<AuthStatusResponse> AuthStatus(AuthStatusRequest request, ServerCallContext context)
    {
        var auth = await ReadSecretsAsync(string.Empty, RequestKind.LinearizableRead, context);
        return new() { Header = store.HeaderAt(auth.Revision), Enabled = auth.State.IsEnabled, AuthRevision = (ulong)auth.State.Revision };
    }

    public override async Task<AuthenticateResponse> Authenticate(AuthenticateRequest request, ServerCallContext context)
    {
        // A token issued from stale state is harmless: a learner that has applied a password change rejects it.
        var kind = leaders.WithoutLeader < LeaderTimeout ? RequestKind.LinearizableRead : RequestKind.SerializableRead;
        var auth = await ReadSecretsAsync(request.Name.Length <= AccessTable.NameBytesMax ? request.Name : string.Empty, kind, context);
        if (!auth.State.IsEnabled)
        {
            throw new RpcException(EtcdStatus.AuthNotEnabled);
        }

        var credentials = Credentials.Of(context);
        var user = auth.Users is [var found] ? found : null;
        try
        {
            if (!await logins.IsCorrectAsync(request.Name, request.Password, user?.PasswordHash ?? default, credentials.Address))
            {
                throw new RpcException(EtcdStatus.AuthFailed);
            }
        }
        catch (RpcException refusal)
        {
            // An unknown name is not logged, because it may be a password typed into the wrong field.
            audit.RecordRefusal(credentials, refusal.Status, user: user?.Name ?? "an unknown user");
            throw;
        }

        var token = new TokenSigner(auth.State).Sign(user!, auth.ClusterTime + (long)options.AuthTokenTimeToLive.TotalMilliseconds);
        return new() { Header = store.HeaderAt(auth.Revision), Token = token };
    }

    public override async Task<AuthEnableResponse> AuthEnable(AuthEnableRequest request, ServerCallContext context)
    {
        var operation = new EnableAuthOperation(RandomNumberGenerator.GetBytes(AccessTable.TokenKeyBytes));
        return new() { Header = await ChangeAsync(operation, "enable authentication", context) };
    }

    public override async Task<AuthDisableResponse> AuthDisable(AuthDisableRequest request, ServerCallContext context)
    {
        if (mode.Strangers == StrangerRule.Refused && store.KnowsUsers)
        {
            throw new RpcException(new Status(
                StatusCode.FailedPrecondition,
                "The cluster is closed, and without users it would refuse its applications. To admit anybody, start its nodes with "
                    + "insecure first."));
        }

        return new() { Header = await ChangeAsync(new DisableAuthOperation(), "disable authentication", context) };
    }

    public override async Task<AuthUserAddResponse> UserAdd(AuthUserAddRequest request, ServerCallContext context)
    {
        var hash = request.Options is { NoPassword: true } ? [] : await hasher.HashAsync(request.Password, request.HashedPassword);
        return new() { Header = await ChangeAsync(new AddUserOperation(request.Name, hash), $"add user {request.Name}", context) };
    }

    public override async Task<AuthUserGetResponse> UserGet(AuthUserGetRequest request, ServerCallContext context)
    {
        var result = await RunAsync(new GetUserOperation(request.Name), context);
        return new() { Header = store.HeaderAt(result.Revision), Roles = { result.Names } };
    }

    public override async Task<AuthUserListResponse> UserList(AuthUserListRequest request, ServerCallContext context)
    {
        var result = await RunAsync(new ListUsersOperation(), context);
        return new() { Header = store.HeaderAt(result.Revision), Users = { result.Names } };
    }

    public override async Task<AuthUserDeleteResponse> UserDelete(AuthUserDeleteRequest request, ServerCallContext context) =>
        new() { Header = await ChangeAsync(new DeleteUserOperation(request.Name), $"delete user {request.Name}", context) };

    public override async Task<AuthUserChangePasswordResponse> UserChangePassword(
        AuthUserChangePasswordRequest request, ServerCallContext context)
    {
        // As in etcd, an empty password disables password login: it is replaced by a random one.
        var password = request is { Password: "", HashedPassword: "" } ? RandomNumberGenerator.GetHexString(64) : request.Password;
        var operation = new ChangePasswordOperation(request.Name, await hasher.HashAsync(password, request.HashedPassword));
        return new() { Header = await ChangeAsync(operation, $"change the password of {request.Name}", context) };
    }

    public override async Task<AuthUserGrantRoleResponse> UserGrantRole(AuthUserGrantRoleRequest request, ServerCallContext context)
    {
        var operation = new GrantRoleOperation(request.User, request.Role);
        return new() { Header = await ChangeAsync(operation, $"grant role {request.Role} to {request.User}", context) };
    }

    public override async Task<AuthUserRevokeRoleResponse> UserRevokeRole(AuthUserRevokeRoleRequest request, ServerCallContext context)
    {
        var operation = new RevokeRoleOperation(request.Name, request.Role);
        return new() { Header = await ChangeAsync(operation, $"revoke role {request.Role} from {request.Name}", context) };
    }

    public override async Task<AuthRoleAddResponse> RoleAdd(AuthRoleAddRequest request, ServerCallContext context) =>
        new() { Header = await ChangeAsync(new AddRoleOperation(request.Name), $"add role {request.Name}", context) };

    public override async Task<AuthRoleGetResponse> RoleGet(AuthRoleGetRequest request, ServerCallContext context)
    {
        var result = await RunAsync(new GetRoleOperation(request.Role), context);
        var grants = request.Role == AccessTable.Root ? [AllKeysGrant] : result.Roles[0].Grants;
        return new() { Header = store.HeaderAt(result.Revision), Perm = { grants.Select(ToWire) } };
    }

    public override async Task<AuthRoleListResponse> RoleList(AuthRoleListRequest request, ServerCallContext context)
    {
        var result = await RunAsync(new ListRolesOperation(), context);
        return new() { Header = store.HeaderAt(result.Revision), Roles = { result.Names } };
    }

    public override async Task<AuthRoleDeleteResponse> RoleDelete(AuthRoleDeleteRequest request, ServerCallContext context) =>
        new() { Header = await ChangeAsync(new DeleteRoleOperation(request.Role), $"delete role {request.Role}", context) };

    public override async Task<AuthRoleGrantPermissionResponse> RoleGrantPermission(
        AuthRoleGrantPermissionRequest request, ServerCallContext context)
    {
        var permission = request.Perm ?? throw new RpcException(EtcdStatus.PermissionNotGiven);
        var grant = Enum.IsDefined((KeyAccess)permission.PermType)
            ? new KeyGrant((KeyAccess)permission.PermType, new KeyRange(permission.Key.Memory, permission.RangeEnd.Memory))
            : throw new RpcException(new Status(
                StatusCode.InvalidArgument, $"etcdserver: a permission's type must be 0 to 2. It is {(int)permission.PermType}."));
        var operation = new GrantPermissionOperation(request.Name, grant);
        return new() { Header = await ChangeAsync(operation, $"grant {grant.Access} to role {request.Name}", context) };
    }

    public override async Task<AuthRoleRevokePermissionResponse> RoleRevokePermission(
        AuthRoleRevokePermissionRequest request, ServerCallContext context)
    {
        var operation = new RevokePermissionOperation(request.Role, new KeyRange(request.Key.Memory, request.RangeEnd.Memory));
        return new() { Header = await ChangeAsync(operation, $"revoke a permission from role {request.Role}", context) };
    }

    private static Permission ToWire(KeyGrant grant) => new()
    {
        PermType = (Permission.Types.Type)grant.Access,
        Key = ByteString.CopyFrom(grant.Range.From.Span),
        RangeEnd = ByteString.CopyFrom(grant.Range.RangeEnd.Span),
    };

    private async Task<AccessResult> ReadSecretsAsync(string name, RequestKind kind, ServerCallContext context)
    {
        leaders.Check(context);
        using var clusterWait = CallTrace.Of(HttpCallContext.RequestOf(context))?.Measure(CallWait.Cluster);
        var isPending = mode.Closure is { IsPending: true, AllowsDiagnosis: false };
        var secrets = await ReadAsync();
        if (secrets.State.IsEnabled || !isPending)
        {
            return secrets;
        }

        // A client that is told that authentication is disabled may never log in.
        await mode.WaitAsync(store.DeadlineOf(context), context.CancellationToken);
        return await ReadAsync();

        Task<AccessResult> ReadAsync() => store.ReadSecretsAsync(name, kind, store.DeadlineOf(context), context.CancellationToken);
    }

    private async Task<ResponseHeader> ChangeAsync(AccessOperation operation, string description, ServerCallContext context)
    {
        // Resolved first, because the change may invalidate the caller's own token.
        var credentials = Credentials.Of(context);
        var user = audit.NameOf(credentials);
        var outcome = "done";
        try
        {
            return store.HeaderAt((await RunAsync(operation, context)).Revision);
        }
        catch (Exception failure) when (failure is RpcException or OperationCanceledException)
        {
            outcome = (failure as RpcException)?.Status.Detail ?? "cancelled";
            throw;
        }
        finally
        {
            audit.Record(credentials, $"{description}: {outcome}", operation, user);
        }
    }

    private Task<AccessResult> RunAsync(AccessOperation operation, ServerCallContext context)
    {
        var kind = operation is AccessQuery ? RequestKind.LinearizableRead : RequestKind.Write;
        return store.RunAsync<AccessResult>(operation, kind, "auth", context);
    }
}
