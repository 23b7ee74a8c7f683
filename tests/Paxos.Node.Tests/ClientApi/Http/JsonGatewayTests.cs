using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Paxos.Node.ClientApi.Http;
using Paxos.Node.Tests.ClientApi.Etcd;

namespace Paxos.Node.Tests.ClientApi.Http;

/// <summary>etcd's API by HTTP with JSON, on the port that speaks gRPC.</summary>
public sealed class JsonGatewayTests
{
    // The paths of etcd's gateway (api/etcdserverpb/rpc.proto, and those of its Lock and Election).
    private const string Paths = """
        kv/range kv/put kv/deleterange kv/txn kv/compaction watch
        lease/grant lease/revoke kv/lease/revoke lease/keepalive lease/timetolive kv/lease/timetolive lease/leases kv/lease/leases
        cluster/member/add cluster/member/remove cluster/member/update cluster/member/list cluster/member/promote
        maintenance/alarm maintenance/status maintenance/defragment maintenance/hash maintenance/hashkv maintenance/snapshot
        maintenance/transfer-leadership maintenance/downgrade
        auth/enable auth/disable auth/status auth/authenticate
        auth/user/add auth/user/get auth/user/list auth/user/delete auth/user/changepw auth/user/grant auth/user/revoke
        auth/role/add auth/role/get auth/role/list auth/role/delete auth/role/grant auth/role/revoke
        lock/lock lock/unlock election/campaign election/proclaim election/leader election/observe election/resign
        """;

    private static string[] EveryPath =>
        Paths.Split((char[])[' ', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    [Theory]
    [InlineData("v3", "7587883210123456789")]
    [InlineData("v3", "9007199254740993")]
    [InlineData("v3beta", "-9223372036854775807")]
    public async Task Bare_integers_are_read_exactly_and_responses_have_no_spaces(string prefix, string id)
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);

        foreach (var call in new[] { "grant", "keepalive" })
        {
            using var answer = await http.PostAsync($"/{prefix}/lease/{call}", Json($$"""{ "TTL": 30, "ID": {{id}} }"""));

            Assert.Contains($$"""},"ID":"{{id}}","TTL":"30"}""", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("1.1")]
    [InlineData("2.0")]
    public async Task A_key_that_is_put_as_json_is_read_as_json(string version)
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port, version);

        var put = await PostAsync(http, "kv/put", """{"key":"Zm9v","value":"YmFy"}""");
        var range = await PostAsync(http, "kv/range", """{"key":"Zm9v"}""");

        var revision = put.GetProperty("header").GetProperty("revision").GetString();
        var found = Assert.Single(range.GetProperty("kvs").EnumerateArray().ToList());
        Assert.Equal("Zm9v", found.GetProperty("key").GetString());
        Assert.Equal("YmFy", found.GetProperty("value").GetString());
        Assert.Equal(revision, found.GetProperty("create_revision").GetString());
        Assert.Equal("1", range.GetProperty("count").GetString());
    }

