using System.IO.Pipelines;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Node.ClientApi.Etcd.Responses;

namespace Paxos.Node.ClientApi.Http;

/// <summary>
/// A call of the JSON gateway over a WebSocket, as etcd has it for browsers. The caller's messages become the body of the request, and
/// each line of the response is one message.
/// </summary>
internal sealed class WebSocketCall(HttpContext http, WebSocket socket, CancellationToken aborted)
    : IRequestBodyPipeFeature, IHttpRequestLifetimeFeature
{
    /// <summary>A browser cannot set headers on a WebSocket, so it sends two subprotocols instead: this word, and its token.</summary>
    private const string Bearer = "Bearer";

    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);

    private readonly Pipe requests = new();

    public PipeReader Reader => requests.Reader;

    public CancellationToken RequestAborted
    {
        get => aborted;
        set => throw new NotSupportedException("A WebSocket call is ended only by closing the socket.");
    }

    /// <summary>The handler of GET at a call's path.</summary>
    /// <param name="hasOneRequest">Whether the first message is the whole request.</param>
    public static RequestDelegate Wrap(IEndpointRouteBuilder routes, RequestDelegate call, bool hasOneRequest)
    {
        var pipeline = routes.CreateApplicationBuilder().Use(next => http =>
        {
            http.Features.Set<IHttpUpgradeFeature>(http.Features.Get<IHttpUpgradeFeature>() is { } inner ? new FramedSocket(inner) : null);
            return next(http);
        });
        pipeline.UseWebSockets();
        pipeline.Run(http => http.WebSockets.IsWebSocketRequest ? ServeAsync(http, call, hasOneRequest) : RefuseAsync(http));
        return pipeline.Build();
    }

    public void Abort() => http.Abort();

    private static Task RefuseAsync(HttpContext http)
    {
        http.Response.StatusCode = StatusCodes.Status405MethodNotAllowed;
        http.Response.Headers.Allow = HttpMethods.Post;
        http.Response.ContentType = "text/plain; charset=utf-8";
        return http.Response.WriteAsync("This path accepts POST, or a WebSocket. The request was a plain GET.\n", http.RequestAborted);
    }

    private static async Task ServeAsync(HttpContext http, RequestDelegate call, bool hasOneRequest)
    {
        var token = http.WebSockets.WebSocketRequestedProtocols is [Bearer, var offered, ..] ? offered : null;
        http.Request.Headers.Authorization = token ?? http.Request.Headers.Authorization;
        using var socket = await http.WebSockets.AcceptWebSocketAsync(token is null ? null : Bearer);
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted);
        var socketCall = new WebSocketCall(http, socket, abort.Token);
        var receiving = AwaitThenAbortAsync(socketCall.ReceiveAsync(hasOneRequest), abort);
        var body = new WebSocketBody(socket, (FramedSocket)http.Features.GetRequiredFeature<IHttpUpgradeFeature>(), abort);
        try
        {
            await call(socketCall.CreateContext(body));
        }
        finally
        {
            abort.CancelAfter(SendDeadline.StallTimeout);
            await AwaitThenAbortAsync(body.CloseAsync(), abort);
            await receiving;
        }
    }

    // Awaits the sending or receiving side, then aborts the other: at once after a failure, or else after time for the close handshake.
    private static async Task AwaitThenAbortAsync(Task direction, CancellationTokenSource abort)
    {
        try
        {
            await direction;
            abort.CancelAfter(CloseTimeout);
        }
        catch (Exception failure) when (WebSocketBody.IsBroken(failure))
        {
            await abort.CancelAsync();
        }
    }

    private DefaultHttpContext CreateContext(WebSocketBody body)
    {
        var features = new FeatureCollection(http.Features);
        features.Set<IRequestBodyPipeFeature>(this);
        features.Set<IHttpRequestLifetimeFeature>(this);
        features.Set<IHttpResponseFeature>(new HttpResponseFeature());
        features.Set<IHttpResponseBodyFeature>(body);
        return new DefaultHttpContext(features);
    }

    private async Task ReceiveAsync(bool hasOneRequest)
    {
        var buffer = new byte[1 << 10];
        var expectsMoreData = true;
        while (await socket.ReceiveAsync(buffer.AsMemory(), aborted) is { MessageType: not WebSocketMessageType.Close } part)
        {
            if (expectsMoreData)
            {
                await requests.Writer.WriteAsync(buffer.AsMemory(0, part.Count), aborted);
                expectsMoreData = !(hasOneRequest && part.EndOfMessage);
                await (expectsMoreData ? ValueTask.CompletedTask : requests.Writer.CompleteAsync());
            }
        }
    }
}
