using System.Text;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Api.Backups;
using Paxos.Backup.Etcd;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.ClientApi.Users;
using Paxos.Node.Tests.Disk;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Engine;
using static Paxos.Node.Tests.ClientApi.Users.SampleUsers;

namespace Paxos.Node.Tests.Cli;

/// <summary>Snapshots carry users, and a restored store is never open where the saved one was not.</summary>
public sealed class SnapshotUsersTests : IAsyncLifetime, IDisposable
{
    private const string AsRoot = $"--user=root:{Password}";

    private readonly ScratchFolder folder = new();
    private EtcdPort source = null!;
    private EtcdPort target = null!;

    private string Saved => Path.Combine(folder.Path, "saved");

    private SampleUsers Restored => new(target.Channel);

    public async Task InitializeAsync()
    {
        source = await StartPortAsync();
        target = await StartPortAsync();
    }

    public async Task DisposeAsync()
    {
        await source.DisposeAsync();
        await target.DisposeAsync();
    }

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task A_restore_that_fails_at_its_first_key_leaves_the_store_closed_and_root_continues_it()
    {
        var before = await SaveSampleAsync();
        target.Role.Instead = (asked, operation) => Caller.Unwrap(operation).Inner is TransactionOperation { Then.Count: > 0 }
            ? new ClientResponse(asked.RequestId, ClientResponseKind.NoSpace, default, "the disk is full")
            : null;

        var failed = await RunAsync(target, "restore");

        Assert.Contains("Run it again as root, with --continue.", failed.Error, StringComparison.Ordinal);
        Assert.Equal(NoUser, await RefusalOfAsync(Restored.PutAsync([], "a")));
        target.Role.Instead = null;
        Assert.Equal("Restored 1 keys and 0 leases of revision 2\n", (await SucceedAsync(target, "restore", "--continue", AsRoot)).Output);
        Assert.Equal(["alice", "guest", "root"], (await Restored.Auth.UserListAsync(new(), await Restored.LogInAsync("root"))).Users);
        Assert.Equal(InvalidToken, await RefusalOfAsync(Restored.PutAsync(before.Alice, "a")));
        await Restored.PutAsync(await Restored.LogInAsync("alice"), "a");
    }

    [Fact]
    public async Task Users_that_the_cluster_has_keep_their_passwords()
    {
        await SaveSampleAsync();
        await Restored.Auth.UserAddAsync(new() { Name = "root", Password = "own" });

        var restored = await SucceedAsync(target, "restore");

        Assert.Contains("1 users already, which keep their passwords and roles: \"root\".", restored.Error, StringComparison.Ordinal);
        await Restored.PutAsync(await Restored.LogInAsync("root", "own"), "z");
        Assert.Equal(Denied, await RefusalOfAsync(Restored.PutAsync(await Restored.LogInAsync("alice"), "z")));
    }

    [Fact]
    public async Task A_cluster_that_refuses_the_users_gets_the_keys_only_when_they_are_left_out()
    {
        await SaveSampleAsync();
        var refusal = OperationResultCodec.Encode(new FailedResult(StoreError.Malformed, "Users are not supported."));
        target.Role.Instead = (request, operation) =>
            operation is AddRoleOperation or AddUserOperation ? new(request.RequestId, ClientResponseKind.Done, refusal, "") : null;

        var refused = await RunAsync(target, "restore");

        Assert.Matches("not supported.*No key was written.*--without-users", refused.Error);
        Assert.Equal((1, 1), (refused.ExitCode, target.Role.Revision));
        var open = await SucceedAsync(target, "restore", "--without-users");
        Assert.Contains("3 users and 1 roles are not restored", open.Error, StringComparison.Ordinal);
        Assert.Single((await target.Kv.RangeAsync(new() { Key = EtcdPort.Bytes("a") })).Kvs);
    }

    [Fact]
    public async Task Users_that_change_between_two_pages_are_read_again()
    {
        var auth = new Auth.AuthClient(source.Channel);
        await auth.RoleAddAsync(new() { Name = "gone" });
        await auth.UserAddAsync(new() { Name = "kept" });
        source.Role.Instead = (request, operation) =>
        {
            if (operation is ExportAccessOperation { Skip: 1 })
            {
                var deletion = OperationCodec.Encode(new DeleteRoleOperation("gone"));
                source.Role.Take(request with { Kind = RequestKind.Write, Operation = deletion });
            }

            return null;
        };

        await SucceedAsync(source, "save");

        Assert.Equal("The snapshot has 1 users and 0 roles; authentication is disabled.\n", (await SucceedAsync(source, "status")).Error);
    }

