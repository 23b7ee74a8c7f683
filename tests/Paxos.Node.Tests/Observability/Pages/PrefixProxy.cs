using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>
/// Serves a port on loopback as Kubernetes' API server serves a pod's: below a path, under another host, and without the header
/// Authorization. The real one refuses to proxy to loopback.
/// </summary>
internal sealed class PrefixProxy : IAsyncDisposable
{
    private const string Prefix = "/api/v1/namespaces/prod/pods/orders-client-0:8000/proxy";

    private readonly HttpClient client = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
    private readonly WebApplication application;

    private PrefixProxy(int port)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        application = builder.Build();
        application.Map($"{Prefix}/{{**path}}", http => ForwardAsync(http, port));
    }

    public string Url => application.Urls.Single() + Prefix;

    public static async Task<PrefixProxy> StartAsync(int port)
    {
        var proxy = new PrefixProxy(port);
        await proxy.application.StartAsync();
        return proxy;
    }

    public async ValueTask DisposeAsync()
    {
        client.Dispose();
        await application.DisposeAsync();
    }

    private async Task ForwardAsync(HttpContext http, int port)
    {
        var target = $"http://127.0.0.1:{port}{http.Request.Path.Value![Prefix.Length..]}{http.Request.QueryString}";
        using var request = new HttpRequestMessage(new HttpMethod(http.Request.Method), target);
        request.Content = HttpMethods.IsPost(http.Request.Method) ? new StreamContent(http.Request.Body) : null;
        foreach (var (name, values) in http.Request.Headers.Where(header => header.Key is not ("Host" or "Authorization")))
        {
            request.Headers.TryAddWithoutValidation(name, values.ToArray());
        }

        using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, http.RequestAborted);
        http.Response.StatusCode = (int)response.StatusCode;
        foreach (var (name, values) in response.Headers.Concat(response.Content.Headers).Where(it => it.Key != "Transfer-Encoding"))
        {
            http.Response.Headers[name] = values.ToArray();
        }

        await response.Content.CopyToAsync(http.Response.Body, http.RequestAborted);
    }
}
