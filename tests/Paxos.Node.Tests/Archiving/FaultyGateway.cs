using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Passes requests on to an S3 server, except where a test puts a fault in their way.</summary>
internal sealed class FaultyGateway : IAsyncDisposable
{
    private readonly HttpClient client = new(new SocketsHttpHandler { UseProxy = false });
    private readonly WebApplication application;
    private readonly int target;

    public FaultyGateway(int target, X509Certificate2? certificate = null)
    {
        this.target = target;
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, port =>
        {
            if (certificate is not null)
            {
                port.UseHttps(certificate);
            }
        }));
        application = builder.Build();
        application.Run(context => (Next.TryDequeue(out var fault) ? fault : Always ?? ForwardAsync)(context));
        application.StartAsync().GetAwaiter().GetResult();
    }

    /// <summary>One without a server behind it.</summary>
    public FaultyGateway(RequestDelegate always)
        : this(target: 0) => Always = always;

    public string Endpoint => application.Urls.Single();

    /// <summary>Handlers for the next requests, one each.</summary>
    public ConcurrentQueue<RequestDelegate> Next { get; } = [];

    public RequestDelegate? Always { get; set; }

    public static RequestDelegate Refuse(int status, string code, string message = "No.") => context =>
    {
        context.Response.StatusCode = status;
        context.Response.Headers.RetryAfter = "1";
        return context.Response.WriteAsync($"<Error><Code>{code}</Code><Message>{message}</Message></Error>");
    };

    public Task ForwardAsync(HttpContext context) => ForwardAsync(context, isCut: false);

    public Task CutAsync(HttpContext context) => ForwardAsync(context, isCut: true);

    public async ValueTask DisposeAsync()
    {
        await application.DisposeAsync();
        client.Dispose();
    }

    private async Task ForwardAsync(HttpContext context, bool isCut)
    {
        // The signature covers the path and the headers as they were sent.
        var path = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        using var request = new HttpRequestMessage(new(context.Request.Method), $"http://127.0.0.1:{target}{path}");
        request.Content = context.Request.ContentLength is null ? null : new StreamContent(context.Request.Body);
        foreach (var (name, value) in context.Request.Headers)
        {
            if (!request.Headers.TryAddWithoutValidation(name, $"{value}"))
            {
                request.Content?.Headers.TryAddWithoutValidation(name, $"{value}");
            }
        }

        using var response = await client.SendAsync(request);
        var body = await response.Content.ReadAsByteArrayAsync();
        context.Response.StatusCode = (int)response.StatusCode;
        context.Response.ContentLength = body.Length;
        if (body.Length > 0)
        {
            await context.Response.Body.WriteAsync(body.AsMemory(0, isCut ? body.Length / 2 : body.Length));
        }
    }
}
