using Google.Protobuf;
using Google.Protobuf.Reflection;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Metering;
using ServiceDescriptor = Google.Protobuf.Reflection.ServiceDescriptor;

namespace Paxos.Node.ClientApi.Http;

/// <summary>
/// etcd's API by HTTP with JSON, for clients without gRPC. The code that gRPC generates for a service passes each of its methods to
/// <c>AddMethod</c>, which maps it to the paths of etcd's gateway.
/// </summary>
internal sealed class JsonGateway(IEndpointRouteBuilder routes, ServiceDescriptor service) : ServiceBinderBase
{
    // The paths below /v3, by the method's name, which is unique among etcd's services.
    private static readonly Dictionary<string, string[]> Paths = new()
    {
        [nameof(KvService.Range)] = ["/kv/range"],
        [nameof(KvService.Put)] = ["/kv/put"],
        [nameof(KvService.DeleteRange)] = ["/kv/deleterange"],
        [nameof(KvService.Txn)] = ["/kv/txn"],
        [nameof(KvService.Compact)] = ["/kv/compaction"],
        [nameof(WatchService.Watch)] = ["/watch"],
        [nameof(LeaseService.LeaseGrant)] = ["/lease/grant"],
        [nameof(LeaseService.LeaseKeepAlive)] = ["/lease/keepalive"],

        // etcd serves these three also at their older paths below /kv.
        [nameof(LeaseService.LeaseRevoke)] = ["/lease/revoke", "/kv/lease/revoke"],
        [nameof(LeaseService.LeaseTimeToLive)] = ["/lease/timetolive", "/kv/lease/timetolive"],
        [nameof(LeaseService.LeaseLeases)] = ["/lease/leases", "/kv/lease/leases"],
        [nameof(ClusterService.MemberAdd)] = ["/cluster/member/add"],
        [nameof(ClusterService.MemberRemove)] = ["/cluster/member/remove"],
        [nameof(ClusterService.MemberUpdate)] = ["/cluster/member/update"],
        [nameof(ClusterService.MemberList)] = ["/cluster/member/list"],
        [nameof(ClusterService.MemberPromote)] = ["/cluster/member/promote"],
        [nameof(MaintenanceService.Alarm)] = ["/maintenance/alarm"],
        [nameof(MaintenanceService.Status)] = ["/maintenance/status"],
        [nameof(MaintenanceService.Defragment)] = ["/maintenance/defragment"],
        [nameof(MaintenanceService.Hash)] = ["/maintenance/hash"],
        [nameof(MaintenanceService.HashKV)] = ["/maintenance/hashkv"],
        [nameof(MaintenanceService.Snapshot)] = ["/maintenance/snapshot"],
        [nameof(MaintenanceService.MoveLeader)] = ["/maintenance/transfer-leadership"],
        [nameof(MaintenanceService.Downgrade)] = ["/maintenance/downgrade"],
        [nameof(AuthService.AuthEnable)] = ["/auth/enable"],
        [nameof(AuthService.AuthDisable)] = ["/auth/disable"],
        [nameof(AuthService.AuthStatus)] = ["/auth/status"],
        [nameof(AuthService.Authenticate)] = ["/auth/authenticate"],
        [nameof(AuthService.UserAdd)] = ["/auth/user/add"],
        [nameof(AuthService.UserGet)] = ["/auth/user/get"],
        [nameof(AuthService.UserList)] = ["/auth/user/list"],
        [nameof(AuthService.UserDelete)] = ["/auth/user/delete"],
        [nameof(AuthService.UserChangePassword)] = ["/auth/user/changepw"],
        [nameof(AuthService.UserGrantRole)] = ["/auth/user/grant"],
        [nameof(AuthService.UserRevokeRole)] = ["/auth/user/revoke"],
        [nameof(AuthService.RoleAdd)] = ["/auth/role/add"],
        [nameof(AuthService.RoleGet)] = ["/auth/role/get"],
        [nameof(AuthService.RoleList)] = ["/auth/role/list"],
        [nameof(AuthService.RoleDelete)] = ["/auth/role/delete"],
        [nameof(AuthService.RoleGrantPermission)] = ["/auth/role/grant"],
        [nameof(AuthService.RoleRevokePermission)] = ["/auth/role/revoke"],
        [nameof(LockService.Lock)] = ["/lock/lock"],
        [nameof(LockService.Unlock)] = ["/lock/unlock"],
        [nameof(ElectionService.Campaign)] = ["/election/campaign"],
        [nameof(ElectionService.Proclaim)] = ["/election/proclaim"],
        [nameof(ElectionService.Leader)] = ["/election/leader"],
        [nameof(ElectionService.Observe)] = ["/election/observe"],
        [nameof(ElectionService.Resign)] = ["/election/resign"],
    };

