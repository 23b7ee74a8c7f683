using System.Buffers;
using System.IO.Pipelines;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.ClientApi.Http;

/// <summary>
/// Reads and writes the uncompressed messages of a <c>LeaseKeepAlive</c> call on the web server's pipes. Malformed input gets the same
/// status code as from gRPC's handler.
/// </summary>
internal sealed class KeepAliveStream(HttpContext http, int messageBytesMax)
    : IAsyncStreamReader<LeaseKeepAliveRequest>, IServerStreamWriter<LeaseKeepAliveResponse>
{
    private readonly PipeReader body = http.Request.BodyReader;
    private LeaseKeepAliveRequest? current;

    public LeaseKeepAliveRequest Current => current ?? throw new InvalidOperationException("MoveNext has not read a message.");

    public WriteOptions? WriteOptions { get; set; }

    public async Task<bool> MoveNext(CancellationToken cancellationToken)
    {
        current = null;
        while (current is null)
        {
            var read = await body.ReadAsync(cancellationToken);
            if (read is { IsCompleted: true, Buffer.IsEmpty: true })
            {
                // No AdvanceTo: etcd's client resets the stream right after closing it, and then that would throw, which is slow.
                return false;
            }

            var rest = read.Buffer;
            try
            {
                current = TryParse(ref rest);
            }
            finally
            {
                body.AdvanceTo(rest.Start, current is null ? rest.End : rest.Start);
            }

            if (current is null && read.IsCompleted)
            {
                throw Failure(StatusCode.Internal, "The stream ended in the middle of a message.");
            }
        }

        return true;
    }

    public Task WriteAsync(LeaseKeepAliveResponse message) => WriteAsync(message, CancellationToken.None);

    public async Task WriteAsync(LeaseKeepAliveResponse message, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        await http.Response.StartAsync(cancellationToken);
        KvFastPath.Write(http.Response, message);
        await http.Response.BodyWriter.FlushAsync(cancellationToken);
    }

    private static RpcException Failure(StatusCode code, string text) => new(new Status(code, text));

    // Removes the first message from the bytes; null if it is incomplete.
    private LeaseKeepAliveRequest? TryParse(ref ReadOnlySequence<byte> bytes)
    {
        var reader = new SequenceReader<byte>(bytes);
        if (!reader.TryRead(out var flag) || !reader.TryReadBigEndian(out int length))
        {
            return null;
        }

        if (flag != 0)
        {
            throw Failure(
                flag == 1 ? StatusCode.Internal : StatusCode.InvalidArgument,
                $"A message's compression flag must be 0 in a call without grpc-encoding. It is {flag}.");
        }

        if ((uint)length > messageBytesMax)
        {
            throw Failure(StatusCode.ResourceExhausted, $"A message must have at most {messageBytesMax} bytes. It has {(uint)length}.");
        }

        if (!reader.TryReadExact(length, out var message))
        {
            return null;
        }

        bytes = reader.UnreadSequence;
        try
        {
            return LeaseKeepAliveRequest.Parser.ParseFrom(message);
        }
        catch (InvalidProtocolBufferException failure)
        {
            throw Failure(StatusCode.InvalidArgument, $"The message is not a LeaseKeepAliveRequest. {failure.Message}");
        }
    }
}
