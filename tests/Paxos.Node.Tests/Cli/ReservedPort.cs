using System.Net;
using System.Net.Sockets;

namespace Paxos.Node.Tests.Cli;

/// <summary>A reserved loopback port.</summary>
internal sealed class ReservedPort : IDisposable
{
    private readonly Socket socket = new(SocketType.Stream, ProtocolType.Tcp);

    private readonly Socket filler = new(SocketType.Stream, ProtocolType.Tcp);

    private ReservedPort(int? backlog, int besidePort = 0)
    {
        socket.Bind(new IPEndPoint(besidePort == 0 ? IPAddress.Loopback : OtherAddress, besidePort));
        if (backlog is { } waiting)
        {
            socket.Listen(waiting);
        }
    }

    /// <summary>A second address of this machine.</summary>
    public static IPAddress OtherAddress { get; } = IPAddress.Parse("127.0.0.2");

    public int Number => ((IPEndPoint)socket.LocalEndPoint!).Port;

    public string Endpoint => $"127.0.0.1:{Number}";

    /// <summary>Nothing listens on the port: every connection is refused.</summary>
    public static ReservedPort Refusing() => new(backlog: null);

    /// <summary>The system accepts connections, and nothing ever responds on them.</summary>
    public static ReservedPort Silent() => new(backlog: 128);

    /// <summary>Connections get no response at all: their queue is full, so the system drops the packets.</summary>
    /// <param name="besidePort">Takes this port of <see cref="OtherAddress"/>.</param>
    public static async Task<ReservedPort> DroppingAsync(int besidePort = 0)
    {
        var port = new ReservedPort(backlog: 0, besidePort);
        await port.filler.ConnectAsync(port.socket.LocalEndPoint!);
        return port;
    }

    /// <summary>Takes the next connection, reads what its other end says first, and closes it.</summary>
    public async Task CloseNextAsync()
    {
        using var connection = await socket.AcceptAsync();
        await connection.ReceiveAsync(new byte[1_024]);
    }

    public void Dispose()
    {
        filler.Dispose();
        socket.Dispose();
    }
}
