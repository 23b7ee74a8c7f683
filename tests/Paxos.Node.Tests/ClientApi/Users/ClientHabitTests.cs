using System.Net;
using System.Net.WebSockets;
using System.Text;
using Grpc.Core;
using Microsoft.Extensions.Time.Testing;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using static Paxos.Node.Tests.ClientApi.Users.SampleUsers;

namespace Paxos.Node.Tests.ClientApi.Users;

/// <summary>The ways in which etcd's clients and browsers show who they are, or fail to.</summary>
public sealed class ClientHabitTests : IDisposable
{
    private readonly CancellationTokenSource limit = new(TimeLimits.Process);

    public void Dispose() => limit.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_member_list_before_a_login_takes_a_setting_which_the_refusal_names(bool isSet)
    {
        await using var port = await StartPortAsync($"--anonymous-member-list={isSet}");
        var users = await EnableAsync(port.Channel);

        var refusal = await Record.ExceptionAsync(() => new Cluster.ClusterClient(port.Channel).MemberListAsync(new()).ResponseAsync);

        Assert.Equal(isSet, refusal is null);
        Assert.Matches(isSet ? "^$" : "anonymous-member-list", (refusal as RpcException)?.Trailers.GetValue("paxos-service") ?? "");
        Assert.Equal(NoUser, await RefusalOfAsync(users.PutAsync([], "a")));
    }

    [Fact]
    public async Task The_gateway_takes_a_token_as_metadata()
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        http.DefaultRequestHeaders.Add("Grpc-Metadata-Token", users.Alice[0].Value);
        using var range = new StringContent("""{"key":"YQ=="}""");

        using var response = await http.PostAsync(new Uri($"{port.Address}/v3/kv/range"), range, limit.Token);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task A_browser_watches_and_reads_by_WebSocket_with_one_message_for_each_response()
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        using var watch = await SendAsync(port, "watch", users.Alice, """{"create_request":{"key":"YQ=="}}""");
        Assert.Contains("\"created\":true", await ReceiveAsync(watch), StringComparison.Ordinal);

        await users.PutAsync(users.Root, "a", valueBytes: 900_000);

        using var range = await SendAsync(port, "kv/range", users.Alice, """{"key":"YQ=="}""");
        using var stranger = await SendAsync(port, "kv/range", [], """{"key":"YQ=="}""");
        Assert.InRange((await ReceiveAsync(watch)).Length, 1_200_000, 1_201_000);
        Assert.InRange((await ReceiveAsync(range)).Length, 1_200_000, 1_201_000);
        Assert.Equal(("", WebSocketCloseStatus.NormalClosure), (await ReceiveAsync(range), range.CloseStatus));
        Assert.Contains(NoUser, await ReceiveAsync(stranger), StringComparison.Ordinal);
        watch.Abort();
        await Wait.UntilAsync("the watch has ended", async () =>
        {
            var queries = port.Role.WatchQueries;
            await users.PutAsync(users.Root, "a");
            await users.PutAsync(users.Root, "a");
            return port.Role.WatchQueries == queries;
        });
    }

    [Fact]
    public void Uses_of_tokens_are_bounded_and_the_oldest_are_forgotten_first()
    {
        var clock = new FakeTimeProvider(DateTimeOffset.UnixEpoch);
        var uses = new TokenUses(TimeSpan.FromDays(1), clock);

        foreach (var token in Enumerable.Range(0, 2 * TokenUses.TokensMax))
        {
            clock.Advance(TimeSpan.FromSeconds(1));
            uses.Add($"{token}");
            uses.Add("busy");
        }

        Assert.Equal((true, false), (uses.IsInUse("busy"), uses.IsInUse("0")));
        clock.Advance(TimeSpan.FromDays(1));
        Assert.False(uses.IsInUse("busy"));
    }

    private async Task<ClientWebSocket> SendAsync(EtcdPort port, string path, Metadata caller, string request)
    {
        var socket = new ClientWebSocket { Options = { Proxy = null } };
        foreach (var protocol in caller.SelectMany(token => new[] { "Bearer", token.Value }))
        {
            socket.Options.AddSubProtocol(protocol);
        }

        await socket.ConnectAsync(new Uri($"ws{port.Address[4..]}/v3/{path}"), limit.Token);
        await socket.SendAsync(Encoding.UTF8.GetBytes(request), WebSocketMessageType.Text, endOfMessage: true, limit.Token);
        return socket;
    }

    private async Task<string> ReceiveAsync(ClientWebSocket socket)
    {
        using var message = new StreamReader(WebSocketStream.CreateReadableMessageStream(socket));
        return await message.ReadToEndAsync(limit.Token);
    }
}
