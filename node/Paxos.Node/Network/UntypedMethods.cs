using Google.Protobuf;
using Grpc.Core;

namespace Paxos.Node.Network;

/// <summary>Collects the methods and handlers of a service for <see cref="GrpcMethodProvider{TService}"/>, in the same order.</summary>
internal sealed class UntypedMethods : ServiceBinderBase
{
    public List<Method<object, object>> Methods { get; } = [];

    public List<Delegate> Handlers { get; } = [];

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, UnaryServerMethod<TRequest, TResponse>? handler) =>
        Add(method, new UnaryServerMethod<object, object>((request, call) =>
            AsUntypedAsync(handler!((TRequest)request, UnreadableRequests.OnStarted(call)))));

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, ClientStreamingServerMethod<TRequest, TResponse>? handler) =>
        Add(method, new ClientStreamingServerMethod<object, object>((requests, call) =>
            AsUntypedAsync(handler!(new TypedReader<TRequest>(requests, method.Name), UnreadableRequests.OnStarted(call)))));

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, ServerStreamingServerMethod<TRequest, TResponse>? handler) =>
        Add(method, new ServerStreamingServerMethod<object, object>((request, responses, call) =>
            handler!((TRequest)request, responses, UnreadableRequests.OnStarted(call))));

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, DuplexStreamingServerMethod<TRequest, TResponse>? handler) =>
        Add(method, new DuplexStreamingServerMethod<object, object>((requests, responses, call) =>
            handler!(new TypedReader<TRequest>(requests, method.Name), responses, UnreadableRequests.OnStarted(call))));

    private static async Task<object> AsUntypedAsync<TResponse>(Task<TResponse> response)
        where TResponse : class => await response;

    private static Marshaller<object> AsUntyped<TMessage>(Marshaller<TMessage> typed)
        where TMessage : class =>
        new((message, context) => typed.ContextualSerializer((TMessage)message, context), typed.ContextualDeserializer);

    private static Func<DeserializationContext, object> Refusing(IMethod method, Func<DeserializationContext, object> parse) => message =>
    {
        try
        {
            return parse(message);
        }
        catch (InvalidProtocolBufferException failure)
        {
            throw UnreadableRequests.Refuse(method, message.PayloadAsReadOnlySequence(), failure);
        }
    };

    private void Add<TRequest, TResponse>(Method<TRequest, TResponse> typed, Delegate handler)
        where TRequest : class
        where TResponse : class
    {
        var requests = AsUntyped(typed.RequestMarshaller);
        requests = new(requests.ContextualSerializer, Refusing(typed, requests.ContextualDeserializer));
        Methods.Add(new(typed.Type, typed.ServiceName, typed.Name, requests, AsUntyped(typed.ResponseMarshaller)));
        Handlers.Add(handler);
    }

    private sealed class TypedReader<TRequest>(IAsyncStreamReader<object> requests, string method) : IAsyncStreamReader<TRequest>
    {
        // A link refuses wrong framing by itself, which saves a task for each frame between nodes.
        private readonly bool isLink = typeof(TRequest) == typeof(Protos.Frame);

        public TRequest Current => (TRequest)requests.Current;

        public Task<bool> MoveNext(CancellationToken cancellationToken) =>
            requests.MoveNext(cancellationToken) is var next && (isLink || next.IsCompletedSuccessfully) ? next : AwaitAsync(next);

        private async Task<bool> AwaitAsync(Task<bool> next)
        {
            try
            {
                return await next;
            }
            catch (Exception failure) when (UnreadableRequests.IsFraming(failure))
            {
                throw UnreadableRequests.Refuse(method, failure.Message);
            }
        }
    }
}
