using System.Buffers;
using Google.Protobuf;
using Grpc.AspNetCore.Server;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Network;

/// <summary>Refuses as invalid a request that gRPC's server cannot read, and would end as UNKNOWN with no reason.</summary>
internal static class UnreadableRequests
{
    private static readonly HandlerStart Started = new();

    /// <summary>The refusal of bytes that the parser does not take.</summary>
    public static RpcException Refuse(IMethod method, ReadOnlySequence<byte> message, InvalidProtocolBufferException failure) =>
        (method.ServiceName == KV.Descriptor.FullName && method.Name == nameof(KV.KVBase.Txn)
            ? TransactionDepth.FindRefusal(TransactionDepth.OfProtobuf(message.ToArray()))
            : null)
        ?? Refuse(method.Name, failure.Message);

    public static RpcException Refuse(string method, string reason) => new(new Status(
        StatusCode.InvalidArgument,
        $"A request to {method} must be its protobuf message in gRPC's framing. This one cannot be read: {reason.TrimEnd('.')}. "
            + "Check the client, and any proxy before this node."));

    /// <summary>How the server reports a wrong flag, damaged compression, and a length above 2 GiB.</summary>
    /// <remarks>Only its text tells the last from a broken connection.</remarks>
    public static bool IsFraming(Exception failure) => failure is InvalidDataException
        || (failure is IOException && failure.Message.StartsWith("Message too large", StringComparison.Ordinal));

    /// <summary>Notes that a call's handler runs, so that its failures are not blamed on the request.</summary>
    public static ServerCallContext OnStarted(ServerCallContext call)
    {
        call.GetHttpContext().Features.Set(Started);
        return call;
    }

    /// <summary>Middleware for the framing of a call's only request, which the server reads before it calls any code of ours.</summary>
    public static async Task InvokeAsync(HttpContext http, RequestDelegate next)
    {
        await next(http);
        if (http.Features.Get<IServerCallContextFeature>()?.ServerCallContext is { } call && !http.Response.HasStarted
            && call.Status.DebugException is { } failure && IsFraming(failure) && http.Features.Get<HandlerStart>() is null)
        {
            GrpcHeaders.WriteFailure(http.Response, Refuse(call.Method.Split('/')[^1], failure.Message));
        }
    }

    private sealed class HandlerStart;
}