    [Fact]
    public async Task A_rescued_state_has_its_users_and_not_the_key_of_tokens()
    {
        // These two have another order in UTF-16 than in the file.
        string[] names = ["root", "\uFF21", "\U0001F600", .. Enumerable.Range(0, 2_000).Select(number => $"{number,200}")];
        var store = new KeyValueStore();
        var key = Encoding.ASCII.GetBytes(new string('k', AccessTable.TokenKeyBytes));
        Array.ForEach(names, name => store.Apply(new AddUserOperation(name, default)));
        store.Apply(new GrantRoleOperation("root", "root"));
        store.Apply(new EnableAuthOperation(key));

        await SnapshotSender.SendAsync(store.Snapshot(), new SnapshotHead(), new FileTarget(Saved), CancellationToken.None);

        Assert.Equal("The snapshot has 2003 users and 0 roles; authentication is enabled.\n", (await SucceedAsync(source, "status")).Error);
        Assert.Equal(-1, (await File.ReadAllBytesAsync(Saved)).AsSpan().IndexOf(key));
    }

    [Fact]
    public async Task What_only_etcd_can_hold_is_restored_with_the_same_rights()
    {
        var role = new SnapshotRole
        {
            Name = "odd",
            Permissions = { Grant(0, "", ""), Grant(0, "", "a"), Grant(0, "b", "c"), Grant(1, "b", "c"), Grant(2, "z", "y") },
        };
        var user = new SnapshotUser { Name = "locked", Roles = { "missing", "odd" } };
        var file = new BoltWriter(
        [
            BoltBucket.From(EtcdSchema.KeyBucket),
            BoltBucket.From(EtcdSchema.RoleBucket, ("odd"u8.ToArray(), role.ToByteArray())),
            BoltBucket.From(EtcdSchema.UserBucket, ("locked"u8.ToArray(), user.ToByteArray())),
        ]);
        await foreach (var piece in file.EncodeAsync(note: []))
        {
            await File.AppendAllBytesAsync(Saved, piece);
        }

        await SucceedAsync(target, "restore", "--skip-hash-check");

        Assert.Equal([Grant(0, "\0", "a"), Grant(2, "b", "c")], (await Restored.Auth.RoleGetAsync(new() { Role = "odd" })).Perm);
        var users = await EnableAsync(target.Channel);
        var refusal = await RefusalOfAsync(users.Auth.AuthenticateAsync(new() { Name = "locked" }));
        Assert.Contains("authentication failed", refusal, StringComparison.Ordinal);
        await users.Auth.UserChangePasswordAsync(new() { Name = "locked", Password = Password }, users.Root);
        await users.PutAsync(await users.LogInAsync("locked"), "b");
    }

    private static Permission Grant(int type, string key, string end) =>
        new() { PermType = (Permission.Types.Type)type, Key = EtcdPort.Bytes(key), RangeEnd = EtcdPort.Bytes(end) };

    private async Task<SampleUsers> SaveSampleAsync()
    {
        await source.PutAsync("a", "secret");
        var users = await EnableAsync(source.Channel);
        await SucceedAsync(source, "save", AsRoot);
        return users;
    }

    private async Task<CommandLine.Outcome> SucceedAsync(EtcdPort port, params string[] arguments)
    {
        var outcome = await RunAsync(port, arguments);
        Assert.True(outcome.ExitCode == 0, outcome.Error);
        return outcome;
    }

    private Task<CommandLine.Outcome> RunAsync(EtcdPort port, params string[] arguments) =>
        CommandLine.RunAsync(["--endpoints", port.Address["http://".Length..], "snapshot", .. arguments, Saved]);

    private sealed class FileTarget(string path) : IServerStreamWriter<SnapshotResponse>
    {
        public WriteOptions? WriteOptions { get; set; }

        public Task WriteAsync(SnapshotResponse message) => File.AppendAllBytesAsync(path, message.Blob.Memory);
    }
}
