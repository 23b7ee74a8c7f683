using Grpc.Core;

namespace Paxos.Node.Network;

/// <summary>Collects the methods and handlers of a service for <see cref="GrpcMethodProvider{TService}"/>, in the same order.</summary>
internal sealed class UntypedMethods : ServiceBinderBase
{
    public List<Method<object, object>> Methods { get; } = [];

    public List<Delegate> Handlers { get; } = [];

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, UnaryServerMethod<TRequest, TResponse>? handler) =>
        Add(method, new UnaryServerMethod<object, object>((request, call) => AsUntypedAsync(handler!((TRequest)request, call))));

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, ClientStreamingServerMethod<TRequest, TResponse>? handler) =>
        Add(method, new ClientStreamingServerMethod<object, object>((requests, call) =>
            AsUntypedAsync(handler!(new TypedReader<TRequest>(requests), call))));

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, ServerStreamingServerMethod<TRequest, TResponse>? handler) =>
        Add(method, new ServerStreamingServerMethod<object, object>((request, responses, call) =>
            handler!((TRequest)request, responses, call)));

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, DuplexStreamingServerMethod<TRequest, TResponse>? handler) =>
        Add(method, new DuplexStreamingServerMethod<object, object>((requests, responses, call) =>
            handler!(new TypedReader<TRequest>(requests), responses, call)));

    private static async Task<object> AsUntypedAsync<TResponse>(Task<TResponse> response)
        where TResponse : class => await response;

    private static Marshaller<object> AsUntyped<TMessage>(Marshaller<TMessage> typed)
        where TMessage : class =>
        new((message, context) => typed.ContextualSerializer((TMessage)message, context), typed.ContextualDeserializer);

    private void Add<TRequest, TResponse>(Method<TRequest, TResponse> typed, Delegate handler)
        where TRequest : class
        where TResponse : class
    {
        var requests = AsUntyped(typed.RequestMarshaller);
        Methods.Add(new(typed.Type, typed.ServiceName, typed.Name, requests, AsUntyped(typed.ResponseMarshaller)));
        Handlers.Add(handler);
    }

    private sealed class TypedReader<TRequest>(IAsyncStreamReader<object> requests) : IAsyncStreamReader<TRequest>
    {
        public TRequest Current => (TRequest)requests.Current;

        public Task<bool> MoveNext(CancellationToken cancellationToken) => requests.MoveNext(cancellationToken);
    }
}
