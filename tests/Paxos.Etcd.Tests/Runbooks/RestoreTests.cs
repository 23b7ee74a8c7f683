using System.Net.Sockets;
using System.Text;
using Google.Protobuf;
using Grpc.Net.Client;
using Paxos.Etcd.Tests.Servers;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using static Paxos.Etcd.Tests.Servers.MemberSet;

namespace Paxos.Etcd.Tests.Runbooks;

/// <summary>Restores as etcd's guide and people's habits have them. Each ends in one cluster, or says what is in the way.</summary>
public sealed class RestoreTests : IDisposable
{
    private const string Existing = "--initial-cluster-state=existing";

    private readonly MemberSet members = new();

    public void Dispose() => members.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_members_in_the_folder_count_without_flags_and_with_the_stale_ones_of_a_grown_cluster(bool hasStaleFlags)
    {
        await SaveAsync([0]);

        foreach (var index in All)
        {
            await members.RestoreAsync(index, All);
            string[] stale = index == 0 ? [members.InitialCluster(0)] : [members.InitialCluster(All[..(index + 1)]), Existing];
            members.Start(index, hasStaleFlags ? stale : []);
        }

        await AssertOneRestoredClusterAsync();
    }

    [Fact]
    public async Task The_flags_count_where_the_restore_was_told_no_members()
    {
        await SaveAsync([0]);

        foreach (var index in All)
        {
            await members.RestoreAsync(index);
            members.Start(index, members.InitialCluster(All));
        }

        await AssertOneRestoredClusterAsync();
    }

