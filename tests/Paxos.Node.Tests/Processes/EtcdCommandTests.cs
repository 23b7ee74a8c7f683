using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Grpc.Net.Client;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>The program through a link named etcd, started as systemd starts a unit of Type=notify.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class EtcdCommandTests : IDisposable
{
    private const string Pair = """{"key":"YQ==","value":"Yg=="}""";
    private const string Key = """{"key":"YQ=="}""";

    private readonly string folder = Directory.CreateTempSubdirectory().FullName;
    private readonly (int? ClientPort, int PeerPort, int WebPort)[] places =
        [.. new ClusterShape(Clients: 3).Place().TakeLast(3).Select(node => (node.ClientPort, node.PeerPort, node.WebPort))];

    private readonly CancellationTokenSource limit = new(TimeLimits.Procedure);
    private readonly HttpClient http = new(new SocketsHttpHandler { UseProxy = false, PooledConnectionLifetime = TimeSpan.Zero });
    private readonly List<Process> processes = [];

    public EtcdCommandTests() => File.CreateSymbolicLink($"{folder}/etcd", Path.GetFullPath(NodeUnderTest.Path));

    public void Dispose()
    {
        KillAll();
        http.Dispose();
        limit.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task Members_on_unix_sockets_find_each_other_by_discovery()
    {
        await using var service = await ClientApi.Etcd.EtcdPort.StartAsync();
        await service.PutAsync("/_etcd/registry/t/_config/size", "2");

        await Task.WhenAll(Enumerable.Range(0, 2).Select(index => StartAsync(
            index, $"--listen-peer-urls=unix://Peer:{index + 1}", "--discovery-token=t", $"--discovery-endpoints={service.Address}")));

        await PostAsync(0, "kv/put", Pair);
        Assert.Equal("Yg==", (string?)(await PostAsync(1, "kv/range", Key))["kvs"]![0]!["value"]);
        Assert.Equal("unix://Peer:2", (string?)(await PostAsync(0, "cluster/member/list", "{}"))["members"]![1]!["peerURLs"]![0]);
    }

    [Fact]
    public async Task A_member_serves_on_each_URL_once_it_says_so()
    {
        var client = places[0].ClientPort;
        var metrics = places[0].WebPort;

        await StartAsync(0, $"--listen-metrics-urls=http://127.0.0.1:{metrics}");

        await PostAsync(0, "kv/put", Pair);
        Assert.Equal(HttpStatusCode.OK, await GetAsync(client, "view-logs"));
        Assert.Equal(HttpStatusCode.OK, await GetAsync(client, "metrics"));
        Assert.Equal(HttpStatusCode.OK, await GetAsync(metrics, "livez"));
        Assert.Equal(HttpStatusCode.NotFound, await GetAsync(metrics, "v3/kv/range"));
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint($"{folder}/client:0"), limit.Token);
        await socket.SendAsync("GET /version HTTP/1.0\r\n\r\n"u8.ToArray(), limit.Token);
        using var answer = new StreamReader(new NetworkStream(socket));
        Assert.Equal("HTTP/1.1 200 OK", await answer.ReadLineAsync(limit.Token));
    }

    [Fact]
    public async Task Members_have_their_own_names_and_the_old_leader_knows_the_new_one_after_a_move()
    {
        var initial = $"--initial-cluster=Member.0={PeerUrl(0)},Member.1={PeerUrl(1)}";
        await Task.WhenAll(StartAsync(0, initial), StartAsync(1, initial));
        await PostAsync(0, "kv/put", Pair);
        var members = (await PostAsync(0, "cluster/member/list", "{}"))["members"]!.AsArray();
        var ids = members.Select(member => (string?)member!["ID"]).ToList();
        var old = ids.IndexOf((string?)(await PostAsync(0, "maintenance/status", "{}"))["leader"]);
        await PostAsync(1, "kv/put", Pair);

        await PostAsync(old, "maintenance/transfer-leadership", $$"""{"targetID":{{ids[1 - old]}}}""");

        Assert.Equal(ids[1 - old], (string?)(await PostAsync(old, "maintenance/status", "{}"))["leader"]);
        Assert.Equal(["Member.0", "Member.1"], members.Select(member => (string?)member!["name"]));
        Assert.Equal("unix://client:0", (string?)members[0]!["clientURLs"]![1]);
    }

    [LongFact]
    public async Task An_idle_leader_with_rare_heartbeats_stays_and_slow_calls_are_logged()
    {
        var member = await StartAsync(0, "--heartbeat-interval=1000", "--election-timeout=5000", "--warning-unary-request-duration=1us");
        using var channel = GrpcChannel.ForAddress($"http://127.0.0.1:{places[0].ClientPort}");
        var maintenance = new Maintenance.MaintenanceClient(channel);

        for (var idle = Stopwatch.StartNew(); idle.Elapsed.TotalSeconds < 8; await Task.Delay(100))
        {
            var status = await maintenance.StatusAsync(new StatusRequest());
            Assert.Equal((1UL, status.Header.MemberId), (status.RaftTerm, status.Leader));
        }

        await WaitForLineAsync(member, "request stats: /etcdserverpb.Maintenance/Status from 127.0.0.1 took");
    }

    [Fact]
    public async Task Members_start_on_the_folders_of_our_etcdutl_which_refuses_wrong_arguments()
    {
        var snapshot = $"{folder}/saved.db";
        var etcdutl = File.CreateSymbolicLink($"{folder}/etcdutl", Cli.ProgramTests.Paxosctl).FullName;
        await StartAsync(2);
        await PostAsync(2, "kv/put", Pair);
        await NodeRun.ToEndAsync(Cli.ProgramTests.Paxosctl, "127.0.0.1", $"{places[2].ClientPort}", "snapshot", "save", snapshot);

        Assert.Equal(128, await RestoreAsync(0, 0, "--mark-compacted=false"));
        Assert.Equal(1, await RestoreAsync(0, 1));
        Assert.Equal((0, 0), (await RestoreAsync(0, 0), await RestoreAsync(1, 1)));
        Assert.Equal(1, await RestoreAsync(0, 0));
        await Task.WhenAll(StartAsync(0), StartAsync(1));

        var range = await PostAsync(1, "kv/range", Key);
        Assert.Equal(("Yg==", "102"), ((string?)range["kvs"]![0]!["value"], (string?)range["header"]!["revision"]));
        Assert.Equal(2, (await PostAsync(0, "cluster/member/list", "{}"))["members"]!.AsArray().Count);

        async Task<int> RestoreAsync(int index, int advertised, string mark = "--mark-compacted") => (await NodeRun.ToEndAsync(
            etcdutl,
            [
                "snapshot", "restore", snapshot, $"--name=Member.{index}", $"--data-dir={folder}/Member.{index}.etcd",
                $"--initial-cluster=Member.0={PeerUrl(0)},Member.1={PeerUrl(1)}", $"--initial-advertise-peer-urls={PeerUrl(advertised)}",
                "--bump-revision=100", mark,
            ])).ExitCode;
    }

    [Fact]
    public async Task The_folder_member_is_the_whole_member_also_after_an_upgrade()
    {
        var data = $"{folder}/Member.0.etcd";
        await StopAfterAsync("kv/put", Pair);
        Assert.Equal([$"{data}/member"], Directory.GetFileSystemEntries(data));

        Directory.Move($"{data}/member", $"{folder}/copy");
        Assert.Null((await StopAfterAsync("kv/range", Key))["kvs"]);

        Directory.Delete($"{data}/member", recursive: true);
        Directory.Move($"{folder}/copy", $"{data}/member");
        Assert.NotNull((await StopAfterAsync("kv/range", Key))["kvs"]);

        var own = await NodeRun.ToEndAsync(
            NodeUnderTest.Path, "--name=a", "--role=acceptor", "--acceptors=a=127.0.0.1:1", $"--data={data}");
        Assert.Contains($"give {data}/member as the data folder", own.Output + own.Error, StringComparison.Ordinal);

        // The layout of version 0.8.
        Directory.Move($"{data}/member", $"{folder}/copy");
        Directory.Delete(data);
        Directory.Move($"{folder}/copy", data);
        File.Move($"{data}/snap", $"{data}/member");
        Assert.NotNull((await StopAfterAsync("kv/range", Key))["kvs"]);
        Assert.Equal([$"{data}/member"], Directory.GetFileSystemEntries(data));

        async Task<JsonNode> StopAfterAsync(string path, string body)
        {
            var process = await StartAsync(0);
            var response = await PostAsync(0, path, body);
            process.Kill();
            await process.WaitForExitAsync(limit.Token);
            return response;
        }
    }

    [Fact]
    public async Task It_never_starts_empty_beside_etcds_data()
    {
        Directory.CreateDirectory($"{folder}/data/member/snap");

        var run = await NodeRun.ToEndAsync(NodeUnderTest.Path, "etcd", "--data-dir", $"{folder}/data");

        Assert.Equal(2, run.ExitCode);
        Assert.Contains("snapshot restore FILE", (string?)JsonNode.Parse(run.Error)!["msg"], StringComparison.Ordinal);
        Assert.Single(Directory.GetFileSystemEntries($"{folder}/data"));
    }

    [Fact]
    public async Task It_starts_beside_other_files_and_rotates_the_log_that_etcd_left()
    {
        Directory.CreateDirectory($"{folder}/data/version-2");
        await File.WriteAllBytesAsync($"{folder}/etcd.log", new byte[1 << 20]);

        await StartAsync(
            0, "--data-dir=data", "--log-outputs=etcd.log,stderr", "--enable-log-rotation", """--log-rotation-config-json={"maxsize":1}""");

        Assert.Equal(1 << 20, new FileInfo(Assert.Single(Directory.GetFiles(folder, "etcd-*.log"))).Length);
        Assert.Contains("ZooKeeper", await File.ReadAllTextAsync($"{folder}/etcd.log"), StringComparison.Ordinal);
    }

    [LongFact]
    public async Task A_client_that_answers_no_ping_loses_its_connection()
    {
        await StartAsync(0, "--grpc-keepalive-interval=1s", "--grpc-keepalive-timeout=1ms");
        using var client = new TcpClient("127.0.0.1", places[0].ClientPort!.Value);
        using var received = new MemoryStream();

        await client.GetStream().WriteAsync("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\u0004\0\0\0\0\0"u8.ToArray(), limit.Token);
        await Record.ExceptionAsync(() => client.GetStream().CopyToAsync(received, limit.Token));

        // The header of a PING frame; the connection may have ended with a reset.
        Assert.Contains("000008060000000000", Convert.ToHexString(received.ToArray()), StringComparison.Ordinal);
        Assert.False(limit.IsCancellationRequested);
    }

    [LongFact]
    public async Task Members_join_restart_without_their_initial_flags_and_exit_when_removed()
    {
        await StartAsync(0);
        await PostAsync(0, "kv/put", Pair);
        string[] ids = [await JoinAsync(1), await JoinAsync(2)];
        await Wait.UntilAsync(
            "every member has saved all three",
            () => Directory.GetDirectories(folder).Select(data => $"{data}/member/members.txt")
                .All(file => File.Exists(file) && File.ReadAllLines(file).Length >= 3),
            TimeLimits.Procedure);

        KillAll();
        var restarted = await Task.WhenAll(StartAsync(1), StartAsync(2), StartAsync(0, "--initial-cluster-token=stale"));
        foreach (var (id, removed) in ids.Zip(restarted))
        {
            await PostAsync(0, "cluster/member/remove", id);
            await removed.WaitForExitAsync(limit.Token);
            Assert.Equal(0, removed.ExitCode);
        }

        Assert.Equal("Yg==", (string?)(await PostAsync(0, "kv/range", Key))["kvs"]![0]!["value"]);
    }

    [LongFact]
    public async Task Members_with_a_new_token_form_a_new_cluster_in_the_place_of_the_old_one()
    {
        var members = $"--initial-cluster=Member.0={PeerUrl(0)},Member.1={PeerUrl(1)}";
        var old = await Task.WhenAll(StartAsync(0, members), StartAsync(1, members));
        await PostAsync(0, "kv/put", Pair);

        var first = ReplaceAsync(0);
        await WaitForLineAsync(old[1], "another --initial-cluster-token");
        await Task.WhenAll(first, ReplaceAsync(1));

        Assert.Null((await PostAsync(0, "kv/range", Key))["kvs"]);

        async Task ReplaceAsync(int index)
        {
            old[index].Kill();
            await old[index].WaitForExitAsync(limit.Token);
            await StartAsync(index, members, "--initial-cluster-token=new", $"--data-dir=new{index}");
        }
    }

    // As kubeadm does it: add a learner, start it, promote it.
    private async Task<string> JoinAsync(int index)
    {
        var added = await PostAsync(0, "cluster/member/add", $$"""{"peerURLs":["{{PeerUrl(index)}}"],"isLearner":true}""");
        var members = Enumerable.Range(0, index + 1).Select(other => $"Member.{other}={PeerUrl(other)}");
        await StartAsync(index, "--initial-cluster-state=existing", $"--initial-cluster={string.Join(',', members)}");
        var id = $$"""{"ID":"{{added["member"]!["ID"]}}"}""";
        await PostAsync(0, "cluster/member/promote", id);
        return id;
    }

    private string PeerUrl(int index) => $"http://127.0.0.1:{places[index].PeerPort}";

    private async Task<Process> StartAsync(int index, params string[] flags)
    {
        var notifyName = $"{Guid.NewGuid():n}";
        using var notify = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        notify.Bind(new UnixDomainSocketEndPoint($"\0{notifyName}"));
        string[] arguments =
        [
            $"--name=Member.{index}", $"--listen-peer-urls={PeerUrl(index)}",
            $"--listen-client-urls=http://localhost:{places[index].ClientPort},unix://client:{index}", .. flags,
        ];
        var process = NodeRun.Start(new ProcessStartInfo($"{folder}/etcd", arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardError = true,
            Environment = { ["NOTIFY_SOCKET"] = $"@{notifyName}" },
        });
        processes.Add(process);
        await WaitForLineAsync(process, "ready to serve client requests");
        var message = new byte[64];
        string text;
        do
        {
            text = Encoding.ASCII.GetString(message, 0, await notify.ReceiveAsync(message, limit.Token));
        }
        while (text.StartsWith("EXTEND_TIMEOUT_USEC=", StringComparison.Ordinal));

        Assert.Equal("READY=1", text);
        return process;
    }

    private async Task WaitForLineAsync(Process process, string text)
    {
        var line = "";
        while (!line.Contains(text, StringComparison.Ordinal))
        {
            line = await process.StandardError.ReadLineAsync(limit.Token) ?? throw new IOException($"The member ended after: {line}");
        }
    }

    private async Task<HttpStatusCode> GetAsync(int? port, string path)
    {
        using var response = await http.GetAsync(new Uri($"http://127.0.0.1:{port}/{path}"), limit.Token);
        return response.StatusCode;
    }

    private async Task<JsonNode> PostAsync(int index, string path, string body)
    {
        using var content = new StringContent(body);
        using var response = await http.PostAsync(new Uri($"http://127.0.0.1:{places[index].ClientPort}/v3/{path}"), content, limit.Token);
        var text = await response.Content.ReadAsStringAsync(limit.Token);
        Assert.True(response.IsSuccessStatusCode, $"{path}: {text}");
        return JsonNode.Parse(text)!;
    }

    private void KillAll()
    {
        foreach (var process in processes)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }

        processes.Clear();
    }
}
