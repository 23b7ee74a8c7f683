using System.Buffers;
using System.IO.Pipelines;
using Paxos.Node.Network.Connections;

namespace Paxos.Node.FlowControl.Admission;

/// <summary>Lets the body of one request arrive in the web server's pipe, and consumes none of it.</summary>
internal sealed class ArrivingBody(PipeReader body)
{
    /// <summary>Whether a message of gRPC is compressed, and its length.</summary>
    public const int PrefixBytes = 5;

    private long examined;

    public long Length { get; private set; }

    public (bool IsCompressed, long Length)? Prefix { get; private set; }

    // With its prefix. Null for a message that has not begun, is compressed, or is longer than a window.
    private long? SmallBytes => Prefix is (false, <= NodePorts.CallWindowBytes - PrefixBytes and var length) ? PrefixBytes + length : null;

    /// <summary>
    /// Takes the room of a small message of gRPC, and waits for it. Many clients send headers, message and end in a packet each, and an
    /// <see cref="ReceiveDeadline"/> for every such call would cost a thirtieth of a put.
    /// </summary>
    /// <param name="tick">Ends the wait.</param>
    /// <returns>False if the message is not small, or has not arrived yet.</returns>
    /// <exception cref="Grpc.Core.RpcException">There is no room.</exception>
    public async ValueTask<bool> TryReceiveSmallAsync(CallReservation room, RequestBudget budget, CancellationToken tick)
    {
        var isOver = false;

        // The web server counts a read that a token has cancelled as still waiting, and would later close the connection as too slow.
        using (tick.UnsafeRegister(static reader => ((PipeReader)reader!).CancelPendingRead(), body))
        {
            while (!isOver && !tick.IsCancellationRequested)
            {
                var read = await body.ReadAsync(CancellationToken.None);
                Look(read);
                isOver = Advance(read, Prefix is null ? PrefixBytes : SmallBytes + 1 ?? 0);
                if (SmallBytes is { } bytes && room.SmallBytes == 0)
                {
                    budget.Resize(room, bytes);
                }
            }
        }

        // A tick that found no read must not cancel the handler's.
        if (tick.IsCancellationRequested && body.TryRead(out var last))
        {
            body.AdvanceTo(last.Buffer.Start, last.Buffer.GetPosition(examined));
        }

        return isOver && SmallBytes is not null;
    }

    /// <summary>Waits until so many bytes are there, or the body has ended.</summary>
    /// <returns>Whether it has ended.</returns>
    /// <exception cref="Grpc.Core.RpcException">The caller is too slow.</exception>
    public async Task<bool> FillAsync(long length, ReceiveDeadline clock)
    {
        while (true)
        {
            var read = await clock.ReadAsync(body, Length, CancellationToken.None);
            Look(read);
            if (Advance(read, length))
            {
                return read.IsCompleted;
            }
        }
    }

    private void Look(ReadResult read)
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
