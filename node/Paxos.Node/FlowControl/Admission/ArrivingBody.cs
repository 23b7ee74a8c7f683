using System.Buffers;
using System.IO.Pipelines;
using Paxos.Node.Network.Connections;

namespace Paxos.Node.FlowControl.Admission;

/// <summary>
/// Lets admission control learn a request's size and wait for its body, while leaving all bytes in the web server's pipe for the handler.
/// </summary>
/// <remarks>
/// Bytes are only marked as examined, never consumed. A pipe's next read waits until there are bytes beyond the examined ones, so this
/// class marks everything while it wants more, and leaves the newest bytes unmarked once it has enough.
/// </remarks>
internal sealed class ArrivingBody(PipeReader body)
{
    /// <summary>The size of a gRPC message's prefix: the compression flag and the length.</summary>
    public const int PrefixBytes = 5;

    private long examinedBytes;

    /// <summary>The number of bytes received so far.</summary>
    public long Length { get; private set; }

    public (bool IsCompressed, long Length)? Prefix { get; private set; }

    // The message's size with its prefix. Null if it has not started, is compressed, or exceeds the HTTP/2 window.
    private long? SmallMessageBytes =>
        Prefix is (false, <= NodePorts.CallWindowBytes - PrefixBytes and var length) ? PrefixBytes + length : null;

    /// <summary>
    /// Reserves memory for a small gRPC message, and waits for it. Many clients send headers, message and end in a packet each, and a
    /// <see cref="ReceiveDeadline"/> for every such call would add about 3% to the cost of a put.
    /// </summary>
    /// <param name="tick">A shared timer's token; its cancellation stops the wait.</param>
    /// <returns>False if the message is not small, or has not arrived yet.</returns>
    /// <exception cref="Grpc.Core.RpcException">There is no memory.</exception>
    public async ValueTask<bool> TryReceiveSmallAsync(CallReservation reservation, RequestBudget budget, CancellationToken tick)
    {
        var isDoneWaiting = false;

        // The web server counts a read that a token has cancelled as still waiting, and would later close the connection as too slow.
        using (tick.UnsafeRegister(static reader => Interrupt((PipeReader)reader!), body))
        {
            while (!isDoneWaiting && !tick.IsCancellationRequested)
            {
                var read = await body.ReadAsync(CancellationToken.None);
                UpdateLengthAndPrefix(read);

                // Wait for the prefix, then for one byte more than the message, which means until the body ends. Do not wait for a message
                // that is not small.
                isDoneWaiting = MarkExamined(read, Prefix is null ? PrefixBytes : SmallMessageBytes + 1 ?? 0);
                if (SmallMessageBytes is { } bytes && reservation.SmallBytes == 0)
                {
                    budget.Resize(reservation, bytes);
                }
            }
        }

        // Clears a cancellation that hit no pending read, or it would cancel the handler's first read.
        if (tick.IsCancellationRequested && body.TryRead(out var lastRead))
        {
            body.AdvanceTo(lastRead.Buffer.Start, lastRead.Buffer.GetPosition(examinedBytes));
        }

        return isDoneWaiting && SmallMessageBytes is not null;
    }

    /// <summary>Waits until <paramref name="length"/> bytes have arrived, or the body has ended.</summary>
    /// <returns>Whether it has ended.</returns>
    /// <exception cref="Grpc.Core.RpcException">The caller is too slow.</exception>
    public async Task<bool> FillAsync(long length, ReceiveDeadline deadline)
    {
        while (true)
        {
            var read = await deadline.ReadAsync(body, Length, CancellationToken.None);
            UpdateLengthAndPrefix(read);
            if (MarkExamined(read, length))
            {
                return read.IsCompleted;
            }
        }
    }

    // Runs on the timer's thread, where an exception would end the process.
    private static void Interrupt(PipeReader body)
    {
        try
        {
            body.CancelPendingRead();
        }
#pragma warning disable CA1031 // The reader of an aborted request throws whatever has aborted it.
        catch (Exception)
#pragma warning restore CA1031
        {
            // The pending read ends with the same error, and reports it.
        }
    }

    private void UpdateLengthAndPrefix(ReadResult read)
    {
        var reader = new SequenceReader<byte>(read.Buffer);
        Length = reader.Length;
        Prefix ??= reader.TryRead(out var flag) && reader.TryReadBigEndian(out int length) ? (flag != 0, (uint)length) : null;
    }

    // Returns whether enough has arrived. If so, the newest bytes stay unexamined, or the handler's first read would wait for more.
    private bool MarkExamined(ReadResult read, long requiredBytes)
    {
        var buffer = read.Buffer;
        var isEnough = read.IsCompleted || Length >= requiredBytes;
        examinedBytes = isEnough ? examinedBytes : Length;
        body.AdvanceTo(buffer.Start, examinedBytes == Length ? buffer.End : buffer.GetPosition(examinedBytes));
        return isEnough;
    }
}
