using System.Net;
using System.Net.Sockets;
using Paxos.Api.Network;
using Paxos.Node.Tests.Cli;

namespace Paxos.Node.Tests.Network.Connections;

public sealed class SocketDiallerTests : IDisposable
{
    private static readonly IPAddress[] Both = [ReservedPort.OtherAddress, IPAddress.Loopback];

    private readonly TcpListener server = new(IPAddress.Loopback, FreePorts.Take());
    private readonly CancellationTokenSource limit = new(TimeLimits.Response);

    public SocketDiallerTests() => server.Start();

    private int Port => ((IPEndPoint)server.LocalEndpoint).Port;

    public void Dispose()
    {
        server.Dispose();
        limit.Dispose();
    }

    [Fact]
    public void Families_take_turns_and_the_latest_failure_comes_last()
    {
        var order = new AddressOrder();
        var addresses = Array.ConvertAll(["::1", "::2", "::3", "10.0.0.1", "10.0.0.2", "::1"], IPAddress.Parse);
        string Sorted(int port) => string.Join(' ', order.Sort(addresses, port).Select(target => target.Address));

        order.OnFailed(new IPEndPoint(addresses[3], 1));
        order.OnFailed(new IPEndPoint(addresses[0], 1));

        Assert.Equal("::2 10.0.0.2 ::3 10.0.0.1 ::1", Sorted(port: 1));
        Assert.Equal("::1 10.0.0.1 ::2 10.0.0.2 ::3", Sorted(port: 2));
    }

    [Fact]
    public async Task An_address_that_drops_packets_does_not_hide_the_next()
    {
        using var dropping = await ReservedPort.DroppingAsync(besidePort: Port);

        await using var stream = await SocketDialler.ConnectAsync(Both, Port, limit.Token);

        Assert.Equal(IPAddress.Loopback, AddressOf(stream));
    }

    [Fact]
    public async Task An_HTTP_client_leaves_an_address_that_accepts_and_stays_silent()
    {
        using var silent = new TcpListener(ReservedPort.OtherAddress, Port);
        silent.Start();
        var dialled = new List<IPAddress>();
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false, ConnectCallback = ConnectAsync });
        using var patience = new CancellationTokenSource();
        var first = http.GetAsync(new Uri("http://name.test"), patience.Token);
        using var unanswered = await silent.AcceptSocketAsync(limit.Token);
        await unanswered.ReceiveAsync(new byte[1_024], limit.Token);
        await patience.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        Assert.Equal(0, await unanswered.ReceiveAsync(new byte[1], limit.Token));

        await using var second = await SocketDialler.ConnectAsync(Both, Port, limit.Token);

        Assert.Equal((ReservedPort.OtherAddress, IPAddress.Loopback), (Assert.Single(dialled), AddressOf(second)));

        async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken token)
        {
            var stream = await SocketDialler.ConnectAsync(Both[..1], Port, token);
            dialled.Add(AddressOf(stream));
            return stream;
        }
    }

    [Fact]
    public async Task A_connection_that_opens_after_the_winner_is_closed()
    {
        var late = new TaskCompletionSource<MemoryStream>();
        var loser = new MemoryStream();

        using var winner = await SocketDialler.ConnectAsync(
            Both, Port, (target, _) => target.Address.Equals(Both[0]) ? late.Task : Task.FromResult(new MemoryStream()), limit.Token);
        late.SetResult(loser);

        await Wait.UntilAsync("the loser is closed", () => !loser.CanRead);
        Assert.True(winner.CanRead);
    }

    [Fact]
    public async Task Attempts_are_bounded_and_the_next_connection_begins_with_the_rest()
    {
        IPAddress[] many = [.. Enumerable.Range(1, SocketDialler.AddressesMax + 1).Select(host => IPAddress.Parse($"127.0.9.{host}"))];
        var tried = new List<IPAddress>();

        await Assert.ThrowsAsync<SocketException>(() => SocketDialler.ConnectAsync(many, Port, RefuseAsync, limit.Token));
        Assert.Equal(many[..^1], tried);
        await Assert.ThrowsAsync<SocketException>(() => SocketDialler.ConnectAsync(many, Port, RefuseAsync, limit.Token));
        Assert.Equal(many[^1], tried[SocketDialler.AddressesMax]);

        Task<Stream> RefuseAsync(IPEndPoint target, CancellationToken token)
        {
            tried.Add(target.Address);
            return Task.FromException<Stream>(new SocketException((int)SocketError.ConnectionRefused));
        }
    }

    [Fact]
    public async Task A_failed_handshake_is_reported_and_not_the_refusal_of_another_address()
    {
        Exception[] failures = [new IOException("wrong certificate"), new SocketException((int)SocketError.ConnectionRefused)];

        var thrown = await Assert.ThrowsAsync<IOException>(() => SocketDialler.ConnectAsync(
            Both, Port, (target, _) => Task.FromException<Stream>(failures[Array.IndexOf(Both, target.Address)]), limit.Token));

        Assert.Same(failures[0], thrown);
    }

    private static IPAddress AddressOf(Stream stream) => ((IPEndPoint)((NetworkStream)stream).Socket.RemoteEndPoint!).Address.MapToIPv4();
}
