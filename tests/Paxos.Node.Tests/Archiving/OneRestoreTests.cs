using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Api.Backups;
using Paxos.Api.Network;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Every way to restore gives the same store, on real nodes.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class OneRestoreTests(ITestOutputHelper output) : IDisposable
{
    // The waiter's key sorts first, so that only the create revisions tell who holds the lock.
    private const long Holder = 0x2000, Waiter = 0x1000;
    private const string AsRoot = "--user=root:r";

    private readonly ScratchFolder folder = new();

    private string Saved => folder.Sub("saved");

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task All_ways_give_the_same_keys_revisions_leases_and_users_and_a_lock_keeps_its_holder()
    {
        var expected = await SaveInAllWaysAsync();

        foreach (var source in new[] { "archive", "saved", "copied", "exported", "rescued" })
        {
            await using var cluster = await CombinedCluster.StartAsync(1, $"restoreFrom: {folder.Sub(source)}");
            await AssertSameAsync(source, cluster.Clients[0].Endpoint);
        }

        await using (var cluster = await AwaitUploadAsync(new ClusterShape(1, 1, Learners: 2, 1)))
        {
            await UploadAsync(cluster, await File.ReadAllBytesAsync(Saved));
            await cluster.UntilReadyAsync();
            await AssertSameAsync("upload", cluster.Clients[0].Endpoint);
        }

        foreach (var tool in new[] { "etcdutl", "etcdctl" })
        {
            using var member = new EtcdMember("m", folder.Sub($"{tool}.data"), EtcdMember.NodeCommand);
            var link = File.CreateSymbolicLink(folder.Sub(tool), ProgramTests.Paxosctl).FullName;
            var run = await NodeRun.ToEndAsync(
                link, ["snapshot", "restore", Saved, "--name=m", $"--data-dir={member.DataFolder}", .. member.MembershipFlags([member])]);
            Assert.True(run.ExitCode == 0, run.Error);
            member.StartIn([member]);
            await Wait.UntilAsync(
                "the member serves",
                async () => (await CommandLine.RunAsync("--endpoints", member.Endpoint, AsRoot, "get", "a")).ExitCode == 0,
                TimeLimits.Process);
            await AssertSameAsync(tool, member.Endpoint);
        }

        async Task AssertSameAsync(string way, string endpoint)
        {
            output.WriteLine($"Restored by: {way}");
            Assert.Equal(expected, await DescribeAsync(endpoint));
            await AssertOnlyHolderHasLockAsync(endpoint);
        }
    }

    [Fact]
    public async Task A_learner_serves_nothing_until_exactly_its_snapshot_has_arrived()
    {
        await using (var source = await CombinedCluster.StartAsync(1))
        {
            // More than any message or request may have.
            await Task.WhenAll(Enumerable.Range(0, 6).Select(key => source.Clients[0].PutAsync($"k{key}", new string('v', 1_000_000))));
            await source.ControlAsync("snapshot", "save", Saved);
        }

        var file = await File.ReadAllBytesAsync(Saved);
        await using var cluster = await AwaitUploadAsync(new ClusterShape(1, 1, 1, 1));
        byte[][] wrongFiles = [file[..^1], [.. file, 0], [.. file[..5_000], (byte)~file[5_000], .. file[5_001..]]];
        foreach (var wrong in wrongFiles)
        {
            Assert.Equal(StatusCode.DataLoss, (await Assert.ThrowsAsync<RpcException>(() => UploadAsync(cluster, wrong))).StatusCode);
        }

        var elsewhere = await Assert.ThrowsAsync<RpcException>(() => UploadAsync(cluster, file, name: "../other"));
        Assert.Equal(StatusCode.FailedPrecondition, elsewhere.StatusCode);
        using var impatient = cluster.Clients[0].Another(TimeSpan.FromSeconds(1));
        await Assert.ThrowsAsync<RpcException>(() => impatient.PutAsync("too", "early"));
        Assert.Empty(Directory.GetFiles(folder.Path, "upload*"));

        await UploadAsync(cluster, file);

        await cluster.UntilReadyAsync();
        await cluster.UntilAsync("the file is deleted", () => Task.FromResult(Directory.GetFiles(folder.Path, "upload*").Length == 0));
        await UploadAsync(cluster, file);
        Assert.Empty(Directory.GetFiles(folder.Path, "upload*"));
        Assert.Equal(6, (await cluster.ControlAsync("get", "", "--prefix", "--keys-only")).Lines.Count(line => line.Length > 0));
    }

    [Fact]
    public async Task A_cluster_waits_while_a_file_exceeds_its_quota_and_a_copy_without_users_gives_root_a_new_password()
    {
        await using (var source = await CombinedCluster.StartAsync(1, "bcryptCost: 4"))
        {
            await Task.WhenAll(Enumerable.Range(0, 2).Select(key => source.Clients[0].PutAsync($"k{key}", new string('v', 1_000_000))));
            await RunAsync(source.Clients[0].Endpoint, "user add root:r", "user grant-role root root", "auth enable");
            await source.ControlAsync(AsRoot, "snapshot", "save", Saved);
            await source.ControlAsync("snapshot", "copy", Saved, folder.Sub("open"), "--without-users");
        }

        await File.WriteAllTextAsync(folder.Sub("password"), "new");
        string[] settings = [$"restoreFrom: {folder.Sub("open")}", $"initialRootPasswordFile: {folder.Sub("password")}", "bcryptCost: 4"];
        await using var cluster = CombinedCluster.Place(1, new Dictionary<string, string> { ["PAXOS_QUOTA_MEBIBYTES"] = "1" }, settings);
        cluster.StartMissing();
        await cluster.UntilLoggedAsync(cluster.Nodes[0], "the quota is 1048576");
        await cluster.Nodes[0].KillAsync();
        cluster.Nodes[0].Variables = [];
        cluster.StartMissing();
        await cluster.UntilReadyAsync();

        Assert.Equal(["k0"], (await cluster.ControlAsync("--user=root:new", "get", "k0", "--keys-only")).Lines);
        Assert.NotEqual(0, (await CommandLine.RunAsync("--endpoints", cluster.Clients[0].Endpoint, "get", "k0")).ExitCode);
    }

    private static async Task<string> RunAsync(string endpoint, params string[] commands)
    {
        var outputs = new List<string>();
        foreach (var command in commands)
        {
            var outcome = await CommandLine.RunAsync(["--endpoints", endpoint, .. command.Split(' ')]);
            Assert.True(outcome.ExitCode == 0, $"{command}: {outcome.Error}");
            outputs.Add(outcome.Output);
        }

        return string.Concat(outputs);
    }

    private static async Task<string> DescribeAsync(string endpoint)
    {
        var keys = JsonNode.Parse(await RunAsync(endpoint, $"{AsRoot} get --prefix -w json "))!["kvs"]!;
        var leases = new List<string>();
        foreach (var lease in (await RunAsync(endpoint, $"{AsRoot} lease list")).TrimEnd().Split('\n').Skip(1).Order())
        {
            var facts = JsonNode.Parse(await RunAsync(endpoint, $"{AsRoot} lease timetolive {lease} --keys -w json"))!;
            leases.Add($"{lease}: {(long)facts["granted-ttl"]!} s, {facts["keys"]?.ToJsonString()}");
        }

        Assert.Equal((5, 3), (keys.AsArray().Count, leases.Count));
        Assert.NotEqual(0, (await CommandLine.RunAsync("--endpoints", endpoint, "get", "app/a")).ExitCode);
        string[] queries = ["user list", "user get ann", "role list", "role get app", "quota list"];
        return $"{keys}\n{string.Join('\n', leases)}\n"
            + await RunAsync(endpoint, [.. queries.Select(query => $"{AsRoot} {query}"), "--user=ann:a get app/a"]);
    }

    private static AsyncUnaryCall<LockResponse> LockAsync(
        ChannelBase channel, long lease, Metadata? login = null, TimeSpan? limit = null) =>
        new Protos.Etcd.Lock.LockClient(channel).LockAsync(
            new() { Name = ByteString.CopyFromUtf8("lock"), Lease = lease }, login, DateTime.UtcNow + (limit ?? TimeLimits.Process));

    private static async Task AssertOnlyHolderHasLockAsync(string endpoint)
    {
        using var channel = GrpcChannel.ForAddress($"http://{endpoint}");
        var token = (await new Auth.AuthClient(channel).AuthenticateAsync(new() { Name = "root", Password = "r" })).Token;
        var login = new Metadata { { "token", token } };
        var refusal = await Assert.ThrowsAsync<RpcException>(async () => await LockAsync(channel, Waiter, login, TimeSpan.FromSeconds(2)));
        Assert.Equal(StatusCode.DeadlineExceeded, refusal.StatusCode);

        var held = await LockAsync(channel, Holder, login);
        await new Protos.Etcd.Lock.LockClient(channel).UnlockAsync(new() { Key = held.Key }, login);
        await LockAsync(channel, Waiter, login);
    }

    // Returns the description of the store that was saved.
    private async Task<string> SaveInAllWaysAsync()
    {
        string[] settings = [$"archive: {folder.Sub("archive")}", "archiveInterval: 1s", "bcryptCost: 4"];
        await using var source = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 3, 1, 1), settings);
        source.StartMissing();
        await source.UntilReadyAsync();
        var (channel, endpoint) = (source.Clients[0].Channel, source.Clients[0].Endpoint);
        foreach (var (lease, seconds) in new[] { (Holder, 3_000), (Waiter, 4_000), (7, 5_000) })
        {
            await new Protos.Etcd.Lease.LeaseClient(channel).LeaseGrantAsync(new() { ID = lease, TTL = seconds });
        }

        await RunAsync(endpoint, "put app/b 1", "put app/a 1", "put app/gone 1", "put app/a 2", "del app/gone", "put app/c 1");
        await LockAsync(channel, Holder);
        using var waiting = LockAsync(channel, Waiter);
        await source.UntilAsync("one waits", async () => (await RunAsync(endpoint, "get lock/ --prefix")).Contains($"{Waiter:x}"));

        // A call that ends in any other way takes its key along.
        await source["client1"].KillAsync();
        source.StartMissing();
        await source.UntilReadyAsync();
        await RunAsync(
            endpoint, "quota set app/ 1MiB", "user add root:r", "user grant-role root root", "user add ann:a", "role add app",
            "role grant-permission app read app/ --prefix", "user grant-role ann app", "auth enable", $"{AsRoot} backup now --wait",
            $"{AsRoot} snapshot save {Saved}", $"snapshot copy {Saved} {folder.Sub("copied")}",
            $"backup export {folder.Sub("exported")} --archive {folder.Sub("archive")}");
        var description = await DescribeAsync(endpoint);

        await Task.WhenAll(source["acceptor2"].KillAsync(), source["acceptor3"].KillAsync());
        var plan = string.Empty;
        await source.UntilAsync("a plan", async () =>
            (plan = (await CommandLine.RunAsync("--endpoints", endpoint, AsRoot, "rescue", "plan")).Output).Split("--lost").Length == 3);
        var begin = plan[plan.IndexOf("rescue begin", StringComparison.Ordinal)..].TrimEnd();
        await RunAsync(endpoint, $"{AsRoot} {begin} --file {folder.Sub("rescued")}");
        return description;
    }

    private string NameUpload()
    {
        using var file = File.OpenRead(Saved);
        return UploadName.Of(file).ToString();
    }

    // As on Swarm, only the first learner gets the file.
    private async Task<ProcessCluster> AwaitUploadAsync(ClusterShape shape)
    {
        var cluster = new ProcessCluster(NodeUnderTest.Path, shape);
        foreach (var learner in cluster.Of("learner"))
        {
            learner.Variables = [new("PAXOS_RESTORE_FROM", folder.Sub((learner.Name == "learner1" ? "" : "elsewhere/") + NameUpload()))];
        }

        cluster.StartMissing();
        await cluster.UntilLoggedAsync(cluster["learner1"], "swarm recover");
        await cluster.UntilLoggedAsync(cluster.Of("client")[0], "Member learner1 (Learner) joined");
        return cluster;
    }

    private async Task UploadAsync(ProcessCluster cluster, byte[] content, string? name = null)
    {
        using var call = new Rescue.RescueClient(cluster.Clients[0].Channel).Upload(deadline: DateTime.UtcNow + TimeLimits.Process);
        var parts = content.Chunk(64 << 10).Select(part => new UploadRequest { Part = ByteString.CopyFrom(part) });
        await call.SendAllAsync(parts.Prepend(new() { Learner = "learner1", File = name ?? NameUpload() }).ToAsyncEnumerable());
    }
}
