using System.Buffers;
using System.IO.Pipelines;
using Paxos.Node.Network.Connections;

namespace Paxos.Node.FlowControl.Admission;

/// <summary>Waits for a request's body to arrive in the web server's pipe, without consuming it.</summary>
internal sealed class ArrivingBody(PipeReader body)
{
    /// <summary>The size of a gRPC message's prefix: the compression flag and the length.</summary>
    public const int PrefixBytes = 5;

    private long examined;

    public long Length { get; private set; }

    public (bool IsCompressed, long Length)? Prefix { get; private set; }

    // The message's size with its prefix. Null if it has not started, is compressed, or exceeds the HTTP/2 window.
    private long? SmallBytes => Prefix is (false, <= NodePorts.CallWindowBytes - PrefixBytes and var length) ? PrefixBytes + length : null;

    /// <summary>
    /// Reserves memory for a small gRPC message, and waits for it. Many clients send headers, message and end in a packet each, and a
    /// <see cref="ReceiveDeadline"/> for every such call would add about 3% to the cost of a put.
    /// </summary>
    /// <param name="tick">Ends the wait.</param>
    /// <returns>False if the message is not small, or has not arrived yet.</returns>
    /// <exception cref="Grpc.Core.RpcException">There is no memory.</exception>
    public async ValueTask<bool> TryReceiveSmallAsync(CallReservation reservation, RequestBudget budget, CancellationToken tick)
    {
        var isOver = false;

        // The web server counts a read that a token has cancelled as still waiting, and would later close the connection as too slow.
        using (tick.UnsafeRegister(static reader => ((PipeReader)reader!).CancelPendingRead(), body))
        {
            while (!isOver && !tick.IsCancellationRequested)
            {
                var read = await body.ReadAsync(CancellationToken.None);
                Inspect(read);
                isOver = Advance(read, Prefix is null ? PrefixBytes : SmallBytes + 1 ?? 0);
                if (SmallBytes is { } bytes && reservation.SmallBytes == 0)
                {
                    budget.Resize(reservation, bytes);
                }
            }
        }

        // Clears a cancellation that hit no pending read, or it would cancel the handler's first read.
        if (tick.IsCancellationRequested && body.TryRead(out var last))
        {
            body.AdvanceTo(last.Buffer.Start, last.Buffer.GetPosition(examined));
        }

        return isOver && SmallBytes is not null;
    }

    /// <summary>Waits until <paramref name="length"/> bytes have arrived, or the body has ended.</summary>
    /// <returns>Whether it has ended.</returns>
    /// <exception cref="Grpc.Core.RpcException">The caller is too slow.</exception>
    public async Task<bool> FillAsync(long length, ReceiveDeadline clock)
    {
        while (true)
        {
            var read = await clock.ReadAsync(body, Length, CancellationToken.None);
            Inspect(read);
            if (Advance(read, length))
            {
                return read.IsCompleted;
            }
        }
    }

    private void Inspect(ReadResult read)
    {
        var reader = new SequenceReader<byte>(read.Buffer);
        Length = reader.Length;
        Prefix ??= reader.TryRead(out var flag) && reader.TryReadBigEndian(out int length) ? (flag != 0, (uint)length) : null;
    }

    // The last bytes stay unexamined, or the next reader would wait for more.
    private bool Advance(ReadResult read, long wanted)
    {
        var buffer = read.Buffer;
        var isEnough = read.IsCompleted || Length >= wanted;
        examined = isEnough ? examined : Length;
        body.AdvanceTo(buffer.Start, examined == Length ? buffer.End : buffer.GetPosition(examined));
        return isEnough;
    }
}
