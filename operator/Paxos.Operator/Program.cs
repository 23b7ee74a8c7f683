using System.CommandLine;
using k8s;
using k8s.Exceptions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Paxos.Api.Network;
using Paxos.Kubernetes.Connection;
using Paxos.Operator;
using Paxos.Operator.Clusters;
using Paxos.Operator.Runtime.Client;
using Paxos.Operator.Runtime.Hosting;

const int NoConnectionExitCode = 2;
KubernetesJson.AddJsonOptions(options =>
{
    options.Converters.Insert(0, new InterningStringConverter());
    options.TypeInfoResolverChain.Insert(0, ClusterJson.Default);
});

// The host handles signals. The parser's own handler would end the process after 2 s, before a slow API server has released the lease.
var invocation = new InvocationConfiguration { ProcessTerminationTimeout = null };
return await new OperatorCommand(Environment.GetEnvironmentVariable).Create(RunAsync, CheckAsync).Parse(args).InvokeAsync(invocation);

static async Task<int> RunAsync(OperatorOptions options, CancellationToken cancellationToken)
{
    using var host = await BuildHostAsync(options);
    if (host is null)
    {
        return NoConnectionExitCode;
    }

    // Resolve them now, because the services are disposed when the host stops.
    var exitStatus = host.Services.GetRequiredService<ExitStatus>();
    var stopping = host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
    try
    {
        await host.RunAsync(cancellationToken);
    }
    catch (OperationCanceledException) when (stopping.IsCancellationRequested)
    {
        // A signal during the start is a normal shutdown.
    }

    return exitStatus.ExitCode;
}

static async Task<int> CheckAsync(OperatorOptions options, Uri address, CancellationToken cancellationToken)
{
    // The host only provides the services. It is not started.
    using var host = await BuildHostAsync(options);
    if (host is null)
    {
        return NoConnectionExitCode;
    }

    using var handler = new SocketsHttpHandler { ConnectCallback = SocketDialler.ConnectAsync };
    using var web = new HttpClient(handler) { Timeout = TimeSpan.FromSeconds(3) };
    var check = new InstallationCheck(
        host.Services.GetRequiredService<KubernetesClient>(), web, options.Settings, TimeProvider.System);
    return await check.RunAsync(address, Console.Out, cancellationToken) ? 0 : 1;
}

static async Task<IHost?> BuildHostAsync(OperatorOptions options)
{
    KubernetesClientConfiguration connection;
    try
    {
        connection = LoadConnection(
            options.Kubeconfig is { } file ? [new FileInfo(file)] : Kubeconfig.Find(Environment.GetEnvironmentVariable));
    }
    catch (Exception failure) when (failure is KubeConfigException or IOException or UnauthorizedAccessException)
    {
        await Console.Error.WriteLineAsync($"paxos-operator: cannot configure the API server connection: {failure.Message}");
        return null;
    }

    var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
    builder.Logging.AddOperatorLogs(options.IsJson).SetMinimumLevel(options.LogLevel);
    builder.Services.AddSingleton(options.Platform);
    builder.Services.AddClusters(connection, options.Settings);
    builder.Services.AddHostedService<PeriodicGarbageCollector>();
    return builder.Build();
}

static KubernetesClientConfiguration LoadConnection(IReadOnlyList<FileInfo> files)
{
    if (files.Count > 0)
    {
        return KubeconfigConnection.Create(Kubeconfig.Read(files), null);
    }

    return KubernetesClientConfiguration.IsInCluster()
        ? KubeconfigConnection.CreateInPod()
        : throw new KubeConfigException("there is no --kubeconfig, no $KUBECONFIG, no ~/.kube/config, and no pod service account.");
}
