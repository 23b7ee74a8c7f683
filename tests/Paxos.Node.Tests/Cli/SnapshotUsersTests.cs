using System.Text;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Api.Backups;
using Paxos.Backup.Etcd;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.Disk;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using static Paxos.Node.Tests.ClientApi.Users.SampleUsers;

namespace Paxos.Node.Tests.Cli;

/// <summary>Snapshots carry users, and a restored store is never open where the saved one was not.</summary>
public sealed class SnapshotUsersTests : IAsyncLifetime, IDisposable
{
    private const string AsRoot = $"--user=root:{Password}";

    private readonly ScratchFolder folder = new();
    private EtcdPort source = null!;

    private string Saved => Path.Combine(folder.Path, "saved");

    public async Task InitializeAsync() => source = await StartPortAsync();

    public async Task DisposeAsync() => await source.DisposeAsync();

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task Only_a_copy_that_leaves_the_users_out_restores_an_open_store()
    {
        await source.PutAsync("a", "secret");
        await EnableAsync(source.Channel);
        await SucceedAsync(source, "save", AsRoot);

        await CommandLine.RunAsync("snapshot", "copy", Saved, $"{Saved}.whole");
        var open = await CommandLine.RunAsync("snapshot", "copy", Saved, $"{Saved}.open", "--without-users");
        var again = await CommandLine.RunAsync("snapshot", "copy", Saved, Saved, "--without-users");

        Assert.Contains("3 users and 1 roles are left out", open.Error, StringComparison.Ordinal);
        Assert.Equal((0, 2), (open.ExitCode, again.ExitCode));
        Assert.Equal(
            [(true, 3, 1), (true, 3, 1), (false, 0, 1)],
            from path in new[] { Saved, $"{Saved}.whole", $"{Saved}.open" }
            let store = RestoredFile.Load(path).Store
            select (store.Access.State.IsEnabled, store.Access.Users.Count, (int)store.KeyCount));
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

        await CommandLine.RunAsync("snapshot", "copy", Saved, $"{Saved}.hashed", "--skip-hash-check");

        var access = RestoredFile.Load($"{Saved}.hashed").Store.Access;
        Assert.Equal(
            [Grant(0, "\0", "a"), Grant(2, "b", "c")],
            access.Roles["odd"].Grants.Select(it => Grant((int)it.Access, Text(it.Range.From), Text(it.Range.RangeEnd))));
        Assert.Equal(["odd"], access.Users["locked"].Roles);
        Assert.False(BCrypt.Net.BCrypt.Verify("", Text(access.Users["locked"].PasswordHash)));
    }

    private static string Text(ReadOnlyMemory<byte> bytes) => Encoding.UTF8.GetString(bytes.Span);

    private static Permission Grant(int type, string key, string end) =>
        new() { PermType = (Permission.Types.Type)type, Key = EtcdPort.Bytes(key), RangeEnd = EtcdPort.Bytes(end) };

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
