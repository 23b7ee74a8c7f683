using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Network;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.ClientApi.Http;

/// <summary>
/// A fast path for common calls of etcd's KV service, which bypasses routing and gRPC's handler, context and timer. It calls the same
/// service, so all rules and permissions apply. It handles a request only if that is one short, uncompressed, well-formed message. Any
/// other goes to gRPC's handler untouched, so the protocol's limits and errors stay in one place.
/// </summary>
internal sealed class KvFastPath(
    KvService service, RequestAdmission admission, NodeMeters meters, SlowCallLog slowCalls, TimeProvider timeProvider) : ServiceBinderBase
{
    // For larger requests, copying costs more than gRPC's handler.
    private const int FastPathBytesMax = 32 << 10;

    private readonly Dictionary<string, Func<HttpContext, RequestDelegate, Task>> handlersByPath = new(StringComparer.Ordinal);

    /// <summary>Middleware before the routing.</summary>
    public RequestDelegate Wrap(RequestDelegate next)
    {
        KV.BindService(this, service);
        return http => handlersByPath.TryGetValue(http.Request.Path.Value ?? string.Empty, out var call) && IsPlainGrpc(http)
            ? call(http, next)
            : next(http);
    }

    public override void AddMethod<TRequest, TResponse>(Method<TRequest, TResponse> method, UnaryServerMethod<TRequest, TResponse>? handler)
    {
        // The fast path skips the authorization middleware, which is safe only if the store itself checks permissions (ByStore).
        if (CallRules.ByMethod[method.FullName] == CallRule.ByStore)
        {
            var parser = KV.Descriptor.FindMethodByName(method.Name).InputType.Parser;
            var meter = meters.ForCall(method);
            handlersByPath[method.FullName] = (http, next) => ServeAsync(http, next, parser, handler!, meter);
        }
    }

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, ServerStreamingServerMethod<TRequest, TResponse>? handler)
    {
        // Streams need no fast path: they incur the overhead of gRPC's handler only once.
    }

    /// <summary>Whether a request is plain gRPC, on a port that serves it.</summary>
    public static bool IsPlainGrpc(HttpContext http) =>
        http.Request is { Method: "POST", Protocol: "HTTP/2", ContentType: GrpcHeaders.ContentType or $"{GrpcHeaders.ContentType}+proto" }
        && http.Features.Get<NodeListener>()?.Serves(PortServices.Grpc) != false && GrpcHeaders.CheckTimeout(http) is null;

    // Admission control has already buffered the whole request, unless it is malformed. The reservation's LargeBytes and SmallBytes are the
    // memory reserved for it as a large or a small request. Returns null to fall back to gRPC's handler.
    private static IMessage? TryRead(PipeReader body, MessageParser parser, CallReservation reservation)
    {
        if (reservation.LargeBytes > 0 || reservation.SmallBytes > FastPathBytesMax || !body.TryRead(out var read))
        {
            return null;
        }

        var message = read.IsCompleted && read.Buffer.Length <= FastPathBytesMax ? TryParse(read.Buffer, parser) : null;

        // The last byte stays unexamined, or the next reader would wait for more.
        body.AdvanceTo(
            message is null ? read.Buffer.Start : read.Buffer.End,
            read.IsCompleted ? read.Buffer.End : read.Buffer.GetPosition(read.Buffer.Length - 1));
        return message;
    }

    private static IMessage? TryParse(ReadOnlySequence<byte> bytes, MessageParser parser)
    {
        var reader = new SequenceReader<byte>(bytes);
        try
        {
            return reader.IsNext(0, advancePast: true) && reader.TryReadBigEndian(out int length) && length == reader.Remaining
                ? parser.ParseFrom(reader.UnreadSequence)
                : null;
        }
        catch (InvalidProtocolBufferException)
        {
            return null;
        }
    }

    /// <summary>Writes a message without flushing, so that headers, message and trailers can leave together.</summary>
    public static void Write(HttpResponse response, IMessage message)
    {
        var body = response.BodyWriter;
        var length = message.CalculateSize();
        var bytes = body.GetSpan(GrpcHeaders.PrefixBytes + (length <= FastPathBytesMax ? length : 0));
        bytes[0] = 0;
        BinaryPrimitives.WriteInt32BigEndian(bytes[1..], length);
        if (bytes.Length >= GrpcHeaders.PrefixBytes + length)
        {
            message.WriteTo(bytes.Slice(GrpcHeaders.PrefixBytes, length));
            body.Advance(GrpcHeaders.PrefixBytes + length);
        }
        else
        {
            body.Advance(GrpcHeaders.PrefixBytes);
            message.WriteTo(body);
        }
    }

    private async Task ServeAsync<TRequest, TResponse>(
        HttpContext http, RequestDelegate next, MessageParser parser, UnaryServerMethod<TRequest, TResponse> handler, CallMeter meter)
        where TRequest : class
        where TResponse : class
    {
        using var traced = slowCalls.Begin(http, meter.Method);
        CallReservation admitted;
        try
        {
            admitted = await admission.AdmitAsync(http, meter.Method);
        }
        catch (RpcException refusal)
        {
            meter.End(meter.Begin(), refusal.StatusCode);
            GrpcHeaders.WriteFailure(http.Response, refusal);
            return;
        }

        using var reservation = admitted;
        if (TryRead(http.Request.BodyReader, parser, reservation) is not TRequest request)
        {
            http.Features.Set(reservation);
            await next(http);
            return;
        }

        // No timer is needed: the layer that sends requests to the cluster fails each one at its deadline.
        var deadline = GrpcHeaders.FindTimeout(http) is { } timeout ? timeProvider.GetUtcNow().UtcDateTime + timeout : DateTime.MaxValue;
        var startedAt = meter.Begin();
        var code = StatusCode.Unknown;
        try
        {
            // Null means that the service has already streamed a large response itself.
            if (await handler(request, new HttpCallContext(http, deadline)) is IMessage response)
            {
                http.Response.ContentType = GrpcHeaders.ContentType;
                await http.Response.StartAsync();
                Write(http.Response, response);
            }

            http.Response.AppendTrailer("grpc-status", "0");
            code = StatusCode.OK;
        }
        catch (RpcException failure)
        {
            code = timeProvider.GetUtcNow().UtcDateTime >= deadline ? StatusCode.DeadlineExceeded : failure.StatusCode;
            GrpcHeaders.WriteFailure(http.Response, failure);
        }
        catch (OperationCanceledException) when (http.RequestAborted.IsCancellationRequested)
        {
            code = StatusCode.Cancelled;
        }
        finally
        {
            meter.End(startedAt, code);
        }
    }
}
