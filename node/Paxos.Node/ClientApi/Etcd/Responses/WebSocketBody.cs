using System.Buffers;
using System.IO.Pipelines;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Http.Features;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// The body of a response on a WebSocket. Each line is one frame, because some clients take each frame for a JSON document. It holds only
/// what was written since the last flush.
/// </summary>
/// <param name="abort">Cancelled when the socket fails, to abort everything that waits on it.</param>
internal sealed class WebSocketBody(WebSocket socket, FramedSocket frames, CancellationTokenSource abort)
    : PipeWriter, IHttpResponseBodyFeature
{
    private const int BufferBytesMin = 8 << 10;

    private byte[] buffer = [];
    private int length;

    /// <summary>The length of the line that begins next, without its end. It must be set for a line that is flushed in parts.</summary>
    public long LineBytes { get; set; }

    public Stream Stream => AsStream(leaveOpen: true);

    public PipeWriter Writer => this;

    public static bool IsBroken(Exception failure) => failure is WebSocketException or OperationCanceledException or IOException;

    public override Memory<byte> GetMemory(int sizeHint = 0)
    {
        if (length + Math.Max(1, sizeHint) is var needed && needed > buffer.Length)
        {
            var larger = ArrayPool<byte>.Shared.Rent(Math.Max(needed, BufferBytesMin));
            buffer.AsSpan(0, length).CopyTo(larger);
            ArrayPool<byte>.Shared.Return(buffer);
            buffer = larger;
        }

        return buffer.AsMemory(length);
    }

    public override Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

    public override void Advance(int bytes) => length += bytes;

    public override async ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
    {
        try
        {
            for (var rest = buffer.AsMemory(0, length); !rest.IsEmpty;)
            {
                var newline = rest.Span.IndexOf((byte)'\n');
                var part = newline < 0 ? rest : rest[..newline];
                var frameBytes = Math.Max(part.Length, newline < 0 ? LineBytes : 0);
                await (part.IsEmpty ? ValueTask.CompletedTask : frames.WritePartAsync(part, frameBytes, cancellationToken));
                rest = newline < 0 ? default : rest[(newline + 1)..];
            }
        }
        catch (Exception failure) when (IsBroken(failure))
        {
            await abort.CancelAsync();
        }

        ArrayPool<byte>.Shared.Return(buffer);
        buffer = [];
        length = 0;
        return new FlushResult(isCanceled: false, isCompleted: abort.IsCancellationRequested);
    }

    /// <summary>Begins the closing handshake, which cannot follow a half-written frame.</summary>
    public async Task CloseAsync()
    {
        await FlushAsync(abort.Token);
        await (frames.IsInFrame ? abort.CancelAsync() : socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, abort.Token));
    }

    public Task StartAsync(CancellationToken cancellationToken = default) => Task.CompletedTask;

    public void DisableBuffering()
    {
        // Every flush is sent.
    }

    Task IHttpResponseBodyFeature.CompleteAsync() => CloseAsync();

    public override void CancelPendingFlush() => throw new NotSupportedException();

    public override void Complete(Exception? exception = null) => throw new NotSupportedException();

    public Task SendFileAsync(string path, long offset, long? count, CancellationToken cancellationToken = default) =>
        throw new NotSupportedException();
}
