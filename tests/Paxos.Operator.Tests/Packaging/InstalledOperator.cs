using k8s;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.ControlPlane.Faults;
using Paxos.Operator.Clusters;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Hosting;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>One test's helm and kubectl, and an operator in this process, which stands for the deployment's pod.</summary>
internal sealed class InstalledOperator : IAsyncDisposable
{
    private readonly LocalKubernetes kubernetes;
    private FaultProxy? proxy;
    private IHost? host;

    private InstalledOperator(LocalKubernetes kubernetes) => this.kubernetes = kubernetes;

    /// <summary>The folder with the kubeconfig.</summary>
    public string Home { get; } = Directory.CreateTempSubdirectory("paxos-installed-").FullName;

    /// <summary>The operator's way to the API server.</summary>
    public FaultProxy Proxy => proxy!;

    public Tool Helm => Tool.Find("helm", Home);

    public Tool Kubectl => Tool.Find("kubectl", Home);

    /// <summary>Nothing is installed yet, and no operator runs.</summary>
    public static async Task<InstalledOperator> CreateAsync(WholeKubernetes whole)
    {
        var made = new InstalledOperator(whole.Kubernetes);
        await whole.Kubernetes.WriteKubeconfigAsync(Path.Combine(made.Home, "kubeconfig"));
        return made;
    }

    /// <summary>
    /// Starts the operator with the account of the release px. It keeps one cluster after the other: what it says of the second one comes
    /// after it is done with the first.
    /// </summary>
    public async Task StartOperatorAsync(string @namespace)
    {
        await Kubectl.RunAsync("wait", "--for=condition=Established", "--timeout=2m", "crd", "--all");
        proxy = await FaultProxy.StartAsync(kubernetes, await kubernetes.TokenAsync(@namespace, "px-paxos-operator"));
        var builder = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddClusters(
            new KubernetesClientConfiguration { Host = proxy.Address.ToString() },
            new OperatorSettings { HealthPort = 0, LeaderElection = false, MaxParallelReconciliations = 1 });
        host = builder.Build();
        await host.StartAsync();
    }

    /// <summary>What the operator serves at <c>/metrics</c>.</summary>
    public async Task<string> MetricsAsync()
    {
        using var web = new HttpClient();
        return await web.GetStringAsync(new Uri(host!.Services.GetRequiredService<HealthServer>().Address!, "/metrics"));
    }

    /// <summary>Removes every installation. Namespaces stay, because their deletion takes many seconds.</summary>
    public async ValueTask DisposeAsync()
    {
        if (host is not null)
        {
            await host.StopAsync();
            await ((IAsyncDisposable)host).DisposeAsync();
            await proxy!.DisposeAsync();
        }

        const string Kinds = "deployments,services,serviceaccounts,roles,rolebindings,clusterroles,clusterrolebindings";
        await Kubectl.RunAsync("delete", Kinds, "--all-namespaces", "-l", "app.kubernetes.io/name=paxos-operator", "--wait=false");
        await RemoveDefinitionsAsync();
        Directory.Delete(Home, recursive: true);
    }

    // The API server's finalizer forgets a definition for five minutes when its own update meets a conflict, so its work is done here.
    // It may be faster, and then a step finds nothing.
    private async Task RemoveDefinitionsAsync()
    {
        foreach (var definition in await kubernetes.Api.ListAsync(Kind.Definition))
        {
            await Kubectl.TryAsync(null, "delete", definition.Name, "--all", "--all-namespaces");
            await Kubectl.RunAsync("delete", "crd", definition.Name, "--ignore-not-found", "--wait=false");
            await Kubectl.TryAsync(null, "patch", "crd", definition.Name, "--type=merge", """--patch={"metadata":{"finalizers":[]}}""");
        }

        await kubernetes.Api.UntilAsync(Kind.Definition, definitions => definitions.Count == 0);
    }
}
