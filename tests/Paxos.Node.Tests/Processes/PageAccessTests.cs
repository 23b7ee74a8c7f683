using System.Diagnostics;
using System.Net;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.Observability.Pages;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;
using static Paxos.Node.Tests.ClientApi.Users.SampleUsers;

namespace Paxos.Node.Tests.Processes;

/// <summary>A node with etcd's command line, whose client port serves all pages.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class PageAccessTests : IAsyncLifetime, IDisposable
{
    private static readonly string[] Probes = ["/health", "/livez/", "/metrics", "/readyz", "/readyz/", "/version"];
    private static readonly string[] Open = [.. Probes, "/api/login", "/api/logout", "/healthz"];
    private static readonly string[] Status =
        ["/", "/api/overview", "/api/status", "/debug/vars", "/nodes/default", "/nodes/default/status.json", "/status.json"];

    private static readonly string[] Streams = ["/logs/stream", "/nodes/default/logs/stream"];
    private static readonly string[] Logs = [.. Streams, "/api/log", "/api/writes", "/logs", "/nodes/default/api/writes", "/view-logs"];

    private readonly ScratchFolder folder = new();
    private readonly HttpClient http = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
    private readonly string clientUrl = $"http://127.0.0.1:{FreePorts.Take()}";
    private readonly string metricsUrl = $"http://127.0.0.1:{FreePorts.Take()}";
    private readonly string peerUrl = $"http://127.0.0.1:{FreePorts.Take()}";
    private Process node = null!;

    public async Task InitializeAsync()
    {
        Start();
        await Wait.UntilAsync("the node serves", async () => (await RunAsync("get", "key")).ExitCode == 0);
    }

    public Task DisposeAsync()
    {
        node.Kill();
        return node.WaitForExitAsync();
    }

    public void Dispose()
    {
        node.Dispose();
        http.Dispose();
        folder.Dispose();
    }

    [Fact]
    public async Task Every_page_on_every_port_needs_the_right_to_its_facts()
    {
        await AssertServedAsync(clientUrl, authorization: "", [.. Probes, "/api/logout", "/healthz", .. Status, .. Logs]);
        await AssertServedAsync(metricsUrl, authorization: "", Probes);
        using var channel = GrpcChannel.ForAddress(clientUrl);
        var token = (await (await EnableAsync(channel)).LogInAsync("guest"))[0].Value;

        foreach (var nobody in new[] { "", Basic("nobody"), "Basic ?", "forged" })
        {
            await AssertServedAsync(clientUrl, nobody, Open);
            await AssertServedAsync(metricsUrl, nobody, Probes);
        }

        await AssertServedAsync(clientUrl, Basic("guest"), [.. Open, .. Status]);
        await AssertServedAsync(clientUrl, token, [.. Open, .. Status]);
        await AssertServedAsync(clientUrl, Basic("root"), [.. Open, .. Status, .. Logs]);
        await AssertServedAsync(metricsUrl, Basic("guest"), Probes);

        // So the pages above are all that there are.
        var unlisted = new RouteEndpointBuilder(null, RoutePatternFactory.Parse("/new"), order: 0);
        Assert.Throws<InvalidOperationException>(() => RouteRules.Of(unlisted));
    }

    [Fact]
    public async Task The_login_that_opened_the_web_UI_also_gets_its_token()
    {
        using var channel = GrpcChannel.ForAddress(clientUrl);
        await EnableAsync(channel);

        Assert.Contains("\"token\":", await LogInAsync(Basic("guest")), StringComparison.Ordinal);
        foreach (var nobody in new[] { "", Basic("nobody"), "Basic ?", "Basic Z3Vlc3Q6d3Jvbmc=" })
        {
            Assert.DoesNotContain("\"token\":", await LogInAsync(nobody), StringComparison.Ordinal);
        }

        async Task<string> LogInAsync(string authorization)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, $"{clientUrl}/api/login") { Content = new StringContent("{}") };
            request.Headers.TryAddWithoutValidation("Authorization", authorization);
            request.Headers.Add(SiteGuard.PageHeader, "1");
            using var response = await http.SendAsync(request);
            return await response.Content.ReadAsStringAsync();
        }
    }

    [Fact]
    public async Task A_login_of_the_web_UI_serves_only_its_queries_and_ends_with_the_logout()
    {
        using var channel = GrpcChannel.ForAddress(clientUrl);
        await EnableAsync(channel);
        var (_, login) = await PostAsync("/api/login", $$"""{"name": "root", "password": "{{Password}}"}""");
        var session = ("token", (string)JsonNode.Parse(login)!["token"]!);
        Assert.Equal(HttpStatusCode.OK, (await PostAsync("/api/keys", "{}", session)).Status);
        Assert.Equal(HttpStatusCode.Unauthorized, (await PostAsync("/v3/kv/range", """{"key":"YQ=="}""", session)).Status);

        await PostAsync("/api/logout", "{}", session);

        Assert.Contains("Log in again", (await PostAsync("/api/keys", "{}", session)).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_page_of_another_site_neither_reads_nor_deletes()
    {
        const string Key = """{"key":"YQ=="}""";
        await RunAsync("put", "a", "secret");
        using var socket = new ClientWebSocket { Options = { Proxy = null, CollectHttpResponseDetails = true } };
        socket.Options.SetRequestHeader("Origin", "http://other.example");
        using var page = new HttpRequestMessage(HttpMethod.Get, $"{clientUrl}/logs") { Headers = { Host = "other.example" } };
        using var delete = new HttpRequestMessage(HttpMethod.Post, $"{clientUrl}/v3/kv/deleterange") { Content = new StringContent(Key) };
        delete.Headers.Add("Origin", "http://other.example");

        await Assert.ThrowsAsync<WebSocketException>(
            () => socket.ConnectAsync(new Uri($"ws{clientUrl[4..]}/v3/kv/range"), CancellationToken.None));
        var (rebound, _) = await PostAsync("/v3/kv/range", Key, ("Host", "other.example"), ("Origin", "http://other.example"));
        using var log = await http.SendAsync(page);
        using var deleted = await http.SendAsync(delete);

        Assert.Equal(
            [HttpStatusCode.Forbidden, HttpStatusCode.MisdirectedRequest, HttpStatusCode.MisdirectedRequest, HttpStatusCode.Forbidden],
            [socket.HttpStatusCode, rebound, log.StatusCode, deleted.StatusCode]);
        Assert.Contains("c2VjcmV0", (await PostAsync("/v3/kv/range", Key)).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stream_of_the_log_ends_with_its_callers_right()
    {
        using var channel = GrpcChannel.ForAddress(clientUrl);
        await AssertStreamsEndAsync(authorization: "", () => EnableAsync(channel));
        await AsRootAsync("user", "grant-role", "guest", "root");
        await AssertStreamsEndAsync(Basic("guest"), () => AsRootAsync("user", "revoke-role", "guest", "root"));
        await AsRootAsync("user", "grant-role", "guest", "root");
        await AssertStreamsEndAsync(Basic("guest"), () => AsRootAsync("user", "delete", "guest"));
    }

    [Theory]
    [Trait("Rule", "U4")]
    [InlineData("PAXOS_REPLICA_OF", "source's users", "Auth.AuthStatus Auth.Authenticate Replica.Exchange Replica.GetStatus Rescue.Upload")]
    [InlineData("PAXOS_RESTORE_FROM", "does not exist", "Rescue.Upload")]
    public async Task A_cluster_that_waits_serves_only_probes_and_says_why(string setting, string reason, string unrefused)
    {
        await DisposeAsync();
        node.Dispose();
        Directory.Delete(folder.Sub("data"), recursive: true);

        Start(setting == "PAXOS_REPLICA_OF" ? $"{setting}=http://127.0.0.1:{FreePorts.Take()}" : $"{setting}={folder.Sub("absent")}");

        await Wait.UntilAsync(
            "the status is refused", async () => (await RunAsync("status")).Error.Contains(reason, StringComparison.Ordinal));
        using var channel = GrpcChannel.ForAddress(clientUrl);
        Assert.Equal(unrefused, string.Join(' ', await AllMethods.FindUnrefusedAsync(channel, [], reason)));
        Assert.Empty((await FindServedAsync(clientUrl, "")).Concat(await FindServedAsync(metricsUrl, ""))
            .Except([.. Probes, "/api/logout", "/healthz"]));
        using var page = await SendAsync(clientUrl, "/view-logs", "");
        Assert.Contains(reason, await page.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private static string Basic(string user) => $"Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes($"{user}:{Password}"))}";

    private void Start(params string[] variables) => node = NodeRun.Start(new(
        "env",
        [
            .. variables, NodeUnderTest.Path,
            "etcd", $"--data-dir={folder.Sub("data")}", "--bcrypt-cost=4", $"--listen-client-urls={clientUrl}",
            $"--advertise-client-urls={clientUrl}", $"--listen-metrics-urls={metricsUrl}", $"--listen-peer-urls={peerUrl}",
            $"--initial-advertise-peer-urls={peerUrl}", $"--initial-cluster=default={peerUrl}",
        ]));

    private async Task AssertStreamsEndAsync(string authorization, Func<Task> revoke)
    {
        var streams = await Task.WhenAll(Streams.Select(path => SendAsync(clientUrl, path, authorization)));
        await revoke();
        var later = $"later-{Guid.NewGuid():N}";
        await AsRootAsync("role", "add", later);

        foreach (var stream in streams)
        {
            using var response = stream.EnsureSuccessStatusCode();
            var text = await response.Content.ReadAsStringAsync().WaitAsync(TimeLimits.Response);
            Assert.DoesNotContain(later, text, StringComparison.Ordinal);
        }
    }

    private async Task AssertServedAsync(string url, string authorization, string[] expected) =>
        Assert.Equal(string.Join(' ', expected.Order()), string.Join(' ', (await FindServedAsync(url, authorization)).Order()));

    private async Task<List<string>> FindServedAsync(string url, string authorization)
    {
        var served = new List<string>();
        foreach (var pattern in RouteRules.ByPattern.Keys)
        {
            var path = pattern.Replace("{name}", "default", StringComparison.Ordinal).Replace("{check?}", "", StringComparison.Ordinal);
            using var response = await SendAsync(url, path, authorization);
            if (response.StatusCode < HttpStatusCode.BadRequest)
            {
                served.Add(path);
            }
        }

        return served;
    }

    private async Task<HttpResponseMessage> SendAsync(string url, string path, string authorization)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, url + path);
        request.Headers.TryAddWithoutValidation("Authorization", authorization);
        if (path.StartsWith("/api/", StringComparison.Ordinal) && !Status.Contains(path) && path != "/api/writes")
        {
            request.Method = HttpMethod.Post;
            request.Headers.Add(SiteGuard.PageHeader, "1");
            request.Content = new StringContent(path == "/api/login" ? $$"""{"name": "guest", "password": "{{Password}}"}""" : "{}");
        }

        return await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
    }

    private async Task<(HttpStatusCode Status, string Body)> PostAsync(
        string path, string body, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, clientUrl + path) { Content = new StringContent(body) };
        foreach (var (name, value) in headers.Append((SiteGuard.PageHeader, "1")))
        {
            request.Headers.Add(name, value);
        }

        using var response = await http.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    private async Task AsRootAsync(params string[] arguments) =>
        Assert.Equal(0, (await RunAsync([$"--user=root:{Password}", .. arguments])).ExitCode);

    private Task<CommandLine.Outcome> RunAsync(params string[] arguments) =>
        CommandLine.RunAsync([$"--endpoints={clientUrl}", .. arguments]);
}
