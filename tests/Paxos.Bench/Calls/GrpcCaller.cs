using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Calls;

/// <summary>Calls by gRPC. Messages stay bytes, so that the client leaves the cores to the members.</summary>
internal sealed class GrpcCaller(EndpointChannel channel, string? token, CallShape shape, CallStep[] steps) : ICaller
{
    private static readonly Marshaller<byte[]> Bytes = Marshallers.Create(bytes => bytes, bytes => bytes);

    private readonly CallInvoker invoker = channel.Invoker;
    private readonly CallOptions options = new(token is null ? null : new Metadata { { "token", token } });
    private readonly (Method<byte[], byte[]> Method, byte[] Request)[] requests =
        [.. steps.Select(step => (ToMethod(step, shape), step.Request.ToByteArray()))];

    private AsyncDuplexStreamingCall<byte[], byte[]>? stream;

    public async Task CallAsync()
    {
        foreach (var (index, (method, request)) in requests.Index())
        {
            if (shape == CallShape.Unary)
            {
                await invoker.AsyncUnaryCall(method, host: null, options, request);
            }
            else if (shape == CallShape.Download)
            {
                using var download = invoker.AsyncServerStreamingCall(method, host: null, options, request);
                await download.ResponseStream.ReadAllAsync().CountAsync();
            }
            else
            {
                stream ??= invoker.AsyncDuplexStreamingCall(method, host: null, options);
                await stream.RequestStream.WriteAsync(request);
                Check(steps[index], await stream.ResponseStream.MoveNext() ? stream.ResponseStream.Current : null);
            }
        }

        if (shape == CallShape.NewStream)
        {
            Dispose();
        }
    }

    public void Dispose()
    {
        stream?.Dispose();
        stream = null;
    }

    // A refused watch does not end its stream.
    private static void Check(CallStep step, byte[]? response)
    {
        var isNewWatch = step.Request is WatchRequest { CreateRequest: not null };
        if (response is null || (isNewWatch && WatchResponse.Parser.ParseFrom(response).Canceled))
        {
            throw new InvalidOperationException($"{step.Method} has ended or refused {step.Request}.");
        }
    }

    private static Method<byte[], byte[]> ToMethod(CallStep step, CallShape shape)
    {
        var type = shape switch
        {
            CallShape.Unary => MethodType.Unary,
            CallShape.Download => MethodType.ServerStreaming,
            _ => MethodType.DuplexStreaming,
        };
        return new(type, step.Method.Split('/')[0], step.Method.Split('/')[1], Bytes, Bytes);
    }
}
