using System.Diagnostics;
using System.Net.Sockets;

namespace Paxos.Processes.Slowness;

/// <summary>One direction of a connection: passes the bytes and their end on, in order, each after a delay.</summary>
/// <param name="delay">Asked whenever bytes arrive.</param>
/// <param name="opensAfter">Bytes that arrive before this time count as having arrived then.</param>
internal sealed class DelayLine(Socket source, Socket target, Func<TimeSpan> delay, TimeSpan opensAfter)
{
    /// <summary>Beyond this the sender has to wait. It is the HTTP/2 window of a node's connection, so it slows no link down.</summary>
    public const int BytesMax = 8 << 20;

    private const int ChunkBytesMax = 64 << 10;

    // Counted for each chunk, so that many tiny ones are bounded too.
    private const int ChunkOverhead = 64;

    private readonly Queue<(TimeSpan Due, byte[] Bytes)> chunks = new();
    private readonly byte[] buffer = new byte[ChunkBytesMax];
    private readonly Stopwatch clock = Stopwatch.StartNew();
    private int held;
    private bool hasEnded;

    /// <summary>Blocks until the source has ended and all is passed on, or the target takes no more.</summary>
    public void Run()
    {
        try
        {
            while (!hasEnded || chunks.Count > 0)
            {
                Step();
            }

            target.Shutdown(SocketShutdown.Send);
        }
        catch (SocketException)
        {
            // The target is gone, which the opposite direction tells the source.
        }
    }

    private void Step()
    {
        var wait = chunks.TryPeek(out var next) ? Math.Max(0, (int)Math.Ceiling((next.Due - clock.Elapsed).TotalMilliseconds)) : -1;
        if (wait == 0)
        {
            held -= chunks.Dequeue().Bytes.Length + ChunkOverhead;
            target.Send(next.Bytes);
        }
        else if (hasEnded || held >= BytesMax)
        {
            Thread.Sleep(wait);
        }
        else if (source.Poll(TimeSpan.FromMilliseconds(wait), SelectMode.SelectRead))
        {
            var count = Receive();
            var arrival = clock.Elapsed > opensAfter ? clock.Elapsed : opensAfter;
            chunks.Enqueue((arrival + delay(), buffer[..count]));
            held += count + ChunkOverhead;
            hasEnded = count == 0;
        }
    }

    private int Receive()
    {
        try
        {
            return source.Receive(buffer);
        }
        catch (SocketException)
        {
            // A reset travels like any other end.
            return 0;
        }
    }
}
