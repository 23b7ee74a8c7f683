using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.ClientApi.Users;

/// <summary>A store with users: root; alice, whose role app has the keys from a to b; and guest, who has no role.</summary>
internal sealed class SampleUsers(ChannelBase channel)
{
    public const string Password = "correct horse";
    public const string Denied = "etcdserver: permission denied";
    public const string NoUser = "etcdserver: user name is empty";
    public const string InvalidToken = "etcdserver: invalid auth token";

    public Auth.AuthClient Auth { get; } = new(channel);

    public Metadata Root { get; private set; } = [];

    public Metadata Alice { get; private set; } = [];

    public static async Task<EtcdPort> StartPortAsync(params string[] settings)
    {
        var port = await StartAsync(0, ["--bcrypt-cost", "4", .. settings]);
        return port;
    }

    public static async Task<string> RefusalOfAsync<T>(AsyncUnaryCall<T> call) =>
        (await Assert.ThrowsAsync<RpcException>(() => call.ResponseAsync)).Status.Detail;

    public static async Task<SampleUsers> EnableAsync(ChannelBase channel)
    {
        var users = new SampleUsers(channel);
        foreach (var name in new[] { "root", "alice", "guest" })
        {
            await users.Auth.UserAddAsync(new() { Name = name, Password = Password });
        }

        var keys = new Permission { PermType = Permission.Types.Type.Readwrite, Key = Bytes("a"), RangeEnd = Bytes("b") };
        await users.Auth.RoleAddAsync(new() { Name = "app" });
        await users.Auth.RoleGrantPermissionAsync(new() { Name = "app", Perm = keys });
        await users.Auth.UserGrantRoleAsync(new() { User = "alice", Role = "app" });
        await users.Auth.UserGrantRoleAsync(new() { User = "root", Role = "root" });
        await users.Auth.AuthEnableAsync(new());
        users.Root = await users.LogInAsync("root");
        users.Alice = await users.LogInAsync("alice");
        return users;
    }

    public async Task<Metadata> LogInAsync(string name, string password = Password) =>
        new() { { "token", (await Auth.AuthenticateAsync(new() { Name = name, Password = password })).Token } };

    public AsyncUnaryCall<PutResponse> PutAsync(Metadata caller, string key, int valueBytes = 1) =>
        new KV.KVClient(channel).PutAsync(new() { Key = Bytes(key), Value = Bytes(new string('v', valueBytes)) }, caller);

    public WatchCaller Watch(Metadata caller) => new(new Watch.WatchClient(channel), caller.Select(entry => (entry.Key, entry.Value)));

    /// <summary>Deletes alice, adds a user of that name with her role and another password, and logs that one in.</summary>
    public async Task<Metadata> ReplaceAliceAsync()
    {
        await Auth.UserDeleteAsync(new() { Name = "alice" }, Root);
        await Auth.UserAddAsync(new() { Name = "alice", Password = "another" }, Root);
        await Auth.UserGrantRoleAsync(new() { User = "alice", Role = "app" }, Root);
        return await LogInAsync("alice", "another");
    }

    public async Task RevokeAsync() => await Auth.UserRevokeRoleAsync(new() { Name = "alice", Role = "app" }, Root);
}
