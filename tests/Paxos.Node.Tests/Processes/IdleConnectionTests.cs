using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>A client that opens connections until no descriptors are left neither crashes a node nor blocks its other ports.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class IdleConnectionTests : IDisposable
{
    private const int Descriptors = 300;
    private const int Connections = 500;
    private static readonly int[] Ports = [18_301, 18_302, 18_303];

    private readonly ScratchFolder scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_node_works_with_more_connections_than_descriptors(int flooded)
    {
        using var node = Start();
        var idle = new List<Socket>();
        try
        {
            await Wait.UntilAsync("the node answers", () => AnswersAsync(Ports[1]));
            for (var count = 0; count < Connections; count++)
            {
                idle.Add(NewSocket());
                await TryConnectAsync(idle[^1], Ports[flooded]);
            }

            // Connections beyond the port's share are closed and do not hang.
            Assert.True(await IsClosedAsync(idle[^1]));
            using var peer = NewSocket();
            Assert.True(await TryConnectAsync(peer, Ports[2]));
            Assert.False(peer.Poll(TimeSpan.FromMilliseconds(100), SelectMode.SelectRead), "The peer port closed a connection.");
            Assert.InRange(Directory.GetFiles($"/proc/{node.Id}/fd").Length, 1, Descriptors - 50);
            Assert.True(flooded == 1 || await AnswersAsync(Ports[1]));

            idle.ForEach(socket => socket.Dispose());
            await Wait.UntilAsync("the node answers", () => AnswersAsync(Ports[1]));
            Assert.False(node.HasExited);
        }
        finally
        {
            idle.ForEach(socket => socket.Dispose());
            node.Kill();
            await node.WaitForExitAsync();
        }
    }

    private Process Start() => NodeRun.Start(new ProcessStartInfo(
        "/bin/sh",
        [
            "-c", $"ulimit -n {Descriptors}; exec \"$0\" \"$@\" > \"{scratch.Sub("log")}\" 2>&1", NodeUnderTest.Path,
            "--name", "n1", "--role", "proposer,acceptor,learner,client", "--data", scratch.Sub("data"),
            "--acceptors", $"n1=127.0.0.1:{Ports[2]}",
            "--client-ports", $"{Ports[0]}", "--web-port", $"{Ports[1]}", "--peer-port", $"{Ports[2]}",
        ]));

    private static Socket NewSocket() => new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    /// <summary>False when the node closed the connection before it was established on this side.</summary>
    private static async Task<bool> TryConnectAsync(Socket socket, int port)
    {
        try
        {
            await socket.ConnectAsync(IPAddress.Loopback, port).WaitAsync(ProcessCluster.Timeout);
            return true;
        }
        catch (SocketException failure) when (failure.SocketErrorCode == SocketError.ConnectionReset)
        {
            return false;
        }
    }

    private static async Task<bool> IsClosedAsync(Socket socket)
    {
        try
        {
            return await socket.ReceiveAsync(new byte[1]).WaitAsync(ProcessCluster.Timeout) == 0;
        }
        catch (SocketException failure) when (failure.SocketErrorCode is SocketError.ConnectionReset or SocketError.NotConnected)
        {
            return true;
        }
    }

    private static async Task<bool> AnswersAsync(int port)
    {
        using var client = new HttpClient { Timeout = ProcessCluster.Timeout };
        try
        {
            return (await client.GetAsync(new Uri($"http://127.0.0.1:{port}/healthz"))).IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