    [Fact]
    public async Task A_folder_that_contradicts_the_flags_or_the_data_beside_it_is_refused()
    {
        await SaveAsync([0]);
        await members.KillAsync(0);

        await members.RestoreAsync(1, 1);
        Assert.Contains("restored for m1 alone", await members.RefusalOfAsync(1, members.InitialCluster(All)), StringComparison.Ordinal);
        await members.RestoreAsync(1, 0, 1);
        Directory.Move(members.DataOf(1), members.DataOf(2));
        Assert.Contains("restored for m0, m1, and --name is", await members.RefusalOfAsync(2), StringComparison.Ordinal);
        await members.RestoreAsync(1, 0, 1);
        Directory.Delete($"{members.DataOf(1)}/member/wal", recursive: true);
        Assert.Contains("members cannot be read", await members.RefusalOfAsync(1), StringComparison.Ordinal);
        await members.RestoreAsync(1);
        var joining = await members.RefusalOfAsync(1, members.InitialCluster(0, 1), Existing);
        Assert.Contains("names no members", joining, StringComparison.Ordinal);
        File.Delete($"{members.DataOf(0)}/member/snap");
        Directory.Move($"{members.DataOf(1)}/member/snap", $"{members.DataOf(0)}/member/snap");
        Directory.Move($"{members.DataOf(1)}/member/wal", $"{members.DataOf(0)}/member/wal");
        Assert.Contains("the files of a restore", await members.RefusalOfAsync(0), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restored_member_folder_takes_the_place_of_the_nodes_own()
    {
        await SaveAsync([0]);
        var saved = await members.GetAsync(0, "colour");
        await members.EtcdctlAsync(0, "put", "colour", "after the backup");
        await members.KillAsync(0);

        await members.RestoreAsync(1);
        Directory.Delete($"{members.DataOf(0)}/member", recursive: true);
        Directory.Move($"{members.DataOf(1)}/member", $"{members.DataOf(0)}/member");
        await members.ServeAsync([0]);

        Assert.Equal(saved, await members.GetAsync(0, "colour"));
        Assert.Equal([$"{members.DataOf(0)}/member"], Directory.GetFileSystemEntries(members.DataOf(0)));
    }

    [LongFact]
    public async Task A_restore_of_one_member_after_another_names_the_rest_and_ends_with_the_backup()
    {
        await SaveAsync(All);
        await members.EtcdctlAsync(0, "put", "colour", "after the backup");

        foreach (var (index, rest) in new[] { (0, "m1 and m2;"), (1, "m2;") })
        {
            await members.RestoreAsync(index, All);
            members.Start(index, members.InitialCluster(All));
            await members.UntilLogAsync(index, $"before the restore still runs at {rest}");
        }

        await members.RestoreAsync(2, All);
        members.Start(2, members.InitialCluster(All));

        await AssertOneRestoredClusterAsync();
    }

    [Fact]
    public async Task A_restored_folder_is_loaded_again_after_a_kill_and_the_unit_is_ready_only_with_its_keys()
    {
        await SaveAsync([0]);
        await members.RestoreAsync(0, 0, 1);
        await members.RestoreAsync(1, 0, 1);
        using var systemd = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        systemd.Bind(new UnixDomainSocketEndPoint(members.Variables["NOTIFY_SOCKET"] = $"{members.Backup}.socket"));

        // Without the second member nothing is decided, so the first is killed before its store has begun.
        members.Start(0);
        var first = await ReadAsync();
        await members.KillAsync(0);
        members.Start(0);
        members.Variables.Clear();
        members.Start(1);
        while (!(await ReadAsync()).Contains("READY=1", StringComparison.Ordinal))
        {
            // It reports its progress.
        }

        Assert.StartsWith("EXTEND_TIMEOUT_USEC=", first, StringComparison.Ordinal);
        Assert.Equal("saved", await members.EtcdctlAsync(0, "get", "colour", "--print-value-only", "--consistency=s"));

        async Task<string> ReadAsync()
        {
            var buffer = new byte[256];
            return Encoding.ASCII.GetString(buffer, 0, await systemd.ReceiveAsync(buffer).WaitAsync(ProcessCluster.Timeout));
        }
    }

    [LongFact]
    public async Task A_snapshot_of_etcd_with_100000_keys_leases_users_and_history_gives_the_same_keys_and_the_same_watch()
    {
        await using var etcd = await EtcdServer.StartForUsersAsync(isNode: false);
        using var source = GrpcChannel.ForAddress($"http://{etcd.Endpoint}", new() { MaxReceiveMessageSize = null });
        var keys = new KV.KVClient(source);
        var random = new Random(34);
        await new Lease.LeaseClient(source).LeaseGrantAsync(new() { ID = 7, TTL = 3_600 });
        await new Auth.AuthClient(source).UserAddAsync(new() { Name = "ann", Password = "secret" });
        foreach (var names in Enumerable.Range(0, 100_000).Concat(Enumerable.Range(0, 3_000).Select(it => it * 31)).Chunk(125))
        {
            await keys.TxnAsync(new() { Success = { names.OrderBy(_ => random.Next()).Select(Change) } });
        }

        await keys.CompactAsync(new() { Revision = 700, Physical = true });
        await new Transcripts.Etcdctl().RunAsync([$"--endpoints={etcd.Endpoint}", "snapshot", "save", members.Backup], "", lines: null);
        foreach (var index in All)
        {
            await members.RestoreAsync(index, All);
            members.Start(index);
        }

        await members.UntilServingAsync(All);
        using var target = GrpcChannel.ForAddress($"http://{members.Endpoint(2)}", new() { MaxReceiveMessageSize = null });
        var everything = new RangeRequest { Key = ByteString.CopyFrom(0), RangeEnd = ByteString.CopyFrom(0) };
        var expected = await keys.RangeAsync(everything);
        var found = await new KV.KVClient(target).RangeAsync(everything);
        Assert.Equal((expected.Header.Revision, expected.Count), (found.Header.Revision, found.Count));
        Assert.True(expected.Count > 99_000 && expected.Kvs.Equals(found.Kvs));
        Assert.Equal(await WatchAsync(source), await WatchAsync(target));
        Assert.Equal("ann", await members.EtcdctlAsync(1, "user", "list"));
        Assert.Contains("granted with TTL(3600s)", await members.EtcdctlAsync(1, "lease", "timetolive", "7"), StringComparison.Ordinal);

        RequestOp Change(int name, int place) => ByteString.CopyFromUtf8($"key/{name}") is var key && name % 310 == 0
            ? new() { RequestDeleteRange = new() { Key = key } }
            : new() { RequestPut = new() { Key = key, Value = ByteString.CopyFromUtf8($"{random.Next()}"), Lease = place == 0 ? 7 : 0 } };

        async Task<List<string>> WatchAsync(GrpcChannel channel)
        {
            using var watch = new Watch.WatchClient(channel).Watch(deadline: DateTime.UtcNow + ProcessCluster.Timeout);
            var create = new WatchCreateRequest { Key = everything.Key, RangeEnd = everything.Key, StartRevision = 790, PrevKv = true };
            await watch.RequestStream.WriteAsync(new() { CreateRequest = create });
            var changes = new List<string>();
            for (var revision = 0L; revision < expected.Header.Revision && await watch.ResponseStream.MoveNext(default);)
            {
                changes.AddRange(watch.ResponseStream.Current.Events.Select(change => $"{change}"));
                revision = watch.ResponseStream.Current.Events.LastOrDefault()?.Kv.ModRevision ?? revision;
            }

            return changes;
        }
    }

    private async Task SaveAsync(int[] indexes)
    {
        await members.ServeAsync(indexes, members.InitialCluster(indexes));
        await members.EtcdctlAsync(0, "put", "colour", "saved");
        await members.EtcdctlAsync(0, "snapshot", "save", members.Backup);
    }

    private async Task AssertOneRestoredClusterAsync()
    {
        await members.UntilServingAsync(All);
        await members.EtcdctlAsync(0, "put", "shape", "round");
        foreach (var index in All)
        {
            Assert.Equal(("saved", "round"), (await members.GetAsync(index, "colour"), await members.GetAsync(index, "shape")));
        }

        Assert.Equal(3, (await members.StatusAsync(0))["acceptors"]!.AsArray().Count);
    }
}
