using Paxos.Node.EventLoop;
using Paxos.Node.Network.Connections;
using Paxos.Node.Observability.Collecting;
using Paxos.Node.Observability.Pages;
using Paxos.Node.Observability.Reporting;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Primitives;

namespace Paxos.Node.Observability;

/// <summary>Registers and maps what shows the node's state: its status, the web UI, probes and metrics.</summary>
internal static class ObservabilityServices
{
    /// <summary>Call it last, so that the status is built after the other features have handled a tick.</summary>
    public static IServiceCollection AddObservability(this IServiceCollection services)
    {
        services.AddHook<IStatusContributor, SecurityReporter>();
        services.AddHook<IStatusContributor, AccessReporter>();
        services.AddHook<ITickObserver, StatusReporter>();
        services.AddHook<INodeStatusSource, StatusReporter>();
        services.OnStartup<EventHistory>((history, _) => history.AddStart());
        services.OnShutdown<StatusReporter>(ShutdownPhase.ReportStopping, (reporter, _) =>
        {
            reporter.IsStopping = true;
            return Task.CompletedTask;
        });
        services.AddSingleton<WebPasswordCheck>();
        services.AddSingleton<PageGuard>();
        services.AddSingleton<OwnReports>();
        services.AddSingleton<OwnWrites>();
        services.AddSingleton<ReportsService>();
        services.AddSingleton<ActivityService>();
        return services;
    }

    public static void MapObservability(this WebApplication app, NodeOptions options)
    {
        var pageGuard = app.Services.GetRequiredService<PageGuard>();
        var status = app.Services.GetRequiredService<INodeStatusSource>();
        var logs = app.Services.GetRequiredService<LogRing>();
        var events = app.Services.GetRequiredService<EventCounters>();
        WebEndpoints.MapMetricsPort(app, status, logs, events).WithMetadata(new ServedPorts(PortServices.Metrics));

        // Where a port serves both these pages and etcd's, /metrics and /readyz are etcd's.
        var web = WebEndpoints.Map(pageGuard.Guard(app, isOn: options.Tls.GuardsPage), status, logs, events, new NodeWebOptions())
            .WithMetadata(new ServedPorts(PortServices.Web)).WithOrder(1);
        ActivatorUtilities.CreateInstance<ClusterEndpoints>(app.Services).Map(web);
        ActivatorUtilities.CreateInstance<RelayedNodePages>(app.Services).Map(web);
        app.MapGrpcService<ReportsService>().WithMetadata(new ServedPorts(PortServices.Peers));
        if (options.Roles.Contains(Role.Client))
        {
            var routeGuard = ActivatorUtilities.CreateInstance<RouteGuard>(app.Services);
            ((IEndpointConventionBuilder)web).Add(routeGuard.Guard);
            app.MapGrpcService<ActivityService>().WithMetadata(new ServedPorts(PortServices.Grpc));

            // With etcd's flags only a password protects the metrics: collectors often scrape a plaintext metrics URL even though the
            // client URLs require certificates.
            var metricsNeedAuth = options.IsEtcd ? options.Tls.WebPasswordFile is not null : options.Tls.GuardsPage;
            ClientPortPages.Map(pageGuard.Guard(app, isOn: metricsNeedAuth), new ServedPorts(PortServices.Health)).Add(routeGuard.Guard);
        }
    }
}
