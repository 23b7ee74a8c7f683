using System.Reflection;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>Calls every gRPC method of a client port.</summary>
internal static class AllMethods
{
    private static readonly Marshaller<byte[]> Raw = new(bytes => bytes, bytes => bytes);

    // Every service that the program has, so that a new one is tried without being named here.
    public static MethodDescriptor[] Methods { get; } =
    [
        .. typeof(KV).Assembly.GetTypes()
            .Select(type => type.GetProperty("Descriptor", BindingFlags.Public | BindingFlags.Static)?.GetValue(null))
            .OfType<ServiceDescriptor>()
            .Where(service => service.Name is not ("Peer" or "Admin" or "RescueSource" or "Reports" or "ArchivedCredentials"))
            .SelectMany(service => service.Methods),
    ];

    public static async Task<string[]> FindUnrefusedAsync(GrpcChannel channel, Metadata caller, string refusal)
    {
        // A call that needs a quorum comes first: the others pass at a node that has not heard of users while its learner is slow.
        var first = Methods.Single(method => method.Name == "MemberAdd");
        string?[] found = [await TryAsync(first), .. await Task.WhenAll(Methods.Where(method => method != first).Select(TryAsync))];
        return [.. found.OfType<string>().Order(StringComparer.Ordinal)];

        async Task<string?> TryAsync(MethodDescriptor method) =>
            (await CallAsync(channel, method, caller)).Contains(refusal, StringComparison.Ordinal)
                ? null
                : $"{method.Service.Name}.{method.Name}";
    }

    // On the wire every kind of method takes one request and gives a first response in the same way.
    private static async Task<string> CallAsync(GrpcChannel channel, MethodDescriptor method, Metadata caller)
    {
        using var call = channel.CreateCallInvoker().AsyncServerStreamingCall(
            new Method<byte[], byte[]>(MethodType.ServerStreaming, method.Service.FullName, method.Name, Raw, Raw),
            host: null,
            new CallOptions(caller, DateTime.UtcNow + ProcessCluster.Timeout),
            WithKeys(method.InputType).ToByteArray());
        try
        {
            await call.ResponseStream.MoveNext();
            return method.Name == "Watch" ? WatchResponse.Parser.ParseFrom(call.ResponseStream.Current).CancelReason : "answered";
        }
        catch (RpcException failure)
        {
            return failure.Status.Detail;
        }
    }

    private static IMessage WithKeys(MessageDescriptor type)
    {
        var message = type.Parser.ParseFrom(ByteString.Empty);
        foreach (var field in type.Fields.InFieldNumberOrder().Where(field => field.Name is "key" or "leader" or "create_request"))
        {
            field.Accessor.SetValue(message, field.FieldType == FieldType.Message ? WithKeys(field.MessageType) : ByteString.CopyFrom(1));
        }

        return message;
    }
}