    [Fact]
    public async Task Every_path_of_the_gateway_is_served()
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);

        Assert.Equal(51, EveryPath.Length);
        foreach (var path in EveryPath)
        {
            // Every path refuses invalid JSON before it does anything.
            using var answer = await http.PostAsync($"/v3/{path}", Json("{{"));
            var text = await answer.Content.ReadAsStringAsync();
            Assert.True(answer.StatusCode == HttpStatusCode.BadRequest, $"{path}: {answer.StatusCode} {text}");
            Assert.Contains("as JSON", text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_transaction_compares_and_writes()
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);

        // Patroni takes its leader's key with {"compare":[{"target":"CREATE", …}]}.
        const string transaction = """
            {"compare":[{"key":"YQ==","target":"CREATE","result":"EQUAL","create_revision":"0"}],
             "success":[{"request_put":{"key":"YQ==","value":"Yg=="}}],"failure":[{"request_range":{"key":"YQ=="}}]}
            """;
        var first = await PostAsync(http, "kv/txn", transaction);
        var second = await PostAsync(http, "kv/txn", transaction);

        Assert.True(first.GetProperty("succeeded").GetBoolean());
        Assert.False(second.TryGetProperty("succeeded", out _));
        var read = second.GetProperty("responses")[0].GetProperty("response_range").GetProperty("kvs")[0];
        Assert.Equal("Yg==", read.GetProperty("value").GetString());
    }

    [Theory]
    [InlineData("kv/put", "{}", HttpStatusCode.BadRequest, 3, "etcdserver: key is not provided")]
    [InlineData("lease/revoke", """{"ID":"7"}""", HttpStatusCode.NotFound, 5, "etcdserver: requested lease not found")]
    [InlineData("kv/range", """{"key":"YQ==","revision":"999"}""", HttpStatusCode.BadRequest, 11, "required revision is a future revision")]
    [InlineData("kv/put", """{"key":"%"}""", HttpStatusCode.BadRequest, 3, "keys and values in base64")]
    [InlineData("kv/put", "no json", HttpStatusCode.BadRequest, 3, "as JSON")]
    public async Task An_error_has_etcds_code_and_text(string path, string body, HttpStatusCode status, int code, string text)
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);

        using var answer = await http.PostAsync($"/v3/{path}", Json(body));

        var error = JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement;
        Assert.Equal(status, answer.StatusCode);
        Assert.Equal(code, error.GetProperty("code").GetInt32());
        Assert.Contains(text, error.GetProperty("message").GetString(), StringComparison.Ordinal);
        Assert.Equal(error.GetProperty("message").GetString(), error.GetProperty("error").GetString());
    }

    [Fact]
    public async Task The_largest_value_fits_in_base64_and_a_larger_body_is_refused()
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);
        var largest = Convert.ToBase64String(new byte[1_572_000]);

        await PostAsync(http, "kv/put", $$"""{"key":"YQ==","value":"{{largest}}"}""");
        using var refused = await http.PostAsync("/v3/kv/put", Json($$"""{"key":"YQ==","value":"{{largest}}{{largest}}"}"""));

        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        Assert.Contains("request is too large", await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_watch_returns_changes_line_by_line_after_the_end_of_its_request()
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);
        using var limit = new CancellationTokenSource(TimeLimits.Response);
        using var content = Json("""{"create_request":{"key":"YQ=="}}""");
        using var request = new HttpRequestMessage(HttpMethod.Post, "/v3/watch") { Content = content };

        using var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, limit.Token);
        using var lines = new StreamReader(await answer.Content.ReadAsStreamAsync(limit.Token));
        var created = await ResultAsync(lines, limit.Token);
        await port.PutAsync("a", "b");
        var changed = await ResultAsync(lines, limit.Token);

        Assert.True(created.GetProperty("created").GetBoolean());
        Assert.Equal("Yg==", changed.GetProperty("events")[0].GetProperty("kv").GetProperty("value").GetString());
    }

    [Fact]
    public async Task A_lease_is_kept_alive_by_each_message_of_a_stream()
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);
        await PostAsync(http, "lease/grant", """{"ID":"7","TTL":"60"}""");

        using var answer = await http.PostAsync("/v3/lease/keepalive", Json("""{"ID":"7"} {"ID":"8"}"""));

        var lines = (await answer.Content.ReadAsStringAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(["60", null], lines.Select(line => JsonDocument.Parse(line).RootElement.GetProperty("result"))
            .Select(result => result.TryGetProperty("TTL", out var left) ? left.GetString() : null));
    }

    [Fact]
    public async Task The_renewals_before_an_invalid_message_are_served_before_its_error()
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);

        using var answer = await http.PostAsync("/v3/lease/keepalive", Json("""{"ID":"7"} {"ID":"8"} }"""));

        var lines = (await answer.Content.ReadAsStringAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var kinds = lines.Select(line => JsonDocument.Parse(line).RootElement.EnumerateObject().First().Name);
        Assert.Equal(["result", "result", "error"], kinds);
    }

    // APISIX's client joins this field to a text, and throws if it is missing.
    [Fact]
    public async Task The_error_of_a_stream_names_its_HTTP_status()
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);

        using var answer = await http.PostAsync("/v3/watch", Json("}"));

        var error = JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement.GetProperty("error");
        Assert.Equal((400, "Bad Request"), (error.GetProperty("http_code").GetInt32(), error.GetProperty("http_status").GetString()));
    }

    [Fact]
    public async Task Only_fields_of_bytes_are_read_as_base64()
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);

        using var answer = await http.PostAsync("/v3/auth/role/add", Json("""{"name":"a-b_c","newer":{"key":"-"}}"""));

        Assert.Equal(["a-b_c"], (await new Protos.Etcd.Auth.AuthClient(port.Channel).RoleListAsync(new())).Roles);
    }

    [Theory]
    [InlineData("""{"key":"Y"}""")]
    [InlineData("""{"key":"Y\"Q"}""")]
    [InlineData("""{"key":"\ud800"}""")]
    [InlineData("""{"\ud800":1}""")]
    [InlineData("""{"key":{"key":"YQ"}}""")]
    public async Task What_is_no_base64_in_any_form_is_refused(string body)
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);

        using var answer = await http.PostAsync("/v3/kv/range", Json(body));

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
    }

    [Fact]
    public async Task A_message_of_a_stream_has_a_limit()
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = Client(port);
        var key = new string('Y', JsonStreamReader<Protos.Etcd.WatchRequest>.StreamMessageBytesMax + 1_000);

        using var answer = await http.PostAsync("/v3/watch", Json($$"""{"create_request":{"key":"{{key}}""", isWhole: false));

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
    }

    // Each request ends with the byte that decides the response. After it the server may close the connection, and a further byte would
    // fail.
    [Theory]
    [InlineData("GET /version HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n", "HTTP/1.1 200 OK")]
    [InlineData("PRI * HTTP/1.1\r\n", "HTTP/1.1 400 Bad Request")]
    [InlineData("POST /v3/kv/range HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}", "HTTP/1.1 400 Bad Request")]
    public async Task The_protocol_is_detected_however_slowly_a_connection_begins(string request, string answer)
    {
        await using var port = await EtcdPort.StartAsync();
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(IPAddress.Loopback, new Uri(port.Address).Port);

        foreach (var letter in Encoding.ASCII.GetBytes(request))
        {
            await socket.SendAsync(new[] { letter });
        }

        using var reader = new StreamReader(new NetworkStream(socket), Encoding.Latin1);
        Assert.Equal(answer, await reader.ReadLineAsync());
    }

    internal static HttpClient Client(EtcdPort port, string version = "1.1") => new()
    {
        BaseAddress = new Uri(port.Address),
        DefaultRequestVersion = Version.Parse(version),
        DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
    };

    private static StringContent Json(string text, bool isWhole = true)
    {
        var content = new StringContent(text, Encoding.UTF8, new MediaTypeHeaderValue("application/json"));
        if (!isWhole)
        {
            content.Headers.ContentLength = null;
        }

        return content;
    }

    private static async Task<JsonElement> PostAsync(HttpClient http, string path, string body)
    {
        using var answer = await http.PostAsync($"/v3/{path}", Json(body));
        var text = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.IsSuccessStatusCode, text);
        return JsonDocument.Parse(text).RootElement;
    }

    private static async Task<JsonElement> ResultAsync(StreamReader lines, CancellationToken cancellationToken) =>
        JsonDocument.Parse((await lines.ReadLineAsync(cancellationToken))!).RootElement.GetProperty("result");
}
