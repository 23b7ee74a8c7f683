using System.Diagnostics;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Paxos.Processes.Slowness;

/// <summary>One direction of a connection: passes the bytes and their end on, in order, each after a delay.</summary>
/// <param name="delay">Asked whenever bytes arrive.</param>
/// <param name="opensAfter">Bytes that arrive before this time count as having arrived then.</param>
internal sealed class DelayLine(Socket source, Socket target, Func<TimeSpan> delay, TimeSpan opensAfter)
{
    /// <summary>Beyond this the sender has to wait. It is the HTTP/2 window of a node's connection, so it slows no link down.</summary>
    public const int BytesMax = 8 << 20;

    private const int ChunkBytesMax = 64 << 10;
    private const short Readable = 1;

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
        var wait = chunks.TryPeek(out var next) ? next.Due - clock.Elapsed : TimeSpan.FromHours(1);
        if (wait <= TimeSpan.Zero)
        {
            held -= chunks.Dequeue().Bytes.Length + ChunkOverhead;
            target.Send(next.Bytes);
        }
        else if (WaitForBytes(wait))
        {
            var count = Receive();
            var arrival = clock.Elapsed > opensAfter ? clock.Elapsed : opensAfter;
            chunks.Enqueue((arrival + delay(), buffer[..count]));
            held += count + ChunkOverhead;
            hasEnded = count == 0;
        }
    }

    // Socket.Poll counts whole milliseconds, and zones are closer than that. With a negative descriptor the call only sleeps.
    private bool WaitForBytes(TimeSpan time)
    {
        var request = new PollRequest(hasEnded || held >= BytesMax ? -1 : (int)source.Handle, Readable, Returned: 0);
        var (seconds, ticks) = Math.DivRem(time.Ticks, TimeSpan.TicksPerSecond);
        return Poll(ref request, count: 1, [seconds, ticks * TimeSpan.NanosecondsPerTick], signalMask: 0) > 0;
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

    [DllImport("libc", EntryPoint = "ppoll")]
    private static extern int Poll(ref PollRequest request, nuint count, long[] timeout, nint signalMask);

    private readonly record struct PollRequest(int Descriptor, short Events, short Returned);
}
