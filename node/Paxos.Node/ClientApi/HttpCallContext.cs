using Grpc.Core;

namespace Paxos.Node.ClientApi;

/// <summary>
/// Presents a plain HTTP request as a gRPC call context. The JSON gateway and the KV and keep-alive fast paths use it to call the gRPC
/// service classes directly, bypassing the gRPC middleware that normally creates the context.
/// </summary>
/// <param name="deadline"><see cref="DateTime.MaxValue"/> for the default of the services.</param>
internal sealed class HttpCallContext(HttpContext http, DateTime deadline) : ServerCallContext
{
    // GetHttpContext() looks for the request under this key.
    private const string HttpContextKey = "__HttpContext";

    /// <summary>Whether the call came through the JSON gateway.</summary>
    public bool IsJson { get; init; }

    /// <summary>Cancels the call, in place of the request's own token.</summary>
    public CancellationToken? Cancellation { get; init; }

    private HttpContext Http => http;

    protected override string MethodCore => http.Request.Path;

    protected override string HostCore => http.Request.Host.Value ?? string.Empty;

    protected override string PeerCore => $"{http.Connection.RemoteIpAddress}:{http.Connection.RemotePort}";

    protected override DateTime DeadlineCore => deadline;

    protected override Metadata RequestHeadersCore => field ??= [];

    protected override CancellationToken CancellationTokenCore => Cancellation ?? http.RequestAborted;

    protected override Metadata ResponseTrailersCore => field ??= [];

    protected override Status StatusCore { get; set; }

    protected override WriteOptions? WriteOptionsCore { get; set; }

    protected override AuthContext AuthContextCore => field ??= new(string.Empty, []);

    protected override IDictionary<object, object> UserStateCore => field ??= new Dictionary<object, object> { [HttpContextKey] = http };

    /// <summary>Like <c>GetHttpContext()</c>, but avoids allocating a dictionary for each call.</summary>
    public static HttpContext RequestOf(ServerCallContext context) => (context as HttpCallContext)?.Http ?? context.GetHttpContext();

    protected override ContextPropagationToken CreatePropagationTokenCore(ContextPropagationOptions? options) =>
        throw new NotSupportedException("Propagating the gRPC call context is not supported.");

    protected override Task WriteResponseHeadersAsyncCore(Metadata responseHeaders) => Task.CompletedTask;
}
