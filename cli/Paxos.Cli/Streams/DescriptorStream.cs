using System.Runtime.InteropServices;
using Paxos.Administration.Connections;

namespace Paxos.Cli.Streams;

/// <summary>
/// Standard input, output or error through direct system calls. .NET's console streams change the terminal's settings, and a FileStream
/// does not advance the file offset that the descriptor shares with the next command of a script.
/// </summary>
/// <param name="descriptor">0, 1 or 2.</param>
/// <param name="whenClosed">Called when the reader has closed the stream. Later output is dropped.</param>
internal sealed class DescriptorStream(int descriptor, Action? whenClosed = null) : UnseekableStream
{
    private bool isClosed;

    public override bool CanRead => descriptor == DescriptorCalls.Input;

    public override bool CanWrite => !CanRead;

    public override int Read(Span<byte> buffer)
    {
        while (!buffer.IsEmpty)
        {
            var length = DescriptorCalls.Read(descriptor, ref MemoryMarshal.GetReference(buffer), buffer.Length);
            if (length >= 0)
            {
                return (int)length;
            }

            WaitOrThrow("Standard input");
        }

        return 0;
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    /// <summary>
    /// Reads in a thread of its own: only input ends a read from a terminal, so a cancelled read leaves its thread behind.
    /// </summary>
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        new(Task.Factory.StartNew(() => Read(buffer.Span), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
            .WaitAsync(cancellationToken));

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        // A reader that has read enough, such as head, closes the pipe.
        while (!buffer.IsEmpty && !isClosed)
        {
            var length = DescriptorCalls.Write(descriptor, ref MemoryMarshal.GetReference(buffer), buffer.Length);
            if (length >= 0)
            {
                buffer = buffer[(int)length..];
            }
            else if (Marshal.GetLastPInvokeError() == DescriptorCalls.BrokenPipe)
            {
                isClosed = true;
                whenClosed?.Invoke();
            }
            else
            {
                WaitOrThrow(descriptor == DescriptorCalls.Output ? "Standard output" : "Standard error");
            }
        }
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Flush()
    {
    }

    // Another program that shares the descriptor may have made it non-blocking.
    private void WaitOrThrow(string name)
    {
        var error = Marshal.GetLastPInvokeError();
        if (error == DescriptorCalls.TryAgain)
        {
            DescriptorCalls.WaitFor(descriptor);
        }
        else if (error != DescriptorCalls.Interrupted)
        {
            throw new IOException($"{name}: {Marshal.GetPInvokeErrorMessage(error)}");
        }
    }
}
