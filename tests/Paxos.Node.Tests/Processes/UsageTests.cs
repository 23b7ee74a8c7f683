using System.Net;
using System.Text.Json.Nodes;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Cli;
using Paxos.Processes;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.Processes;

/// <summary>Quotas, usage, events and logs of real nodes, by paxosctl and by the page's paths.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class UsageTests : IAsyncLifetime, IAsyncDisposable
{
    private readonly ProcessCluster cluster = new(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 2), "pageShowKeys: true");

    public Task InitializeAsync()
    {
        cluster.StartMissing();
        return cluster.UntilReadyAsync();
    }

    public ValueTask DisposeAsync() => cluster.DisposeAsync();

    Task IAsyncLifetime.DisposeAsync() => DisposeAsync().AsTask();

    [Fact]
    public async Task A_quota_is_explained_stops_only_its_prefix_and_comes_back_from_a_snapshot_file()
    {
        await cluster.Clients[1].PutAsync("app/big/1", new string('v', 3_000));
        await AssertRunsAsync(0, "app/ +3.2 KiB +4.0 KiB +79% +hand", "quota", "set", "app/", "4KiB");
        await AssertRunsAsync(1, "(?s)uses 3249 bytes.*lies within \"app/\".*Nothing was changed", "quota", "set", "app/big/", "1KB");
        await AssertRunsAsync(2, "SIZE must be.*It is '256m'", "quota", "set", "app/", "256m");
        await AssertRunsAsync(1, "must have 1 to 256 bytes", "quota", "set", "", "1MiB");
        await AssertRunsAsync(1, "has no quota", "quota", "remove", "app/big/");

        var put = new PutRequest { Key = Bytes("app/more"), Value = Bytes(new string('v', 1_000)) };
        var refusal = await Assert.ThrowsAsync<RpcException>(async () => await new KV.KVClient(cluster.Clients[1].Channel).PutAsync(put));

        Assert.Equal(new Status(StatusCode.ResourceExhausted, "etcdserver: mvcc: database space exceeded"), refusal.Status);
        await AssertRunsAsync(1, "The prefix \"app/\" has no capacity", "put", "app/more", new string('v', 1_000));
        await AssertRunsAsync(0, "OK", "put", "other/\u001b[31m", new string('v', 1_000));
        await AssertRunsAsync(0, @"(?s)3.2 KiB +0 B +app/big/\n.*other/\\x1b\[31m'\n2 .*total", "du", "--depth", "2");
        await AssertRunsAsync(0, "(?s)127.0.0.1.*app/big/", "top");
        await AssertRunsAsync(0, @"client2 Warning: .*The prefix .*app/", "logs", "--level", "warning");
        await AssertRunsAsync(0, "app/ +3.2 KiB +4.0 KiB", "quota", "list");
        await AssertRunsAsync(0, "Removed", "quota", "remove", "app/");
    }

    [Fact]
    public async Task Events_and_logs_of_all_nodes_are_served_without_a_quorum()
    {
        await cluster["acceptor1"].KillAsync();

        await cluster.UntilAsync("the death is an event", async () =>
            (await RunAsync("events")).Lines.Count(line => line.EndsWith("acceptor1 is unreachable", StringComparison.Ordinal)) == 1);

        await AssertRunsAsync(0, "(?s)learner1 Information: learner1 starts.*no response from acceptor1", "logs", "--since", "1h");
        Assert.Equal(2, (await RunAsync("logs", "proposer1", "--tail", "2")).Lines.Length);
        await AssertRunsAsync(1, "There is no node nobody. There are acceptor1", "logs", "nobody");
    }

    [Fact]
    public async Task No_other_site_can_make_a_browser_read_keys()
    {
        await cluster.Clients[0].PutAsync("secret", "v");
        using var http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{cluster["acceptor1"].WebPort}") };

        Assert.Equal("c2VjcmV0", (string?)JsonNode.Parse(await AskAsync(HttpStatusCode.OK, _ => { }))!["rows"]![0]!["name"]);
        await AskAsync(HttpStatusCode.BadRequest, request => request.Headers.Remove("Paxos-Page"));
        await AskAsync(HttpStatusCode.BadRequest, request => request.Method = HttpMethod.Options);
        await AskAsync(HttpStatusCode.Forbidden, request => request.Headers.Host = "rebound.example");
        await AskAsync(HttpStatusCode.BadRequest, request => request.Content = new StringContent("{\"limit\": -1}"));
        await AskAsync(HttpStatusCode.BadRequest, request => request.Content = new StringContent(new string(' ', 20_000)));

        async Task<string> AskAsync(HttpStatusCode expected, Action<HttpRequestMessage> change)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, "/api/keys") { Headers = { { "Paxos-Page", "1" } } };
            change(request);
            using var response = await http.SendAsync(request);
            Assert.Equal((expected, false), (response.StatusCode, response.Headers.Contains("Access-Control-Allow-Origin")));
            return await response.Content.ReadAsStringAsync();
        }
    }

    private Task<CommandLine.Outcome> RunAsync(params string[] words) =>
        CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, .. words]);

    private async Task AssertRunsAsync(int exitCode, string pattern, params string[] words)
    {
        var run = await RunAsync(words);
        Assert.True(
            run.ExitCode == exitCode && System.Text.RegularExpressions.Regex.IsMatch(run.Output + run.Error, pattern),
            $"{string.Join(' ', words.Take(3))} ended with {run.ExitCode}, or lacks {pattern}:\n{run.Output}{run.Error}");
    }
}
