using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;
using static System.Diagnostics.CodeAnalysis.DynamicallyAccessedMemberTypes;

namespace Paxos.Node.Network;

/// <summary>
/// Gives gRPC's server the methods of a service, all with messages of the type <see cref="object"/>. For each pair of message types, the
/// native runtime would otherwise build hundreds of generic types at the start, and keep them.
/// </summary>
/// <typeparam name="TService">A singleton.</typeparam>
internal sealed class GrpcMethodProvider<[DynamicallyAccessedMembers(PublicConstructors | PublicMethods | NonPublicMethods)] TService>
    : IServiceMethodProvider<TService>
    where TService : class
{
    private UntypedMethods? bound;

    public void OnServiceMethodDiscovery(ServiceMethodProviderContext<TService> context)
    {
        foreach (var (index, method) in Bind(service: null).Methods.Index())
        {
            Add(context, method, index);
        }
    }

    private static UntypedMethods Bind(TService? service)
    {
        var methods = new UntypedMethods();
        var generated = typeof(TService).GetCustomAttribute<BindServiceMethodAttribute>()!;
        generated.BindType.GetMethod(generated.BindMethodName, [typeof(ServiceBinderBase), typeof(TService)])!
            .Invoke(null, [methods, service]);
        return methods;
    }

    // The native compiler of .NET 10 fails when it inlines these calls with known message types.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Add<TMessage>(ServiceMethodProviderContext<TService> context, Method<TMessage, TMessage> method, int index)
        where TMessage : class
    {
        switch (method.Type)
        {
            case MethodType.Unary:
                context.AddUnaryMethod(method, [], (service, request, call) =>
                    ((UnaryServerMethod<TMessage, TMessage>)FindHandler(service, index))(request, call));
                break;
            case MethodType.ClientStreaming:
                context.AddClientStreamingMethod(method, [], (service, requests, call) =>
                    ((ClientStreamingServerMethod<TMessage, TMessage>)FindHandler(service, index))(requests, call));
                break;
            case MethodType.ServerStreaming:
                context.AddServerStreamingMethod(method, [], (service, request, responses, call) =>
                    ((ServerStreamingServerMethod<TMessage, TMessage>)FindHandler(service, index))(request, responses, call));
                break;
            default:
                context.AddDuplexStreamingMethod(method, [], (service, requests, responses, call) =>
                    ((DuplexStreamingServerMethod<TMessage, TMessage>)FindHandler(service, index))(requests, responses, call));
                break;
        }
    }

    // Not before the first call, because the reflection service lists the endpoints when it is created.
    private Delegate FindHandler(TService service, int index) => (bound ??= Bind(service)).Handlers[index];
}
