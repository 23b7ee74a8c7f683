using System.Buffers;
using System.IO.Pipelines;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Grpc.Core;

namespace Paxos.Node.ClientApi.Http;

/// <summary>Reads messages from a request's body, one after another, as long as the caller sends.</summary>
internal sealed class JsonStreamReader<TMessage>(PipeReader body, MessageDescriptor type) : IAsyncStreamReader<TMessage>
    where TMessage : class
{
    /// <summary>
    /// The size limit of one message. It is small because a request on an etcd stream has at most two keys, and no value.
    /// </summary>
    public const int StreamMessageBytesMax = 64 << 10;

    private TMessage? current;

    public TMessage Current => current ?? throw new InvalidOperationException("MoveNext has not read a message.");

    public async Task<bool> MoveNext(CancellationToken cancellationToken)
    {
        while (true)
        {
            var read = await body.ReadAsync(cancellationToken);
            var unparsed = read.Buffer;
            var examined = unparsed.End;
            try
            {
                if (JsonMessages.TryTake(ref unparsed, read.IsCompleted, out var value))
                {
                    current = (TMessage)JsonMessages.Parse(value, type);
                    examined = unparsed.Start;
                    return true;
                }

                if (unparsed.Length > StreamMessageBytesMax)
                {
                    throw new RpcException(new Status(
                        StatusCode.InvalidArgument,
                        $"A stream's message exceeds the limit of {StreamMessageBytesMax} bytes."));
                }
            }
            finally
            {
                // Also after an invalid message, because the server reads the rest of the body before it responds.
                body.AdvanceTo(unparsed.Start, examined);
            }

            if (read.IsCompleted)
            {
                return false;
            }
        }
    }
}

/// <summary>Writes one message a line, each in <c>result</c>, as etcd's gateway does.</summary>
internal sealed class JsonStreamWriter<TMessage>(HttpResponse response) : IServerStreamWriter<TMessage>
    where TMessage : class
{
    public WriteOptions? WriteOptions { get; set; }

    public Task WriteAsync(TMessage message) => WriteAsync(message, response.HttpContext.RequestAborted);

    public async Task WriteAsync(TMessage message, CancellationToken cancellationToken)
    {
        response.BodyWriter.Write("{\"result\":"u8);
        response.BodyWriter.Write(JsonMessages.ToUtf8((IMessage)message).Span);
        response.BodyWriter.Write("}\n"u8);
        await response.BodyWriter.FlushAsync(cancellationToken);
    }
}
