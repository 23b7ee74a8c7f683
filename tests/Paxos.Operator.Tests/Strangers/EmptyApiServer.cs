using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>What Helm's lookups find before a first install: every list is empty, and every object is missing.</summary>
internal static class EmptyApiServer
{
    private static readonly Dictionary<string, string[]> Kinds = new()
    {
        ["/api/v1"] = ["Secret", "ConfigMap", "Pod", "PersistentVolumeClaim"],
        ["/apis/apps/v1"] = ["StatefulSet", "Deployment"],
    };

    /// <param name="kubeconfig">The file that is to name it.</param>
    public static async Task<IAsyncDisposable> StartAsync(string kubeconfig)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(options => options.Listen(IPAddress.Loopback, 0));
        var server = builder.Build();
        server.Run(RespondAsync);
        await server.StartAsync();
        await File.WriteAllTextAsync(kubeconfig, $$"""
            clusters: [{name: empty, cluster: {server: "{{server.Urls.Single()}}"} }]
            contexts: [{name: empty, context: {cluster: empty} }]
            current-context: empty
            """);
        return server;
    }

    private static Task RespondAsync(HttpContext http)
    {
        var path = http.Request.Path.Value!;
        if (Kinds.TryGetValue(path, out var kinds))
        {
            var resources = kinds.Select(kind => new { name = $"{kind.ToLowerInvariant()}s", kind, namespaced = true });
            return http.Response.WriteAsJsonAsync(new { kind = "APIResourceList", groupVersion = path.Split('/', 3)[2], resources });
        }

        if (path.Split("/namespaces/") is [_, var rest] && rest.Count(letter => letter == '/') == 1)
        {
            return http.Response.WriteAsJsonAsync(new { apiVersion = "v1", kind = "List", items = Array.Empty<object>() });
        }

        http.Response.StatusCode = StatusCodes.Status404NotFound;
        return Task.CompletedTask;
    }
}
