using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Lets the caller close a connection that the web server has ended. The server sends GOAWAY and would close the socket at once; the
/// callers of requests that were on their way could not know whether these were executed. While the connection stays open, GOAWAY tells
/// them that the requests were not executed (RFC 9113, section 6.8), and gRPC clients repeat them at another node.
/// </summary>
internal static class LingeringClose
{
    /// <summary>How long to wait for the caller to close: many round trips, but short compared with the shutdown timeout.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(500);

    /// <summary>Connection middleware that waits for the caller after <paramref name="next"/> has finished.</summary>
    public static ConnectionDelegate Wrap(ConnectionDelegate next) => async connection =>
    {
        var transport = connection.Transport;
        connection.Transport = new NonClosingPipe(transport);
        await next(connection);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(connection.ConnectionClosed);
        deadline.CancelAfter(Timeout);
        try
        {
            await transport.Input.CopyToAsync(Stream.Null, deadline.Token);
        }
        catch (Exception end) when (end is OperationCanceledException or IOException or InvalidOperationException)
        {
            // The caller did not close the connection in time, or it broke.
        }

        connection.Transport = transport;
    };

    /// <summary>The server may complete both directions of this pipe without closing the connection.</summary>
    private sealed class NonClosingPipe(IDuplexPipe transport) : IDuplexPipe
    {
        public PipeReader Input { get; } = new NonClosingReader(transport.Input);

        public PipeWriter Output { get; } = new NonClosingWriter(transport.Output);
    }

    private sealed class NonClosingReader(PipeReader reader) : PipeReader
    {
        public override ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default) =>
            reader.ReadAsync(cancellationToken);

        public override bool TryRead(out ReadResult result) => reader.TryRead(out result);

        public override void AdvanceTo(SequencePosition consumed) => reader.AdvanceTo(consumed);

        public override void AdvanceTo(SequencePosition consumed, SequencePosition examined) => reader.AdvanceTo(consumed, examined);

        public override void CancelPendingRead() => reader.CancelPendingRead();

        public override void Complete(Exception? exception = null)
        {
            // The middleware reads and drops the rest after the server has finished.
        }
    }

    private sealed class NonClosingWriter(PipeWriter writer) : PipeWriter
    {
        public override bool CanGetUnflushedBytes => writer.CanGetUnflushedBytes;

        public override long UnflushedBytes => writer.UnflushedBytes;

        public override Memory<byte> GetMemory(int sizeHint = 0) => writer.GetMemory(sizeHint);

        public override Span<byte> GetSpan(int sizeHint = 0) => writer.GetSpan(sizeHint);

        public override void Advance(int bytes) => writer.Advance(bytes);

        public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default) =>
            writer.FlushAsync(cancellationToken);

        public override ValueTask<FlushResult> WriteAsync(ReadOnlyMemory<byte> source, CancellationToken cancellationToken = default) =>
            writer.WriteAsync(source, cancellationToken);

        public override void CancelPendingFlush() => writer.CancelPendingFlush();

        public override void Complete(Exception? exception = null)
        {
            // The socket is closed when the middleware ends.
        }
    }
}
