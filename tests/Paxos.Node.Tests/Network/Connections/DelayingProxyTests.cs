using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Paxos.Processes.Slowness;

namespace Paxos.Node.Tests.Network.Connections;

/// <summary>The test bed's proxy. A proxy that delayed nothing would let every test of slow links pass.</summary>
public sealed class DelayingProxyTests : IDisposable
{
    private static readonly TimeSpan RoundTrip = TimeSpan.FromMilliseconds(100);

    private readonly IPEndPoint address = new(IPAddress.Loopback, FreePorts.Take());
    private readonly TcpListener server = new(IPAddress.Loopback, FreePorts.Take());
    private readonly TcpClient client = new();
    private readonly CancellationTokenSource limit = new(TimeLimits.Response);
    private readonly DelayingProxy proxy;

    public DelayingProxyTests() => proxy = new(address, (IPEndPoint)server.LocalEndpoint, _ => () => RoundTrip);

    public void Dispose()
    {
        proxy.Dispose();
        client.Dispose();
        server.Dispose();
        limit.Dispose();
    }

    [Fact]
    public async Task Each_direction_takes_half_a_round_trip_and_the_connection_a_whole_one()
    {
        var clock = new Stopwatch();
        using var accepted = await ConnectAsync(clock.Start);

        await PassByteAsync(client, accepted);
        Assert.True(clock.Elapsed >= RoundTrip * 1.5, $"The first byte took only {clock.Elapsed}.");
        foreach (var (from, to) in new[] { (accepted, client), (client, accepted) })
        {
            clock.Restart();
            await PassByteAsync(from, to);
            Assert.True(clock.Elapsed >= RoundTrip / 2, $"A byte took only {clock.Elapsed}.");
        }
    }

    [Fact]
    public async Task More_than_it_holds_arrives_in_order_and_then_the_end()
    {
        var sent = new byte[2 * DelayLine.BytesMax];
        new Random(TestRun.Seed).NextBytes(sent);
        using var accepted = await ConnectAsync();
        using var received = new MemoryStream();

        var receiving = accepted.GetStream().CopyToAsync(received, limit.Token);
        await client.GetStream().WriteAsync(sent, limit.Token);
        client.Client.Shutdown(SocketShutdown.Send);
        await receiving;

        Assert.True(sent.AsSpan().SequenceEqual(received.ToArray()));
    }

    [Fact]
    public async Task Callers_are_refused_while_the_target_does_not_listen()
    {
        var refusal = await Assert.ThrowsAsync<SocketException>(() => client.ConnectAsync(address));

        Assert.Equal(SocketError.ConnectionRefused, refusal.SocketErrorCode);
    }

    [Fact]
    public async Task The_process_that_has_opened_a_connection_is_found()
    {
        using var accepted = await ConnectAsync();
        var caller = (IPEndPoint)client.Client.LocalEndPoint!;

        Assert.True(SocketOwner.Holds(Environment.ProcessId, caller, address));
        Assert.False(SocketOwner.Holds(Environment.ProcessId, caller, (IPEndPoint)server.LocalEndpoint));
    }

    private async Task<TcpClient> ConnectAsync(Action? beforeConnecting = null)
    {
        server.Start();
        using var probe = await server.AcceptTcpClientAsync(limit.Token);
        await Wait.UntilAsync("the proxy listens", () => proxy.IsListening);
        beforeConnecting?.Invoke();
        await client.ConnectAsync(address, limit.Token);
        return await server.AcceptTcpClientAsync(limit.Token);
    }

    private async Task PassByteAsync(TcpClient from, TcpClient to)
    {
        await from.GetStream().WriteAsync(new byte[1], limit.Token);
        await to.GetStream().ReadExactlyAsync(new byte[1], limit.Token);
    }
}
