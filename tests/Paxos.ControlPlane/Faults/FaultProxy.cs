using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.WebUtilities;
using Paxos.ControlPlane.Client;

namespace Paxos.ControlPlane.Faults;

/// <summary>
/// Stands between one test's client and the API server, on a loopback port without TLS. It records requests and injects faults, which the
/// other tests of that server do not notice.
/// </summary>
internal sealed class FaultProxy : IAsyncDisposable
{
    private readonly HttpClient server;
    private readonly ConcurrentQueue<string> unauthorized = new();
    private WebApplication? application;
    private volatile bool isAway;

    private FaultProxy(HttpClient server) => this.server = server;

    public FaultSwitch Faults { get; } = new();

    /// <summary>How long each request waits before it is forwarded.</summary>
    public TimeSpan Latency { get; set; }

    /// <summary>
    /// The logs and pages of pods, for which the API server would ask a real kubelet or pod. They are given by the path from the pod's name
    /// on, such as <c>a-0/log</c>, and the query; null is none.
    /// </summary>
    public Func<string, IQueryCollection, string?> PodTexts { get; set; } = (_, _) => null;

    /// <summary>While set, every connection breaks. The port stays taken, so that nobody else gets it meanwhile.</summary>
    public bool IsAway
    {
        get => isAway;
        set
        {
            isAway = value;
            if (value)
            {
                Faults.CloseWatches();
            }
        }
    }

    /// <summary>What the server has said to requests that the client's roles do not allow.</summary>
    public IReadOnlyList<string> Unauthorized => [.. unauthorized];

    public Uri Address => new(application!.Urls.First());

    /// <summary>Starts one.</summary>
    /// <param name="kubernetes">The server.</param>
    /// <param name="token">Who its client is for the server; null for the administrator.</param>
    public static Task<FaultProxy> StartAsync(LocalKubernetes kubernetes, string? token = null) =>
        StartAsync(kubernetes.Connect(token ?? kubernetes.Credentials.Token));

    /// <summary>Starts one that forwards on a connection, which it then owns.</summary>
    public static async Task<FaultProxy> StartAsync(HttpClient server)
    {
        var proxy = new FaultProxy(server);
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(options => options.Listen(IPAddress.Loopback, 0));
        proxy.application = builder.Build();
        proxy.application.Run(proxy.HandleAsync);
        await proxy.application.StartAsync();
        return proxy;
    }

    /// <summary>Writes a kubeconfig that names the proxy. Its token is not used, but some clients take no file without one.</summary>
    public Task WriteKubeconfigAsync(string path) => Kubeconfig.WriteAsync(path, Address, "unused", authorityData: null);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        IsAway = true;
        await application!.DisposeAsync();
        server.Dispose();
        Faults.Dispose();
    }

    private async Task HandleAsync(HttpContext context)
    {
        // Taken first: a watch that begins while watches are closed must not outlast them.
        var closed = Faults.WatchesClosed;
        var record = RequestRecord.From(context.Request);
        if (isAway)
        {
            context.Abort();
        }
        else if (Faults.For(record) is { } code)
        {
            await RefuseAsync(context, record, code);
        }
        else if (record.Resource == "pods/log" || record.Resource.StartsWith("pods/proxy/", StringComparison.Ordinal))
        {
            await (PodTexts(record.Name + record.Resource["pods".Length..], context.Request.Query) is { } text
                ? context.Response.WriteAsync(text, context.RequestAborted)
                : RefuseAsync(context, record, StatusCodes.Status404NotFound));
        }
        else
        {
            // An exception, such as the cancellation of a watch, breaks the client's connection.
            using var end = CancellationTokenSource.CreateLinkedTokenSource(
                context.RequestAborted, record.Verb == "watch" ? closed : CancellationToken.None);
            await Task.Delay(Latency, end.Token);
            await ForwardAsync(context, record, end.Token);
        }
    }

    private Task RefuseAsync(HttpContext context, RequestRecord record, int code)
    {
        Faults.Note(record with { Code = code });
        (context.Response.StatusCode, context.Response.ContentType) = (code, "application/json");
        var status = new JsonObject
        {
            ["kind"] = "Status",
            ["apiVersion"] = "v1",
            ["status"] = "Failure",
            ["code"] = code,
            ["reason"] = ReasonPhrases.GetReasonPhrase(code).Replace(" ", "", StringComparison.Ordinal),
            ["message"] = "the test refuses it",
        };
        return context.Response.WriteAsync(status.ToJsonString(), context.RequestAborted);
    }

    private async Task ForwardAsync(HttpContext context, RequestRecord record, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(new HttpMethod(context.Request.Method), context.Request.GetEncodedPathAndQuery());
        request.Headers.TryAddWithoutValidation("Accept", context.Request.Headers.Accept.ToArray());
        request.Headers.TryAddWithoutValidation("User-Agent", context.Request.Headers.UserAgent.ToArray());
        if (context.Request.ContentType is { } type)
        {
            request.Content = new StreamContent(context.Request.Body) { Headers = { ContentType = MediaTypeHeaderValue.Parse(type) } };
        }

        using var response = await server.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);

        // A quota and a storage class refuse with the same code, but not for who asks.
        if (response.StatusCode == HttpStatusCode.Forbidden && await response.Content.ReadAsStringAsync(cancellationToken) is var why
            && !why.Contains("quota", StringComparison.Ordinal) && !why.Contains("resize", StringComparison.Ordinal))
        {
            unauthorized.Enqueue(why);
        }

        Faults.Note(record with { Code = (int)response.StatusCode });
        context.Response.StatusCode = (int)response.StatusCode;
        context.Response.ContentType = response.Content.Headers.ContentType?.ToString();
        context.Response.Headers.RetryAfter = response.Headers.RetryAfter?.ToString();
        await (record.Verb == "watch"
            ? RelayAsync(await response.Content.ReadAsStreamAsync(cancellationToken), context.Response, cancellationToken)
            : response.Content.CopyToAsync(context.Response.Body, cancellationToken));
    }

    private async Task RelayAsync(Stream watch, HttpResponse response, CancellationToken cancellationToken)
    {
        await response.Body.FlushAsync(cancellationToken);
        using var lines = new StreamReader(watch);
        while (await lines.ReadLineAsync(cancellationToken) is { } line)
        {
            if (Faults.TakeCut())
            {
                await response.WriteAsync(line[..(line.Length / 2)], cancellationToken);
                return;
            }

            if (!Faults.AreWatchesSilent)
            {
                await response.WriteAsync(line + "\n", cancellationToken);
            }
        }
    }
}
