using Microsoft.AspNetCore.Http;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;

namespace Paxos.Node.Tests.ClientApi.Http;

public sealed class SiteGuardTests
{
    private const int Served = StatusCodes.Status202Accepted;
    private const int Forbidden = StatusCodes.Status403Forbidden;
    private const int Misdirected = StatusCodes.Status421MisdirectedRequest;

    [Theory]
    [InlineData("POST /v3/kv/range", "store.example.com", null, "", Served)]
    [InlineData("POST /v3/kv/range", "localhost:6001", "http://localhost:6001", "", Served)]
    [InlineData("POST /v3/kv/range", "localhost:6001", "http://localhost:3000", "", Forbidden)]
    [InlineData("POST /v3/kv/range", "localhost:6001", "null", "", Forbidden)]
    [InlineData("POST /v3/kv/range", "localhost:6001", "https://app.example.com", "--cors=https://app.example.com", Served)]
    [InlineData("POST /v3/kv/range", "localhost:6001", "https://app.example.com.evil.example", "--cors=https://app.example.com", Forbidden)]
    [InlineData("POST /v3/kv/range", "localhost:6001", "https://any.example", "--cors=*", Served)]
    [InlineData("POST /v3/kv/range", "other.example:6001", "http://other.example:6001", "", Misdirected)]
    [InlineData("POST /v3/kv/range", "other.:6001", "http://other.:6001", "", Misdirected)]
    [InlineData("POST /v3/kv/range", "127.0.0.1.other.example", "http://127.0.0.1.other.example", "", Misdirected)]
    [InlineData("GET /logs", "other.example:6001", null, "", Misdirected)]
    [InlineData("GET /logs", "Store.Example.com:6001", null, "--allowed-hosts=store.example.com", Served)]
    [InlineData("GET /logs", "db.example.com:6001", null, "--advertise-address=db.example.com", Served)]
    [InlineData("GET /logs", "client1:6001", null, "", Served)]
    [InlineData("GET /logs", "orders-client.shop.svc.cluster.local", null, "", Served)]
    [InlineData("GET /logs", "[::1]:6001", null, "", Served)]
    [InlineData("GET /readyz/writable", "balancer.example.com", null, "", Served)]
    public async Task A_client_port_serves_programs_and_its_own_pages(string call, string host, string? origin, string setting, int status)
    {
        var response = await CallAsync(Own(setting), PortKind.Client, call, host, origin);

        Assert.Equal(status, response.StatusCode);
        var isListed = status == Served && setting.StartsWith("--cors", StringComparison.Ordinal);
        Assert.Equal(isListed, response.Headers.AccessControlAllowOrigin.Count > 0);
    }

    [Theory]
    [InlineData("127.0.0.1", "other.example", null, Misdirected)]
    [InlineData("10.0.0.1", "ingress.example.com", null, Served)]
    [InlineData("10.0.0.1", "ingress.example.com", "https://ingress.example.com", Served)]
    [InlineData("10.0.0.1", "10.0.0.1:8000", "https://app.example.com", Forbidden)]
    public async Task A_web_port_has_any_name_only_on_a_network(string address, string host, string? origin, int status)
    {
        var options = Own($"--listen-address={address} --cors=*");

        Assert.Equal(status, (await CallAsync(options, PortKind.Web, "GET /logs", host, origin)).StatusCode);
    }

    [Theory]
    [InlineData("", "POST /v3/kv/range", "localhost", "https://app.example.com", Forbidden)]
    [InlineData("--cors=https://app.example.com", "OPTIONS /v3/kv/range", "localhost", "https://app.example.com", StatusCodes.Status200OK)]
    [InlineData("--host-whitelist=*", "GET /logs", "any.example", null, Served)]
    [InlineData("--host-whitelist=db.example.com", "POST /v3/kv/range", "db.example.com:2379", null, Served)]
    [InlineData("--host-whitelist=db.example.com", "POST /v3/kv/range", "127.0.0.1:2379", null, Misdirected)]
    public async Task The_lists_of_etcd_mean_what_they_mean_there(string flag, string call, string host, string? origin, int status)
    {
        var none = new Dictionary<string, string>();
        var options = EtcdOptionsReader.Read(new GivenFlags(Words(flag), none), none)!;

        Assert.Equal(status, (await CallAsync(options, PortKind.Client, call, host, origin)).StatusCode);
    }

    private static string[] Words(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static NodeOptions Own(string settings) => NodeOptionsReader.Read(
        Words($"--name=c1 --role=client --acceptors=a1=127.0.0.1:7001 {settings}"), new Dictionary<string, string>(), out _)!;

    private static async Task<HttpResponse> CallAsync(NodeOptions options, PortKind port, string call, string host, string? origin)
    {
        var http = new DefaultHttpContext { Request = { Method = Words(call)[0], Path = Words(call)[1], Host = new(host) } };
        http.Request.Headers.Origin = origin;
        http.Features.Set(options.Listeners.First(listener => listener.Kind == port));
        await new SiteGuard(options, new KnownAccess()).Wrap(_ =>
        {
            http.Response.StatusCode = Served;
            return Task.CompletedTask;
        })(http);
        return http.Response;
    }
}