    // The gRPC request size limit, plus a third because JSON carries keys and values in base64.
    private int BodyBytesMax => NodePorts.MessageBytesMax(routes.ServiceProvider.GetRequiredService<NodeOptions>()) / 3 * 4;

    /// <summary>Serves every path on the client ports.</summary>
    public static void Map(IEndpointRouteBuilder endpoints, ServedPorts clientPorts)
    {
        MapServices(endpoints.MapGroup("/v3").WithMetadata(clientPorts));

        // The prefix of etcd 3.3, which etcd still serves.
        MapServices(endpoints.MapGroup("/v3beta").WithMetadata(clientPorts));
    }

    private static void MapServices(IEndpointRouteBuilder routes)
    {
        var services = routes.ServiceProvider;
        KV.BindService(new JsonGateway(routes, KV.Descriptor), services.GetRequiredService<KvService>());
        Watch.BindService(new JsonGateway(routes, Watch.Descriptor), services.GetRequiredService<WatchService>());
        Lease.BindService(new JsonGateway(routes, Lease.Descriptor), services.GetRequiredService<LeaseService>());
        Cluster.BindService(new JsonGateway(routes, Cluster.Descriptor), services.GetRequiredService<ClusterService>());
        Maintenance.BindService(new JsonGateway(routes, Maintenance.Descriptor), services.GetRequiredService<MaintenanceService>());
        Auth.BindService(new JsonGateway(routes, Auth.Descriptor), services.GetRequiredService<AuthService>());
        Protos.Etcd.Lock.BindService(new JsonGateway(routes, Protos.Etcd.Lock.Descriptor), services.GetRequiredService<LockService>());
        Election.BindService(new JsonGateway(routes, Election.Descriptor), services.GetRequiredService<ElectionService>());
    }

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, UnaryServerMethod<TRequest, TResponse>? handler) =>
        Map(method, JsonErrors.ForResponse, async (http, context, type) =>
        {
            // Null means that the service has already streamed a large response itself.
            if (await handler!((TRequest)await ReadAsync(http, type), context) is IMessage response)
            {
                var json = JsonMessages.ToUtf8(response);
                using var sending = CallTrace.Of(http)?.Measure(CallWait.Send);
                await http.Response.StartAsync(http.RequestAborted);
                await http.Response.BodyWriter.WriteAsync(json, http.RequestAborted);
            }
        });

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, ServerStreamingServerMethod<TRequest, TResponse>? handler) =>
        Map(method, JsonErrors.ForStream, async (http, context, type) =>
            await handler!((TRequest)await ReadAsync(http, type), new JsonStreamWriter<TResponse>(http.Response), context));

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, DuplexStreamingServerMethod<TRequest, TResponse>? handler) =>
        Map(method, JsonErrors.ForStream, (http, context, type) =>
        {
            var requests = new JsonStreamReader<TRequest>(http.Request.BodyReader, type);
            return handler!(requests, new JsonStreamWriter<TResponse>(http.Response), context);
        });

    private void Map(IMethod method, Func<Status, string> formatError, Func<HttpContext, ServerCallContext, MessageDescriptor, Task> call)
    {
        var requestType = service.FindMethodByName(method.Name).InputType;
        var meter = routes.ServiceProvider.GetRequiredService<NodeMeters>().ForCall(method);
        var guard = routes.ServiceProvider.GetRequiredService<CallGuard>();
        var admission = routes.ServiceProvider.GetRequiredService<RequestAdmission>();
        var streams = routes.ServiceProvider.GetRequiredService<StreamAdmission>();
        var slowCalls = routes.ServiceProvider.GetRequiredService<SlowCallLog>();

        // A body that is too large is still read, up to a point, so that the caller gets an error and not only a broken connection. A
        // stream of requests has a limit for each message.
        long? readBytesMax = method.Type == MethodType.DuplexStreaming ? null : 8L * BodyBytesMax;
        RequestDelegate handler = http => RespondAsync(http, meter, formatError, async context =>
        {
            using var traced = slowCalls.Begin(http, method);
            CopyGrpcMetadata(http.Request.Headers);
            await guard.CheckAsync(http, method);
            using var streamCharge = streams.Admit(http, method);
            if (http.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } sizeLimit)
            {
                sizeLimit.MaxRequestBodySize = readBytesMax;
            }

            using var reservation = await admission.AdmitAsync(http, method, BodyBytesMax);
            await call(http, context, requestType);
        });
        foreach (var path in Paths.GetValueOrDefault(method.Name, []))
        {
            routes.MapPost(path, handler);
            routes.MapGet(path, WebSocketCall.Wrap(routes, handler, hasOneRequest: method.Type != MethodType.DuplexStreaming));
        }
    }

    // As in etcd's gateway, HTTP clients pass gRPC metadata in Grpc-Metadata-* headers.
    private static void CopyGrpcMetadata(IHeaderDictionary headers)
    {
        foreach (var name in (ReadOnlySpan<string>)["token", "authorization", "hasleader", "traceparent"])
        {
            if (headers.TryGetValue($"Grpc-Metadata-{name}", out var value))
            {
                headers[name] = value;
            }
        }
    }

    private static async Task RespondAsync(
        HttpContext http, CallMeter meter, Func<Status, string> formatError, Func<ServerCallContext, Task> call)
    {
        var startedAt = meter.Begin();
        var code = StatusCode.Cancelled;
        http.Response.ContentType = "application/json";
        try
        {
            await call(new HttpCallContext(http, DateTime.MaxValue) { IsJson = true });
            code = StatusCode.OK;
            await ChunkedBody.EndAsync(http, last: string.Empty);
        }
        catch (RpcException failure)
        {
            code = failure.StatusCode;
            if (!http.Response.HasStarted)
            {
                http.Response.StatusCode = JsonErrors.HttpCode(failure.StatusCode);
                GrpcHeaders.CopyTrailers(failure, http.Response.Headers);
            }

            await ChunkedBody.EndAsync(http, formatError(failure.Status));
        }
        catch (OperationCanceledException) when (http.RequestAborted.IsCancellationRequested)
        {
            // The caller has gone, which is how most streams end.
        }
        finally
        {
            meter.End(startedAt, code);
        }
    }

    private async Task<IMessage> ReadAsync(HttpContext http, MessageDescriptor type)
    {
        var body = http.Request.BodyReader;
        while (true)
        {
            var read = await body.ReadAsync(http.RequestAborted);
            var consumed = read.Buffer.Start;
            try
            {
                if (read.Buffer.Length > BodyBytesMax)
                {
                    throw new RpcException(EtcdStatus.RequestTooLarge);
                }

                if (read.IsCompleted)
                {
                    consumed = read.Buffer.End;
                    return JsonMessages.Parse(read.Buffer, type);
                }
            }
            finally
            {
                body.AdvanceTo(consumed, read.Buffer.End);
            }
        }
    }
}
