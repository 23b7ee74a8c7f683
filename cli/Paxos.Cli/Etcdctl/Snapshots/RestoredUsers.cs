using System.Security.Cryptography;
using System.Text;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Api.Backups;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Cli.Security;
using Paxos.Cli.Streams;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>
/// The users and roles of a snapshot that is being restored. They are added to the cluster's own, so every step can be repeated.
/// Authentication is enabled before the first key is written. The snapshot has only password hashes, so the restore continues as a
/// temporary user.
/// </summary>
internal sealed class RestoredUsers(BackupIndex index, CommandContext context, CancellationToken cancellationToken) : IDisposable
{
    private const string TemporaryUser = "paxosctl-snapshot-restore";
    private const int ShownNamesMax = 10;

    private CommandContext? temporaryContext;
    private string itemName = "users";
    private bool isAuthEnabled;

    /// <summary>The context for writing keys: the temporary user's once it exists, otherwise the original one.</summary>
    public CommandContext Writer => temporaryContext ?? context;

    /// <summary>Adds roles and users.</summary>
    /// <exception cref="CommandFailure">They cannot be read, or the cluster does not accept them.</exception>
    public async Task WriteAsync()
    {
        try
        {
            var (roles, users) = BackupReader.ReadUsers(index);

            // This call also stops a restore into etcd 3.4, which lacks it. That version would ignore the password hashes, and give every
            // user an empty password.
            isAuthEnabled = (await CallAsync(Effect.None, (auth, options) => auth.AuthStatusAsync(new(), options))).Enabled;
            await WriteRolesAsync(roles);
            await WriteUsersAsync([.. users.Where(user => user.Name != TemporaryUser)]);
        }
        catch (Exception failure) when (failure is CommandFailure or InvalidDataException or InvalidProtocolBufferException)
        {
            throw new EtcdctlFailure(
                failure is CommandFailure refusal ? EtcdctlFailure.FromCommandFailure(refusal).ExitCode : EtcdctlExitCode.Error,
                $"The snapshot's {itemName} cannot be restored: {failure.Message.TrimEnd('.')}. No key was written. Fix the cause and "
                + "restore again, or add --without-users.");
        }
    }

    /// <summary>Enables authentication if the snapshot has it enabled and the cluster has not.</summary>
    public async Task EnableAsync()
    {
        if (isAuthEnabled || !index.RequiresLogin)
        {
            return;
        }

        var password = RandomNumberGenerator.GetHexString(64);
        await CallAsync(Effect.Changes, (auth, options) => auth.UserAddAsync(new() { Name = TemporaryUser, Password = password }, options));
        await GrantAsync(TemporaryUser, EtcdSchema.RootRole);
        await CallAsync(Effect.Changes, (auth, options) => auth.AuthEnableAsync(new(), options));
        var credentials = new Credentials(TemporaryUser, password);
        var endpoints = context.Endpoints.Select(it => it with { Settings = it.Settings with { Credentials = credentials } });
        temporaryContext = new CommandContext(context.Environment, [.. endpoints], OutputFormat.Table, context.Timeout, advice: null);
        context.WriteError("Authentication is enabled, as in the snapshot. Further commands need a login, such as --user root.");
    }

    /// <summary>Deletes the temporary user, after the last key.</summary>
    public Task FinishAsync() => temporaryContext is null ? Task.CompletedTask : DeleteTemporaryUserAsync();

    public void Dispose() => temporaryContext?.Dispose();

    private static string Quote(string name) => GoText.Quote(Encoding.UTF8.GetBytes(name));

    private async Task WriteRolesAsync(IReadOnlyList<SnapshotRole> roles)
    {
        var existing = (await CallAsync(Effect.None, (auth, options) => auth.RoleListAsync(new(), options))).Roles.ToHashSet();
        WarnOfExisting("roles", existing, "permissions");
        var restoredCount = 0;
        using var progress = new SlowProgress(context.Environment, () => $"{restoredCount} of {roles.Count} roles");
        foreach (var role in roles)
        {
            itemName = $"role {Quote(role.Name)}";
            if (!existing.Contains(role.Name))
            {
                await CallAsync(Effect.Changes, (auth, options) => auth.RoleAddAsync(new() { Name = role.Name }, options));
            }

            foreach (var permission in role.Permissions)
            {
                var grant = new AuthRoleGrantPermissionRequest { Name = role.Name, Perm = permission };
                await CallAsync(Effect.Changes, (auth, options) => auth.RoleGrantPermissionAsync(grant, options));
            }

            restoredCount++;
            progress.Update();
        }

        itemName = "users";
    }

    private async Task WriteUsersAsync(IReadOnlyList<SnapshotUser> users)
    {
        var existing = (await CallAsync(Effect.None, (auth, options) => auth.UserListAsync(new(), options))).Users.ToHashSet();
        if (existing.Remove(TemporaryUser))
        {
            await DeleteTemporaryUserAsync();
        }

        WarnOfExisting("users", existing, "passwords and roles");
        var restoredCount = 0;
        using (var progress = new SlowProgress(context.Environment, () => $"{restoredCount} of {users.Count} users"))
        {
            foreach (var user in users)
            {
                itemName = $"user {Quote(user.Name)}";
                await WriteUserAsync(user, exists: existing.Contains(user.Name));
                restoredCount++;
                progress.Update();
            }
        }

        context.WriteError($"Restored {users.Count} users and {index.Roles.Count} roles.");
    }

    private async Task WriteUserAsync(SnapshotUser user, bool exists)
    {
        if (!exists)
        {
            var request = new AuthUserAddRequest
            {
                Name = user.Name,
                HashedPassword = user.PasswordHash.ToBase64(),
                Options = new() { NoPassword = user.PasswordHash.IsEmpty },
            };
            await CallAsync(Effect.Changes, (auth, options) => auth.UserAddAsync(request, options));
        }

        foreach (var role in user.Roles)
        {
            await GrantAsync(user.Name, role);
        }
    }

    private void WarnOfExisting(string kind, HashSet<string> names, string keptSettings)
    {
        if (names.Count > 0)
        {
            var shown = string.Join(", ", names.Take(ShownNamesMax).Select(Quote)) + (names.Count > ShownNamesMax ? ", …" : "");
            context.WriteWarning($"The cluster has {names.Count} {kind} already, which keep their {keptSettings}: {shown}.");
        }
    }

    private Task<AuthUserGrantRoleResponse> GrantAsync(string user, string role) =>
        CallAsync(Effect.Changes, (auth, options) => auth.UserGrantRoleAsync(new() { User = user, Role = role }, options));

    private Task<AuthUserDeleteResponse> DeleteTemporaryUserAsync() =>
        CallAsync(Effect.Changes, (auth, options) => auth.UserDeleteAsync(new() { Name = TemporaryUser }, options));

    private Task<TResponse> CallAsync<TResponse>(Effect effect, Func<Auth.AuthClient, CallOptions, AsyncUnaryCall<TResponse>> call) =>
        Writer.CallAsync(effect, (channel, options) => call(channel.Etcd.Auth, options), cancellationToken);
}
