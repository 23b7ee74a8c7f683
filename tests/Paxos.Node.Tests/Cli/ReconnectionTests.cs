using System.Net;
using System.Net.Sockets;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Administration.Security;

namespace Paxos.Node.Tests.Cli;

/// <summary>A node closes its connection between two writes, and its name or address is gone, as when its container is replaced.</summary>
public sealed class ReconnectionTests
{
    [Fact]
    public Task A_write_goes_to_the_next_endpoint_when_the_name_is_gone() =>
        WriteTwiceAsync(_ => throw new SocketException((int)SocketError.HostNotFound));

    [Fact]
    public Task A_write_goes_to_the_next_endpoint_when_the_address_is_silent() =>
        WriteTwiceAsync(cancellationToken => Task.Delay(Timeout.Infinite, cancellationToken));

    private static async Task WriteTwiceAsync(Func<CancellationToken, Task> reconnect)
    {
        await using var replaced = await FakeClientNode.StartAsync();
        await using var other = await FakeClientNode.StartAsync();
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        var connections = 0;
        var first = Endpoint.ParseList(replaced.Endpoint, new ClientSettings { Tunnel = OpenAsync })[0];
        using var connection = new StoreConnection([first, .. Endpoint.ParseList(other.Endpoint, ClientSettings.None)], TimeLimits.Process);
        await PutAsync();

        socket.Shutdown(SocketShutdown.Receive);
        await Wait.UntilAsync("the client has closed the connection", () => socket.SafeHandle.IsClosed);
        await PutAsync();

        Assert.NotEmpty(other.Store.Requests);

        Task PutAsync() => connection.CallAsync(
            Effect.Changes,
            (channel, options) => channel.Etcd.Keys.PutAsync(new() { Key = ByteString.CopyFromUtf8("key") }, options),
            CancellationToken.None);

        async Task<Stream> OpenAsync(string address, CancellationToken cancellationToken)
        {
            if (Interlocked.Increment(ref connections) > 1)
            {
                await reconnect(cancellationToken);
            }

            await socket.ConnectAsync(IPEndPoint.Parse(address), cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
    }
}
