using System.Net.Sockets;
using Paxos.Api;
using Paxos.Api.Threading;
using Paxos.Disk;
using Paxos.Node.Backup;
using Paxos.Node.Backup.Restore;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.Clustering;
using Paxos.Node.Disk.Linux;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl;
using Paxos.Node.Lifecycle;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Network.Peers;
using Paxos.Node.Network.Tls;
using Paxos.Node.Observability;
using Paxos.Node.Replication;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Hosting;

/// <summary>Runs the node from valid settings to its exit code.</summary>
internal static partial class NodeApplication
{
    /// <summary>Builds the application, runs it until a signal comes, and stops it.</summary>
    /// <returns>The process's exit code.</returns>
    public static async Task<int> RunAsync(NodeOptions options)
    {
        // OpenSSL is required even without TLS, for hashes and random numbers.
        if (!OpenSsl.IsAvailable)
        {
            return Refuse([OpenSsl.Missing("The node")]);
        }

        if (LogOutputWriter.Redirect(options.LogOutputs, options.LogRotation) is [_, ..] errors)
        {
            return Refuse(errors);
        }

        options = HostStamps.KeepFromFounding(options) with { MemoryLimit = ProcessMemory.FindLimit(options.MemoryBytes) };
        ProcessMemory.LimitHeap(options.MemoryLimit);
        OutOfMemoryExit.Install(options.Memory);
        var app = Build(options);
        await using (app)
        {
            var logger = app.Services.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(NodeApplication));
            var failures = app.Services.GetRequiredService<NodeFailure>();

            // An unexpected exception on any thread terminates the process with its reason in the log, as a bug that was caught does.
            AppDomain.CurrentDomain.UnhandledException += (_, thrown) => failures.ExitForBug((Exception)thrown.ExceptionObject);
            try
            {
                return await StartAndServeAsync(app, options, logger);
            }
            catch (TlsFileException failure)
            {
                return Refuse([failure.Message]);
            }
            catch (DataFolderException failure)
            {
                LogUnusableFolder(logger, failure.Message);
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
    public static int Refuse(IEnumerable<string> errors)
    {
        foreach (var error in errors)
        {
            Console.Error.WriteLine($"paxos-node: {error}");
        }

        return NodeExitCode.WrongSettings;
    }

    private static async Task<int> StartAndServeAsync(WebApplication app, NodeOptions options, ILogger logger)
    {
        HostStamps.Check(options);
        if (options.IsEtcd)
        {
            MemberFolder.At(options.Data!).Prepare();
        }

        var loader = app.Services.GetRequiredService<RestoreLoader>();
        loader.OpenFolder();
        var restored = loader.Folder;
        var folderWarnings = StartChecks.Run(options, restored);
        var isFolderUsed = options.Data is { } data && StartChecks.WasUsed(data);
        if (app.Services.GetRequiredService<ClosedRecord>().Open(isFolderUsed) is { } refusal)
        {
            return Refuse([refusal]);
        }

        // A wrong file ends the start before the data folder is written.
        app.Services.GetService<InitialRootPassword>();
        app.Services.GetRequiredService<CertificateWatcher>().Start(app.Lifetime.ApplicationStopping);
        foreach (var warning in options.Warnings.Concat(folderWarnings).Concat(restored?.Warnings ?? []))
        {
            LogSettingWarning(logger, warning);
        }

        if (!isFolderUsed && options.Protocol.FoundingObstacle is { } obstacle)
        {
            LogFoundsNoCluster(logger, obstacle);
        }

        if (options.Data is not null)
        {
            var folder = Path.GetFullPath(options.Data);
            LogDataFolder(logger, folder);
        }

        LogMemory(logger, options.MemoryLimit);
        LogWorkers(logger, Environment.ProcessorCount, WorkerThreads.Count);
        var runtime = OpenDataFolder(app.Services, options, restored, wasEmpty: options.Data is not null && !isFolderUsed);
        MapEndpoints(app, options);
        await app.StartAsync();
        var ports = string.Join(", ", options.Listeners.Select(listener => listener.Describe()));
        LogListening(logger, ports);
        runtime.Start();
        try
        {
            await ServeAsync(app.Services, restored);
            return NodeExitCode.Done;
        }
        finally
        {
            await runtime.StopAsync(CancellationToken.None);
            await app.StopAsync();
        }
    }

    private static NodeRuntime OpenDataFolder(IServiceProvider services, NodeOptions options, RestoredFolder? restored, bool wasEmpty)
    {
        // For a folder from etcd's snapshot restore: record that its import has started.
        restored?.Claim();
        services.GetRequiredService<FormerCluster>().IsRestoring = restored is not null;
        var runtime = services.GetRequiredService<NodeRuntime>();
        services.GetRequiredService<FormerClusterGuard>().Prepare(wasEmpty);
        if (options.IsEtcd)
        {
            MemberFolder.At(options.Data!).BlockEtcd();
        }

        return runtime;
    }

    /// <summary>Runs the background tasks until a shutdown is requested.</summary>
    private static async Task ServeAsync(IServiceProvider services, RestoredFolder? restored)
    {
        using var stopBackground = new CancellationTokenSource();
        var removal = RunUntilRemovedAsync(services, restored, stopBackground.Token);
        var backgroundTasks = Task.WhenAll(
            removal,
            services.GetRequiredService<FormerClusterGuard>().RunAsync(stopBackground.Token),
            services.GetRequiredService<MembersRecorder>().RunAsync(stopBackground.Token));
        await Task.WhenAny(services.GetRequiredService<SignalLifetime>().Requested, removal);
        await stopBackground.CancelAsync();
        try
        {
            await backgroundTasks;
        }
        catch (OperationCanceledException)
        {
            // The node is shutting down.
        }
    }

    private static async Task RunUntilRemovedAsync(IServiceProvider services, RestoredFolder? restored, CancellationToken cancellationToken)
    {
        await services.GetRequiredService<RestoreLoader>().WaitAsync(cancellationToken);
        if (restored is not null)
        {
            services.GetRequiredService<FormerCluster>().IsRestoring = false;
        }

        // A new one-member cluster may serve only after the check for running members of a previous cluster has passed.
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
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => NodePorts.Configure(kestrel, options));
        builder.Services
            .AddTelemetry(options)
            .AddEventLoop(options)
            .AddNetwork(options)
            .AddFlowControl(options)
            .AddClientApi(options)
            .AddBackup()
            .AddReplication(options)
            .AddLifecycle(options)
            .AddClustering()
            .AddObservability()
            .AddHosting(options);
        return builder.Build();
    }

    private static void MapEndpoints(WebApplication app, NodeOptions options)
    {
        app.Use(app.Services.GetRequiredService<SiteGuard>().Wrap);
        app.UseFastPaths(options);

        // Every service lives as long as the process, so no request needs a scope of its own.
        app.Use((context, next) =>
        {
            context.RequestServices = app.Services;
            return next(context);
        });
        app.UseRouting();
        app.MapPeerApi();
        app.MapClientApi(options);
        app.MapBackup();
        app.MapReplication(options);
        app.MapClustering();
        app.MapObservability(options);
    }

    [LoggerMessage(3201, LogLevel.Critical, "The data folder cannot be used and the node does not start: {Reason}")]
    private static partial void LogUnusableFolder(ILogger logger, string reason);

    [LoggerMessage(3226, LogLevel.Information, "The data folder is {Folder}.")]
    private static partial void LogDataFolder(ILogger logger, string folder);

    [LoggerMessage(3219, LogLevel.Information, "The memory limit is {Limit}.")]
    private static partial void LogMemory(ILogger logger, MemoryLimit limit);

    [LoggerMessage(3225, LogLevel.Information, "Processors: {Processors}, worker threads: {Workers}.")]
    private static partial void LogWorkers(ILogger logger, int processors, int workers);

    [LoggerMessage(3221, LogLevel.Information, "The node listens on {Ports}.")]
    private static partial void LogListening(ILogger logger, string ports);

    [LoggerMessage(3210, LogLevel.Warning, "{Warning}")]
    private static partial void LogSettingWarning(ILogger logger, string warning);

    [LoggerMessage(3227, LogLevel.Warning, "This node can join a cluster, but founds none, because {Obstacle}")]
    private static partial void LogFoundsNoCluster(ILogger logger, string obstacle);

    [LoggerMessage(3203, LogLevel.Critical, "A port cannot be opened and the node does not start: {Reason}")]
    private static partial void LogPort(ILogger logger, string reason);
}
