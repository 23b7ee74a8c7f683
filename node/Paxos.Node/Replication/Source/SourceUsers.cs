using System.IO.Hashing;
using System.Security.Cryptography;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Backup.Etcd;
using Paxos.Node.Protos.Etcd;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Node.Replication.Source;

/// <summary>Reads the source's roles and users. etcd has password hashes only in its snapshots.</summary>
internal sealed class SourceUsers(SourceConnection source, SourceIdentity target)
{
    private const int ConcurrentReads = 64;

    private readonly Auth.AuthClient auth = new(source.Channel);

    public async Task<(ulong Version, bool IsExact)> ReadVersionAsync()
    {
        try
        {
            var status = await source.CallAsync(call => auth.AuthStatusAsync(new(), call));
            source.Check(status.Header, target);
            return ((2 * status.AuthRevision) + (status.Enabled ? 1UL : 0), IsExact: true);
        }
        catch (RpcException failure) when (failure.StatusCode == StatusCode.Unimplemented)
        {
            return (await HashAsync(), IsExact: false);
        }
    }

    public async Task<BackupAccess> ReadAsync()
    {
        var access = source.Kind == SourceKind.Paxos ? await ExportAsync() : await DownloadAsync();
        return access with { State = access.State with { TokenKey = RandomNumberGenerator.GetBytes(AccessTable.TokenKeyBytes) } };
    }

    private async Task<(IReadOnlyList<string> Roles, IReadOnlyList<string> Users)> ListAsync()
    {
        var roles = source.CallAsync(call => auth.RoleListAsync(new(), call));
        var users = source.CallAsync(call => auth.UserListAsync(new(), call));
        await Task.WhenAll(roles, users);
        source.Check((await users).Header, target);
        return ((await roles).Roles, (await users).Users);
    }

    // etcd 3.4 does not tell its auth revision, so everything that it does tell is hashed.
    private async Task<ulong> HashAsync()
    {
        var (roles, users) = await ListAsync();
        var hash = new XxHash3(seed: users.Count > 0 && (source.IsLoggedIn || await IsEnabledAsync()) ? 1 : 0);
        foreach (var reads in roles.Select(ReadRoleAsync).Concat(users.Select(ReadUserAsync)).Chunk(ConcurrentReads))
        {
            Array.ForEach(await Task.WhenAll(reads), entry => hash.Append(entry.ToByteArray()));
        }

        return hash.GetCurrentHashAsUInt64();
    }

    private async Task<IMessage> ReadRoleAsync(string name) => new Protos.SnapshotRole
    {
        Name = name,
        Permissions = { (await source.CallAsync(call => auth.RoleGetAsync(new() { Role = name }, call))).Perm },
    };

    private async Task<IMessage> ReadUserAsync(string name) => new Protos.SnapshotUser
    {
        Name = name,
        Roles = { (await source.CallAsync(call => auth.UserGetAsync(new() { Name = name }, call))).Roles },
    };

    // Only a login says it. Without a password it fails, which etcd logs.
    private async Task<bool> IsEnabledAsync()
    {
        try
        {
            await auth.AuthenticateAsync(new() { Name = "paxos-replica-probe" }, deadline: DateTime.UtcNow + SourceConnection.LongTimeout);
            return true;
        }
        catch (RpcException failure) when (failure.Status.Detail == SourceConnection.AuthNotEnabled)
        {
            return false;
        }
        catch (RpcException failure) when (SourceException.IsAboutLogin(failure.Status))
        {
            return true;
        }
    }

    private async Task<BackupAccess> ExportAsync()
    {
        var roles = new List<UserRole>();
        var users = new List<User>();
        var first = await source.ExchangeAsync<AccessResult>(new ExportAccessOperation(Skip: 0), target);
        for (var page = first; page is not { Roles: [], Users: [] };)
        {
            roles.AddRange(page.Roles);
            users.AddRange(page.Users);
            page = await source.ExchangeAsync<AccessResult>(new ExportAccessOperation(roles.Count + users.Count), target);
            if (page.State.Version != first.State.Version)
            {
                throw new InvalidDataException("its users changed while they were read");
            }
        }

        return new BackupAccess(first.State, roles, users);
    }

    private async Task<BackupAccess> DownloadAsync()
    {
        if (await ListAsync() is ([], []))
        {
            return new BackupAccess(AccessState.Initial, [], []);
        }

        using var pages = new AuthPages();
        await pages.DownloadAsync(source);
        await source.IdentifyAsync(target);
        return AuthBuckets.Decode(pages.ReadIndex());
    }
}
