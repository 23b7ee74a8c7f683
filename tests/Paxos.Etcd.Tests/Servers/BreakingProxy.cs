using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace Paxos.Etcd.Tests.Servers;

/// <summary>
/// Passes the first call of each connection, and resets the connection while the next call writes its request. A killed server hits that
/// moment only rarely. Here the write waits for it, because the first answer comes with a flow-control window of one byte.
/// </summary>
internal sealed class BreakingProxy : IAsyncDisposable
{
    // HTTP/2 (RFC 9113).
    private const int PrefaceBytes = 24;
    private const int HeaderBytes = 9;
    private const int StreamIdOffset = 5;
    private const byte Data = 0;
    private const byte Headers = 1;
    private const byte Settings = 4;
    private const byte WindowUpdate = 8;
    private const byte Acknowledged = 1;
    private const byte InitialWindowSize = 4;
    private static readonly byte[] OneByteWindow = [0, 0, 6, Settings, 0, 0, 0, 0, 0, 0, InitialWindowSize, 0, 0, 0, 1];

    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource closing = new();
    private readonly Task accepting;
    private readonly int breaksMax;
    private int breaks;

    /// <param name="server">host:port.</param>
    /// <param name="breaksMax">After so many breaks, new connections pass unchanged.</param>
    public BreakingProxy(string server, int breaksMax = int.MaxValue)
    {
        this.breaksMax = breaksMax;
        listener.Start();
        accepting = AcceptAsync(new Uri($"http://{server}"));
    }

    public string Endpoint => $"{listener.LocalEndpoint}";

    /// <summary>How many calls it has broken.</summary>
    public int Breaks => Volatile.Read(ref breaks);

    public async ValueTask DisposeAsync()
    {
        await closing.CancelAsync();
        await accepting;
        listener.Dispose();
        closing.Dispose();
    }

    private async Task AcceptAsync(Uri server)
    {
        var connections = new List<Task>();
        try
        {
            while (true)
            {
                connections.Add(PassAsync(await listener.AcceptTcpClientAsync(closing.Token), server));
            }
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections);
        }
    }

    private async Task PassAsync(TcpClient accepted, Uri server)
    {
        using TcpClient near = accepted, far = new();
        await far.ConnectAsync(server.Host, server.Port);
        (near.NoDelay, far.NoDelay) = (true, true);
        var answered = new TaskCompletionSource();
        await Task.WhenAny(
            PassRequestsAsync(near.GetStream(), far.GetStream(), answered.Task),
            PassAnswersAsync(far.GetStream(), near.GetStream(), answered));
        near.Client.Close(timeout: 0);
    }

    private async Task PassRequestsAsync(Stream caller, Stream server, Task answered)
    {
        await server.WriteAsync(await ReadAsync(caller, PrefaceBytes));
        var isWindowAcknowledged = false;
        while (true)
        {
            var frame = await ReadFrameAsync(caller);
            switch (frame)
            {
                case [_, _, _, Headers, ..] when answered.IsCompleted:
                    Interlocked.Increment(ref breaks);
                    return;
                case [_, _, _, Settings, Acknowledged, ..] when answered.IsCompleted && !isWindowAcknowledged:
                    // The server did not send these settings.
                    isWindowAcknowledged = true;
                    break;
                default:
                    await server.WriteAsync(frame);
                    break;
            }
        }
    }

    private async Task PassAnswersAsync(Stream server, Stream caller, TaskCompletionSource answered)
    {
        while (true)
        {
            var frame = await ReadFrameAsync(server);
            if (frame is [_, _, _, Data, ..] && Breaks < breaksMax && answered.TrySetResult())
            {
                // The first call may be a stream that goes on, so it gets 64 KiB of its own.
                byte[] ownWindow = [0, 0, 4, WindowUpdate, 0, .. frame[StreamIdOffset..HeaderBytes], 0, 1, 0, 0];
                frame = [.. OneByteWindow, .. ownWindow, .. frame];
            }

            await caller.WriteAsync(frame);
        }
    }

    private async Task<byte[]> ReadFrameAsync(Stream from)
    {
        var header = await ReadAsync(from, HeaderBytes);
        return [.. header, .. await ReadAsync(from, BinaryPrimitives.ReadInt32BigEndian(header) >>> 8)];
    }

    private async Task<byte[]> ReadAsync(Stream from, int count)
    {
        var bytes = new byte[count];
        await from.ReadExactlyAsync(bytes, closing.Token);
        return bytes;
    }
}
