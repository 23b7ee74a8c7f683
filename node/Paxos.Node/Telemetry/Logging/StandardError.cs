using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;

namespace Paxos.Node.Telemetry.Logging;

/// <summary>
/// Writes to standard error without any queue or buffer, so the process may exit as soon as the call returns. If the pipe is full, the call
/// blocks for at most <see cref="Timeout"/>.
/// </summary>
internal static partial class StandardError
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private const int Descriptor = 2;
    private const short CanWrite = 4; // POLLOUT
    private const int Interrupted = 4; // EINTR

    /// <summary>A pipe that can be written takes this many bytes without blocking the writer (<c>PIPE_BUF</c>).</summary>
    private const int PipeBufferBytes = 4096;

    /// <summary>Writes the text, or as much of it as the reader takes in time.</summary>
    public static void Write(string text) => Write(Descriptor, text);

    /// <summary>The same without allocating.</summary>
    public static void Write(ReadOnlySpan<byte> text) => Write(Descriptor, text);

    internal static void Write(int descriptor, string text) => Write(descriptor, Encoding.UTF8.GetBytes(text));

    private static void Write(int descriptor, ReadOnlySpan<byte> remaining)
    {
        var start = Stopwatch.GetTimestamp();
        while (remaining.Length > 0)
        {
            var timeLeft = Timeout - Stopwatch.GetElapsedTime(start);
            var poll = new PollDescriptor { Descriptor = descriptor, Events = CanWrite };
            if (timeLeft <= TimeSpan.Zero || Poll(ref poll, 1, (int)Math.Ceiling(timeLeft.TotalMilliseconds)) == 0)
            {
                return;
            }

            var written = Write(descriptor, ref MemoryMarshal.GetReference(remaining), (nuint)Math.Min(PipeBufferBytes, remaining.Length));
            if (written > 0)
            {
                remaining = remaining[(int)written..];
            }
            else if (Marshal.GetLastPInvokeError() != Interrupted)
            {
                return; // The reader has closed its end.
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "poll", SetLastError = true)]
    private static partial int Poll(ref PollDescriptor descriptors, nuint count, int milliseconds);

    [LibraryImport("libc", EntryPoint = "write", SetLastError = true)]
    private static partial nint Write(int descriptor, ref byte buffer, nuint count);

    [StructLayout(LayoutKind.Sequential)]
    private struct PollDescriptor
    {
        public int Descriptor;
        public short Events;
        public short ReturnedEvents;
    }
}
