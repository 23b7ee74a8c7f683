using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;
using Paxos.Api.Text;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Hosting;

/// <summary>Serves <c>/livez</c>, <c>/readyz</c> and <c>/metrics</c>.</summary>
internal sealed class HealthServer(OperatorSettings settings, OperatorMetrics metrics, IEnumerable<IReflector> reflectors) : IHostedService
{
    private WebApplication? application;

    /// <summary>The address of the server; null while it does not run.</summary>
    public Uri? Address => application is null ? null : new Uri(application.Urls.First());

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (settings.HealthPort is not { } port)
        {
            return;
        }

        // Configuration files, routing and TLS are left out: three paths do not need them, and each takes memory while the process runs.
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(options =>
        {
            // Kestrel can choose a free port on a single address only.
            if (port == 0)
            {
                options.Listen(IPAddress.Loopback, port);
            }
            else
            {
                options.ListenAnyIP(port);
            }
        });
        var app = builder.Build();
        app.Run(context => context.Request.Path.Value switch
        {
            "/livez" => RespondAsync(context, StaleReflectors()),
            "/readyz" => RespondAsync(context, UnlistedReflectors()),
            "/metrics" => RespondMetricsAsync(context),
            _ => RespondNotFoundAsync(context),
        });
        try
        {
            await app.StartAsync(cancellationToken);
            application = app;
        }
        catch (OperationCanceledException)
        {
            // A signal has cancelled the start. The host stops for it too, and would log this as a failure.
            await app.DisposeAsync();
        }
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        if (application is { } running)
        {
            application = null;
            await running.StopAsync(cancellationToken);
            await running.DisposeAsync();
        }
    }

    // Only the connection to the API server counts. A restart would not help clusters without a quorum or reconciliations that fail.
    private IEnumerable<string> StaleReflectors() => reflectors
        .Where(reflector => reflector.ListAge > settings.ListAgeMax)
        .Select(reflector =>
            $"{reflector.Resource} has not been listed for {Seconds(reflector.ListAge)}; the limit is {Seconds(settings.ListAgeMax)}");

    private static string Seconds(TimeSpan time) => $"{time.TotalSeconds:0} s";

    private IEnumerable<string> UnlistedReflectors() => reflectors
        .Where(reflector => !reflector.Listed.IsCompleted)
        .Select(reflector => $"{reflector.Resource} was not listed yet");

    private Task RespondMetricsAsync(HttpContext context)
    {
        context.Response.ContentType = PrometheusText.ContentType;
        return context.Response.WriteAsync(metrics.Render(), context.RequestAborted);
    }

    private static Task RespondNotFoundAsync(HttpContext context)
    {
        context.Response.StatusCode = StatusCodes.Status404NotFound;
        return Task.CompletedTask;
    }

    private static Task RespondAsync(HttpContext context, IEnumerable<string> checkFailures)
    {
        var problems = checkFailures.ToList();
        context.Response.StatusCode = problems.Count == 0 ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
        return context.Response.WriteAsync(problems.Count == 0 ? "ok\n" : string.Join('\n', problems) + "\n", context.RequestAborted);
    }
}
