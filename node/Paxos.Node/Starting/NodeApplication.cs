using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Options;
using Paxos.Api;
using Paxos.Api.Threading;
using Paxos.Node.Archiving;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Browsing;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Http;
using Paxos.Node.ClientApi.OwnApi;
using Paxos.Node.Connections;
using Paxos.Node.Disk;
using Paxos.Node.Logging;
using Paxos.Node.Loop;
using Paxos.Node.Memory;
using Paxos.Node.Monitoring;
using Paxos.Node.Monitoring.Collecting;
using Paxos.Node.Monitoring.Events;
using Paxos.Node.Monitoring.Pages;
using Paxos.Node.Peers;
using Paxos.Node.Rescuing;
using Paxos.Node.Restoration;
using Paxos.Node.Settings;
using Paxos.Node.Tls;
using Paxos.Protocol;

namespace Paxos.Node.Starting;

/// <summary>Runs the node from valid settings to its exit code.</summary>
internal static partial class NodeApplication
{
    /// <summary>How long open calls may take to end once everything else has stopped; the other nodes' streams end at once.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Builds the application, runs it until a signal comes, and stops it.</summary>
    /// <returns>The process's exit code.</returns>
    public static async Task<int> RunAsync(NodeOptions options)
    {
        // Also without TLS: hashes and random numbers come from it.
        if (!OpenSsl.IsAvailable)
        {
            return Refuse([OpenSsl.Missing("The node")]);
        }

        if (LogOutputWriter.Redirect(options.LogOutputs) is [_, ..] mistakes)
        {
            return Refuse(mistakes);
        }

        options = options with { MemoryLimit = ProcessMemory.FindLimit(options.MemoryBytes) };
        ProcessMemory.LimitHeap(options.MemoryLimit);
        OutOfMemoryExit.Install(options.Memory);
        var app = Build(options);
        await using (app)
        {
            var logger = app.Services.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(NodeApplication));
            var failures = app.Services.GetRequiredService<NodeFailure>();

            // An unexpected exception on any thread ends the process with its reason in the log, as a bug that was caught does.
            AppDomain.CurrentDomain.UnhandledException += (_, thrown) => failures.EndForBug((Exception)thrown.ExceptionObject);
            try
            {
                await StartAndServeAsync(app, options, logger);
                return NodeExitCode.Done;
            }
            catch (TlsFileException failure)
            {
                return Refuse([failure.Message]);
            }
            catch (DataFolderException failure)
            {
                LogFolder(logger, failure.Message);
                return NodeExitCode.WrongSettings;
            }
            catch (DiskException failure)
            {
                return failures.Report(failure);
            }
            catch (Exception failure) when (failure is IOException or SocketException)
            {
                // Kestrel's message names the address and the port.
                LogPort(logger, $"{failure.Message} Free the port ('ss -ltnp' names its process), or set another port or listen address.");
                return NodeExitCode.Failed;
            }
        }
    }

    /// <summary>Prints what is wrong with the settings.</summary>
    /// <returns>The process's exit code.</returns>
    public static int Refuse(IEnumerable<string> mistakes)
    {
        foreach (var mistake in mistakes)
        {
            Console.Error.WriteLine($"paxos-node: {mistake}");
        }

        return NodeExitCode.WrongSettings;
    }

    private static async Task StartAndServeAsync(WebApplication app, NodeOptions options, ILogger logger)
    {
        var origin = app.Services.GetRequiredService<OriginLoader>();
        origin.OpenFolder();
        var restored = origin.Folder;
        StartChecks.Run(options, restored);
        app.Services.GetRequiredService<CertificateWatcher>().Start(app.Lifetime.ApplicationStopping);
        foreach (var warning in options.Warnings.Concat(restored?.Warnings ?? []))
        {
            LogSetting(logger, warning);
        }

        LogMemory(logger, options.MemoryLimit);
        LogWorkers(logger, Environment.ProcessorCount, WorkerThreads.Count);
        var runtime = OpenDataFolder(app.Services, options, restored);
        UseRouting(app, options);
        MapEndpoints(app, options);
        await app.StartAsync();
        var ports = string.Join(", ", options.Listeners.Select(listener => listener.Describe()));
        LogPorts(logger, ports);
        runtime.Start();
        try
        {
            await ServeAsync(app.Services, restored);
        }
        finally
        {
            await runtime.StopAsync(CancellationToken.None);
            await app.StopAsync();
        }
    }

    private static NodeRuntime OpenDataFolder(IServiceProvider services, NodeOptions options, RestoredFolder? restored)
    {
        var wasEmpty = options.Data is { } data && !StartChecks.WasUsed(data);
        restored?.Claim();
        services.GetRequiredService<ClientRequests>().IsHeld = restored is not null;
        services.GetRequiredService<FormerCluster>().IsRestoring = restored is not null;
        var runtime = services.GetRequiredService<NodeRuntime>();
        services.GetRequiredService<FormerClusterGuard>().Prepare(wasEmpty);
        if (options.IsEtcd)
        {
            EtcdFolder.Block(options.Data!);
        }

        return runtime;
    }

    /// <summary>Does the work beside the roles until the node is to stop.</summary>
    private static async Task ServeAsync(IServiceProvider services, RestoredFolder? restored)
    {
        using var serving = new CancellationTokenSource();
        var removal = RunUntilRemovedAsync(services, restored, serving.Token);
        var work = Task.WhenAll(
            removal,
            services.GetRequiredService<FormerClusterGuard>().RunAsync(serving.Token),
            services.GetRequiredService<MembersRecorder>().RunAsync(serving.Token));
        await Task.WhenAny(services.GetRequiredService<SignalLifetime>().Requested, removal);
        await serving.CancelAsync();
        try
        {
            await work;
        }
        catch (OperationCanceledException)
        {
            // The node stops.
        }
    }

    private static async Task RunUntilRemovedAsync(IServiceProvider services, RestoredFolder? restored, CancellationToken cancellationToken)
    {
        await services.GetRequiredService<OriginLoader>().WaitAsync(cancellationToken);
        if (restored is not null)
        {
            services.GetRequiredService<ClientRequests>().IsHeld = false;
            services.GetRequiredService<FormerCluster>().IsRestoring = false;
        }

        await services.GetRequiredService<FormerClusterGuard>().Cleared.WaitAsync(cancellationToken);

        // A removed member may never become ready.
        var removal = services.GetRequiredService<RemovalMonitor>().WaitAsync(cancellationToken);
        await await Task.WhenAny(services.GetRequiredService<ReadyAnnouncer>().RunAsync(cancellationToken), removal);
        await removal;
    }

    /// <summary>Puts the application together; nothing runs and no disk is open yet.</summary>
    private static WebApplication Build(NodeOptions options)
    {
        // The empty builder reads no files and no environment variables: a node has the settings of its own table and no others.
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        var ring = new LogRing(new LogRingOptions(), TimeProvider.System);
        builder.Logging.AddNodeLogging(options.LogFormat, options.LogLevel, ring);
        builder.Services.AddSingleton(ring);
        builder.Services.AddSingleton(options.Memory);
        builder.Services.AddSingleton<SignalLifetime>();
        builder.Services.AddSingleton<IHostLifetime>(provider => provider.GetRequiredService<SignalLifetime>());
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = ShutdownTimeout);
        builder.Services.AddRouting();
        builder.Services.AddSingleton<MatcherPolicy, ServedPortsPolicy>();
        builder.Services.AddSingleton<AuditLog>();
        builder.Services.AddSingleton<NodeCertificates>();
        builder.Services.AddSingleton<OpenConnections>();
        builder.Services.AddSingleton<CertificateWatcher>();
        builder.Services.AddSingleton<SecurityReporter>();
        builder.Services.AddSingleton<PageGuard>();
        builder.Services.AddNode(options);
        builder.Services.AddSingleton<ReadyAnnouncer>();
        builder.Services.AddSingleton<MembersRecorder>();
        builder.Services.AddSingleton<RemovalMonitor>();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => NodePorts.Configure(kestrel, options));

        // No handler blocks: each gives its message to the roles and waits without a thread. So a socket's own thread may run it, which
        // saves two wake-ups a frame; on an idle node they are most of the cost of a heartbeat. The client ports have a transport of their
        // own, because many responses come at the same time there.
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.UnsafePreferInlineScheduling = true);
        LargeBlocks.Register(builder.Services, services => services.GetRequiredService<MemoryShares>().BlockBytes);
        builder.Services.AddSingleton<ClientPortTransport>();
        builder.Services.AddSingleton<IConnectionListenerFactory>(CreateTransport);
        builder.Services.AddClientPortHttp();
        return builder.Build();
    }

    private static LimitedTransport CreateTransport(IServiceProvider services)
    {
        var loggers = services.GetRequiredService<ILoggerFactory>();
        return new LimitedTransport(
            [
                services.GetRequiredService<ClientPortTransport>(),
                new SocketTransportFactory(services.GetRequiredService<IOptions<SocketTransportOptions>>(), loggers),
            ],
            ConnectionShares.ForDescriptors(DescriptorLimit.Raise()),
            services.GetRequiredService<NodeOptions>(),
            services.GetRequiredService<LogThrottle>(),
            loggers.CreateLogger<LimitedTransport>());
    }

    private static void UseRouting(WebApplication app, NodeOptions options)
    {
        if (options.Roles.Contains(Role.Client))
        {
            app.Use(ActivatorUtilities.CreateInstance<KvFastPath>(app.Services).Wrap);
        }

        // Every service lives as long as the process, so no request needs a scope of its own.
        app.Use((context, next) =>
        {
            context.RequestServices = app.Services;
            return next(context);
        });
        app.UseRouting();
    }

    private static void MapEndpoints(WebApplication app, NodeOptions options)
    {
        var pages = app.Services.GetRequiredService<PageGuard>();

        // Where a port serves both these pages and etcd's, /metrics and /readyz are etcd's.
        var web = WebEndpoints.Map(
            pages.Guard(app, isOn: options.Tls.GuardsPage),
            app.Services.GetRequiredService<INodeStatusSource>(),
            app.Services.GetRequiredService<LogRing>(),
            app.Services.GetRequiredService<EventCounters>(),
            new NodeWebOptions()).WithMetadata(new ServedPorts(PortServices.Web)).WithOrder(1);
        ActivatorUtilities.CreateInstance<ClusterEndpoints>(app.Services).Map(web);
        ActivatorUtilities.CreateInstance<RelayedNodePages>(app.Services).Map(web);
        app.MapGrpcService<ReportsService>().WithMetadata(new ServedPorts(PortServices.Peers));
        app.MapGrpcService<PeerService>().WithMetadata(new ServedPorts(PortServices.Peers));
        app.MapGrpcService<AdminService>().WithMetadata(new ServedPorts(PortServices.Peers));
        app.MapGrpcService<RescueSourceService>().WithMetadata(new ServedPorts(PortServices.Peers));
        var grpcPorts = new ServedPorts(PortServices.Peers | PortServices.Grpc);
        app.MapGrpcService<AcceptorsService>().WithMetadata(grpcPorts);
        app.MapGrpcService<BackupsService>().WithMetadata(grpcPorts);
        app.MapGrpcService<RescueService>().WithMetadata(grpcPorts);
        if (options.Roles.Contains(Role.Client))
        {
            ((IEndpointConventionBuilder)web).Add(ActivatorUtilities.CreateInstance<AuditGuard>(app.Services).Guard);
            var clientPorts = new ServedPorts(PortServices.Grpc);
            app.MapGrpcService<StoreService>().WithMetadata(clientPorts);
            app.MapGrpcService<ClientNodeService>().WithMetadata(clientPorts);
            app.MapGrpcService<UsageService>().WithMetadata(clientPorts);
            app.MapGrpcService<ActivityService>().WithMetadata(clientPorts);
            app.MapEtcd(clientPorts);

            // With etcd's flags, collectors read a plaintext URL for metrics beside client URLs that demand certificates.
            var guardsMetrics = options.IsEtcd ? options.Tls.WebPasswordFile is not null : options.Tls.GuardsPage;
            ClientPortPages.Map(pages.Guard(app, isOn: guardsMetrics), new ServedPorts(PortServices.Health));
            JsonGateway.Map(app, new ServedPorts(PortServices.Gateway));
            app.MapGrpcService<HealthService>().WithMetadata(clientPorts);
            app.MapGrpcReflectionService().WithMetadata(clientPorts);
        }
    }

    [LoggerMessage(3201, LogLevel.Critical, "The data folder cannot be used and the node does not start: {Reason}")]
    private static partial void LogFolder(ILogger logger, string reason);

    [LoggerMessage(3219, LogLevel.Information, "The memory limit is {Limit}.")]
    private static partial void LogMemory(ILogger logger, MemoryLimit limit);

    [LoggerMessage(3225, LogLevel.Information, "Processors: {Processors}, worker threads: {Workers}.")]
    private static partial void LogWorkers(ILogger logger, int processors, int workers);

    [LoggerMessage(3221, LogLevel.Information, "The node listens on {Ports}.")]
    private static partial void LogPorts(ILogger logger, string ports);

    [LoggerMessage(3210, LogLevel.Warning, "{Warning}")]
    private static partial void LogSetting(ILogger logger, string warning);

    [LoggerMessage(3203, LogLevel.Critical, "A port cannot be opened and the node does not start: {Reason}")]
    private static partial void LogPort(ILogger logger, string reason);
}
