using Grpc.Core;
using Grpc.Core.Interceptors;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Processes.Load;

/// <summary>Drops the progress requests of watches. Debian's etcd responds to them before it has sent the earlier events.</summary>
internal sealed class ProgressRequestFilter : Interceptor
{
    public override AsyncDuplexStreamingCall<TRequest, TResponse> AsyncDuplexStreamingCall<TRequest, TResponse>(
        ClientInterceptorContext<TRequest, TResponse> context, AsyncDuplexStreamingCallContinuation<TRequest, TResponse> continuation)
    {
        var call = continuation(context);
        var requests = new Writer<TRequest>(call.RequestStream);
        return new(requests, call.ResponseStream, call.ResponseHeadersAsync, call.GetStatus, call.GetTrailers, call.Dispose);
    }

    private sealed class Writer<T>(IClientStreamWriter<T> inner) : IClientStreamWriter<T>
    {
        public WriteOptions? WriteOptions { get => inner.WriteOptions; set => inner.WriteOptions = value; }

        public Task WriteAsync(T message) =>
            message is WatchRequest { ProgressRequest: not null } ? Task.CompletedTask : inner.WriteAsync(message);

        public Task CompleteAsync() => inner.CompleteAsync();
    }
}
