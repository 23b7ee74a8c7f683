using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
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
        members.Kill(0);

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
        File.Delete($"{members.DataOf(0)}/member");
        Directory.Move($"{members.DataOf(1)}/member", $"{members.DataOf(0)}/member");
        Assert.Contains("member/ from a restore", await members.RefusalOfAsync(0), StringComparison.Ordinal);
    }

    [Fact]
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
    public async Task A_load_extends_the_units_time_and_goes_on_behind_the_keys_that_are_there()
    {
        const int Keys = 60;
        await members.ServeAsync([0]);
        using var channel = GrpcChannel.ForAddress($"http://{members.Endpoint(0)}");
        var value = ByteString.CopyFrom(new byte[1 << 20]);
        for (var key = 0; key < Keys; key++)
        {
            await new KV.KVClient(channel).PutAsync(new() { Key = ByteString.CopyFrom((byte)(key + 1)), Value = value });
        }

        await members.EtcdctlAsync(0, "snapshot", "save", members.Backup);
        await members.RestoreAsync(0, 0);
        using var systemd = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        systemd.Bind(new UnixDomainSocketEndPoint(members.Variables["NOTIFY_SOCKET"] = $"{members.Backup}.socket"));

        // The socket's queue is short, so the load waits for this reader.
        members.Start(0);
        var before = await ReadUntilAsync($"20 of {Keys} keys");
        members.Kill(0);
        members.Start(0);
        var after = await ReadUntilAsync("READY=1");

        Assert.StartsWith("EXTEND_TIMEOUT_USEC=", before[0], StringComparison.Ordinal);
        var loaded = await members.UntilStatusAsync(
            0, status => (long)status["chosenSlot"]! >= Keys && status["alarms"] is JsonArray { Count: 0 });
        Assert.InRange((long)loaded["chosenSlot"]!, Keys, Keys + 19);
        Assert.Contains($"{Keys} of {Keys} keys", after[^2], StringComparison.Ordinal);

        async Task<List<string>> ReadUntilAsync(string text)
        {
            var (seen, buffer) = (new List<string>(), new byte[256]);
            while (seen.Count == 0 || !seen[^1].Contains(text, StringComparison.Ordinal))
            {
                seen.Add(Encoding.ASCII.GetString(buffer, 0, await systemd.ReceiveAsync(buffer).WaitAsync(ProcessCluster.Timeout)));
            }

            return seen;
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
