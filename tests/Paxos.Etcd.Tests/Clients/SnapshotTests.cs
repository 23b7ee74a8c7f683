using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Net.Client;
using Paxos.Etcd.Tests.Differential;
using Paxos.Etcd.Tests.Servers;
using Paxos.Etcd.Tests.Transcripts;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Clients;

/// <summary>Snapshots, from one cluster into another, and between etcd and this store.</summary>
public sealed class SnapshotTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("paxos-etcd-");

    private string Saved => Path.Combine(folder.FullName, "saved");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task What_was_saved_comes_back_with_its_leases()
    {
        await using var first = await PaxosServer.StartAsync();
        var lease = (await SucceedAsync(first, "lease", "grant", "600")).Split(' ')[1];
        await SucceedAsync(first, "put", "leased", "value", "--lease", lease);
        await SucceedAsync(first, "put", "plain", "value");
        await SucceedAsync(first, "snapshot", "save", Saved);

        await using var second = await PaxosServer.StartAsync(settings: $"restoreFrom: {Saved}");

        Assert.Equal("leased\nvalue\nplain\nvalue\n", await SucceedAsync(second, "get", "", "--prefix"));
        var timeToLive = await SucceedAsync(second, "lease", "timetolive", lease, "--keys");
        Assert.EndsWith("attached keys([leased])\n", timeToLive, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_store_moves_in_from_etcd_and_out_again()
    {
        await using var source = await EtcdServer.StartAsync();
        var lease = await FillAsync(source);
        await SucceedAsync(source, "snapshot", "save", Saved);
        var before = await CompareStatusAsync();

        await using var server = await PaxosServer.StartAsync(settings: [$"restoreFrom: {Saved}", "bumpRevision: 1000"]);

        Assert.Equal("reader\n", await SucceedAsync(server, "user", "list"));
        Assert.Equal((await ReadAllAsync(source)).Kvs, (await ReadAllAsync(server)).Kvs);

        await SucceedAsync(server, "put", "key0", "a second version");
        await SucceedAsync(server, "put", "last", "deleted next");
        await SucceedAsync(server, "del", "last");
        await using var target = await MoveOutAsync(server);

        var after = await CompareStatusAsync();
        Assert.Equal((long)before["totalKey"]!, (long)after["totalKey"]!);
        Assert.Equal("3.6.0", (string?)after["version"]);
        Assert.Matches(@"TTL\(600s\).*\[leased\]", await SucceedAsync(target, "lease", "timetolive", lease, "--keys"));
        var watched = await new Etcdctl().RunAsync(["--endpoints", target.Endpoint, "watch", "last", $"--rev={after["revision"]}"], "", 2);
        Assert.Equal("DELETE\nlast\n", watched.Output);

        // etcd rebalances every page that it was given.
        await SucceedAsync(target, "del", "key", "--prefix");
        await SucceedAsync(target, "compaction", $"{(long)after["revision"]! + 1}", "--physical", "--command-timeout=60s");
        await SucceedAsync(target, "snapshot", "save", Saved);
        Assert.Matches($", {(long)after["revision"]! + 1}, 1, ", await SucceedAsync(target, "snapshot", "status", Saved));
    }

    [Fact]
    public async Task A_node_in_etcds_place_starts_on_a_restored_folder_with_the_same_revisions()
    {
        await using var source = await EtcdServer.StartAsync();
        await FillAsync(source);
        var data = await RestoreFolderAsync(source.Endpoint);

        await using var node = await EtcdServer.StartAsync(data, [.. EtcdMember.NodeCommand, "--election-timeout=500"]);

        // etcdctl repeats a read until the node serves.
        await EtcdctlAsync("--endpoints", node.Endpoint, "--command-timeout=60s", "get", "leased");
        var ours = await ReadAllAsync(node);
        var theirs = await ReadAllAsync(source);
        Assert.Equal(theirs.Header.Revision, ours.Header.Revision);
        Assert.Equal(theirs.Kvs, ours.Kvs);
        Assert.False(Directory.Exists($"{data}/member/snap"));
    }

    [Fact]
    public async Task A_folder_that_etcd_has_run_on_or_whose_users_exceed_a_limit_is_refused_and_left_alone()
    {
        await using var source = await EtcdServer.StartAsync();
        var used = await RestoreFolderAsync(source.Endpoint);
        await using var running = await EtcdServer.StartAsync(used);
        await EtcdctlAtAsync(running, "put a b", $"role add {new string('r', 257)}");
        var excessive = await RestoreFolderAsync(running.Endpoint);
        await running.KillAsync();

        foreach (var (data, reason) in new[] { (used, "has data of etcd"), (excessive, "bytes of a name must be at most 256") })
        {
            var run = await NodeRun.ToEndAsync(NodeUnderTest.Path, "etcd", "--data-dir", data);
            Assert.Contains(reason, run.Error, StringComparison.Ordinal);
            Assert.Equal((2, 1), (run.ExitCode, Directory.GetFileSystemEntries(data).Length));
        }
    }

    [Fact]
    public async Task Users_move_in_from_etcd_by_a_file_on_by_a_folder_and_out_again_without_their_tokens()
    {
        string[] asRoot = ["--user=root:secret", "--dial-timeout=60s"];
        await using var source = await EtcdServer.StartForUsersAsync(isNode: false);
        await EtcdctlAtAsync(
            source, "put app/a 1", "user add root:secret", "user add alice:wonder", "user add bot --no-password", "role add app",
            "role grant-permission app read app/ --prefix", "user grant-role alice app", "auth enable");
        await EtcdctlAsync(["--endpoints", source.Endpoint, .. asRoot, "snapshot", "save", Saved]);
        var token = await CheckUsersAsync(source, oldToken: "none");

        await using var first = await PaxosServer.StartAsync(settings: $"restoreFrom: {Saved}");
        token = await CheckUsersAsync(first, token);

        await using var second = await EtcdServer.StartForUsersAsync(isNode: true, await RestoreFolderAsync(first.Endpoint, asRoot));
        token = await CheckUsersAsync(second, token);

        await EtcdctlAtAsync(second, $"user add carol:hashed-here {asRoot[0]}");
        await using var target = await EtcdServer.StartForUsersAsync(isNode: false, await RestoreFolderAsync(second.Endpoint, asRoot));
        await EtcdctlAtAsync(target, "user get carol --user=carol:hashed-here", $"user delete carol {asRoot[0]}");
        await CheckUsersAsync(target, token);
    }

    [LongFact]
    public async Task An_empty_store_keeps_its_revision_in_etcd()
    {
        await using var source = await EtcdServer.StartAsync();
        await using var server = await PaxosServer.StartAsync();
        await using var fresh = await MoveOutAsync(server);
        await SucceedAsync(source, "snapshot", "save", Saved);
        await using var restored = await PaxosServer.StartAsync(settings: [$"restoreFrom: {Saved}", "bumpRevision: 1000000000"]);

        await using var bumped = await MoveOutAsync(restored);

        Assert.Equal(1_000_000_001, (long)(await CompareStatusAsync())["revision"]!);
    }

    // Three levels of pages, overflow pages, more than a node keeps from its first pass, history, deletions and a compaction.
    private static async Task<string> FillAsync(EtcdServer server)
    {
        using var channel = GrpcChannel.ForAddress($"http://{server.Endpoint}");
        var random = new Random(1);
        foreach (var chunk in Enumerable.Range(0, 3_000).Chunk(100))
        {
            var puts = chunk.Select(number =>
            {
                var value = new byte[number % 200 == 0 ? 400_000 : random.Next(600)];
                random.NextBytes(value);
                return new PutRequest { Key = ByteString.CopyFromUtf8($"key{number * 7 % 2_700}"), Value = ByteString.CopyFrom(value) };
            });
            await new KV.KVClient(channel).TxnAsync(new() { Success = { puts.Select(put => new RequestOp { RequestPut = put }) } });
        }

        var lease = (await SucceedAsync(server, "lease", "grant", "600")).Split(' ')[1];
        await SucceedAsync(server, "put", "leased", "value", "--lease", lease);
        await SucceedAsync(server, "compaction", "29");
        await SucceedAsync(server, "del", "key11", "--prefix");
        await SucceedAsync(server, "put", "key11", "back again");
        await EtcdctlAsync("--endpoints", server.Endpoint, "--command-timeout=60s", "user", "add", "reader", "--no-password");
        return lease;
    }

    /// <returns>A token of root.</returns>
    private static async Task<string> CheckUsersAsync(IServer server, string oldToken)
    {
        using var connection = new EtcdConnection(server.Endpoint);
        var read = new RangeRequest { Key = ByteString.CopyFromUtf8("app/a") };
        await ExpectAsync(read, "user name is empty");
        connection.Token = oldToken;
        await ExpectAsync(read, "invalid auth token");
        connection.Token = null;
        Assert.True((await connection.SendAsync(new AuthenticateRequest { Name = "bot" })).IsError);
        await ExpectAsync(new AuthenticateRequest { Name = "alice", Password = "secret" }, "authentication failed");
        await connection.SendAsync(new AuthenticateRequest { Name = "alice", Password = "wonder" });
        await ExpectAsync(read, "value='1'");
        await ExpectAsync(new PutRequest { Key = read.Key }, "permission denied");
        await connection.SendAsync(new AuthenticateRequest { Name = "root", Password = "secret" });
        await ExpectAsync(new AuthUserListRequest(), "users=[alice bot root]");
        return connection.Token!;

        async Task ExpectAsync(IMessage request, string text) =>
            Assert.Contains(text, (await connection.SendAsync(request)).Text, StringComparison.Ordinal);
    }

    private static async Task EtcdctlAtAsync(EtcdServer server, params string[] commands)
    {
        foreach (var command in commands)
        {
            await EtcdctlAsync(["--endpoints", server.Endpoint, "--command-timeout=60s", "--dial-timeout=60s", .. command.Split(' ')]);
        }
    }

    private static async Task<RangeResponse> ReadAllAsync(IServer server)
    {
        using var channel = GrpcChannel.ForAddress($"http://{server.Endpoint}", new() { MaxReceiveMessageSize = null });
        return await new KV.KVClient(channel).RangeAsync(new() { Key = ByteString.CopyFrom(0), RangeEnd = ByteString.CopyFrom(0) });
    }

    private static async Task<string> EtcdctlAsync(params string[] arguments)
    {
        var outcome = await new Etcdctl().RunAsync(arguments, input: string.Empty, lines: null);
        Assert.True(outcome.ExitCode == 0, outcome.Error);
        return outcome.Output;
    }

    private async Task<string> RestoreFolderAsync(string endpoint, params string[] options)
    {
        var data = Path.Combine(folder.FullName, Path.GetRandomFileName());
        await EtcdctlAsync(["--endpoints", endpoint, .. options, "snapshot", "save", Saved]);
        await EtcdctlAsync("snapshot", "restore", Saved, "--data-dir", data);
        return data;
    }

    /// <summary>Starts an etcd from the server's snapshot, with etcd's tools alone, and checks that both hold the same.</summary>
    private async Task<EtcdServer> MoveOutAsync(PaxosServer server)
    {
        var target = await EtcdServer.StartAsync(await RestoreFolderAsync(server.Endpoint));
        try
        {
            var ours = await ReadAllAsync(server);
            var theirs = await ReadAllAsync(target);
            Assert.Equal(ours.Header.Revision, theirs.Header.Revision);
            Assert.Equal(ours.Kvs, theirs.Kvs);
            return target;
        }
        catch
        {
            await target.DisposeAsync();
            throw;
        }
    }

    // etcdctl also checks the pages. Its count of keys is not compared: before 3.6 it counts the entries of all buckets.
    private async Task<JsonNode> CompareStatusAsync()
    {
        string[] arguments = ["snapshot", "status", Saved, "-w", "json"];
        var theirs = JsonNode.Parse(await EtcdctlAsync(arguments))!;
        var ours = JsonNode.Parse((await new PaxosctlProgram().RunAsync(arguments, input: string.Empty, lines: null)).Output)!;
        Assert.All(["hash", "revision", "totalSize"], field => Assert.Equal((long)theirs[field]!, (long)ours[field]!));
        return ours;
    }

    private static async Task<string> SucceedAsync(IServer server, params string[] arguments)
    {
        var outcome = await RunAsync(server, arguments);
        Assert.True(outcome.ExitCode == 0, outcome.Error);
        return outcome.Output;
    }

    private static Task<Outcome> RunAsync(IServer server, params string[] arguments) =>
        new PaxosctlProgram().RunAsync(["--endpoints", server.Endpoint, .. arguments], input: string.Empty, lines: null);
}
