using System.Buffers.Binary;
using System.Threading.Channels;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Node.Network.Streams;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// The connection below a WebSocket, on which one frame can be written in parts. .NET's WebSocket needs a whole frame in memory, so it
/// only receives, and sends the control frames.
/// </summary>
internal sealed class FramedSocket(IHttpUpgradeFeature upgrade) : DuplexStream, IHttpUpgradeFeature
{
    private const byte FinalText = 0x81;

    // Full while a frame is being written, so that no pong lands inside a response.
    private readonly Channel<bool> turn = Channel.CreateBounded<bool>(1);
    private Stream connection = Null;
    private long missingBytes;

    public bool IsInFrame => missingBytes != 0;

    public bool IsUpgradableRequest => upgrade.IsUpgradableRequest;

    public async Task<Stream> UpgradeAsync()
    {
        connection = await upgrade.UpgradeAsync();
        return this;
    }

    /// <summary>Writes the next part of a text frame, and begins a frame of <paramref name="frameBytes"/> if none is open.</summary>
    public async ValueTask WritePartAsync(ReadOnlyMemory<byte> part, long frameBytes, CancellationToken cancellationToken)
    {
        if (!IsInFrame)
        {
            await turn.Writer.WriteAsync(true, cancellationToken);
            missingBytes = frameBytes;
            await connection.WriteAsync(FormatHeader(frameBytes), cancellationToken);
        }

        await connection.WriteAsync(part, cancellationToken);
        missingBytes -= part.Length;
        _ = IsInFrame || turn.Reader.TryRead(out _);
    }

    /// <summary>Writes a whole control frame.</summary>
    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        await turn.Writer.WriteAsync(true, cancellationToken);
        await connection.WriteAsync(buffer, cancellationToken);
        turn.Reader.TryRead(out _);
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        connection.ReadAsync(buffer, cancellationToken);

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        turn.Writer.TryComplete(new OperationCanceledException());
        base.Dispose(disposing);
    }

    // RFC 6455, section 5.2.
    private static byte[] FormatHeader(long length)
    {
        var digits = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(digits, length);
        return length < 126 ? [FinalText, digits[^1]] : length < 1 << 16 ? [FinalText, 126, .. digits[^2..]] : [FinalText, 127, .. digits];
    }
}
