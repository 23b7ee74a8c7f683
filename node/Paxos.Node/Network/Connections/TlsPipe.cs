using System.IO.Pipelines;
using System.Net.Security;
using Paxos.Node.Network.Streams;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// The plaintext side of a TLS connection. The web server flushes each response, and its own TLS layer makes a record of each flush. Here
/// a flush only wakes a task, which encrypts all that is ready by then: the responses of one batch share a record and a packet.
/// </summary>
internal sealed class TlsPipe : IDuplexPipe
{
    /// <summary>The maximum plaintext size of one record (RFC 8446, section 5.1).</summary>
    private const int RecordBytes = 16 << 10;

    // An idle connection holds no buffer.
    private static readonly StreamPipeReaderOptions ReaderOptions = new(bufferSize: RecordBytes, leaveOpen: true, useZeroByteReads: true);

    private readonly Pipe output;
    private readonly Task sendLoop;

    public TlsPipe(SslStream stream, TransportStream transport, SendBuffers buffers)
    {
        output = new Pipe(buffers.Plaintext);
        Input = PipeReader.Create(stream, ReaderOptions);
        sendLoop = SendAsync(stream, transport, buffers.RecordBytes);
    }

    public PipeReader Input { get; }

    public PipeWriter Output => output.Writer;

    /// <summary>Sends the rest and <c>close_notify</c>. If the other end does not read, it ends when the connection is aborted.</summary>
    public async Task CloseAsync()
    {
        await Output.CompleteAsync();
        await sendLoop;
        await Input.CompleteAsync();
    }

    private async Task SendAsync(SslStream stream, TransportStream transport, int recordBytes)
    {
        try
        {
            ReadResult read;
            do
            {
                read = await output.Reader.ReadAsync();
                var bytesLeft = read.Buffer.Length;
                foreach (var segment in read.Buffer)
                {
                    for (var start = 0; start < segment.Length; start += recordBytes)
                    {
                        var record = segment[start..Math.Min(segment.Length, start + recordBytes)];
                        bytesLeft -= record.Length;

                        // With small buffers, flush only after the last record (as TCP_CORK does); otherwise each record would wait for the
                        // socket.
                        transport.IsCorked = bytesLeft > 0 && recordBytes < RecordBytes;
                        await stream.WriteAsync(record);
                    }
                }

                output.Reader.AdvanceTo(read.Buffer.End);
            }
            while (!read.IsCompleted);
            await stream.ShutdownAsync();
        }
        catch (Exception failure) when (TransportStream.IsBroken(failure))
        {
            // The connection broke. The web server notices that at its next read or flush.
        }
        finally
        {
            await output.Reader.CompleteAsync();
        }
    }
}
