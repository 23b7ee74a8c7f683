using System.Text.Json.Nodes;
using k8s;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.ControlPlane.Faults;
using Paxos.Operator.Clusters;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Client;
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
        whole.Pods.RunCommand = made.CheckAsync;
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

    // The command of a pod that is to end: its own arguments and environment, and the service that it names leads to the operator here.
    private async Task<int> CheckAsync(JsonObject pod)
    {
        var container = pod["spec"]!["containers"]![0]!;
        var variables = (container["env"] as JsonArray ?? [])
            .ToDictionary(one => (string)one!["name"]!, one => (string?)one!["value"]);
        var command = new OperatorCommand(name => variables.GetValueOrDefault(name)).Create(
            (_, _) => throw new InvalidOperationException("The check's pod is another operator."),
            async (options, address, cancellationToken) =>
            {
                using var web = new HttpClient();
                var check = new InstallationCheck(
                    host!.Services.GetRequiredService<KubernetesClient>(), web, options.Settings, TimeProvider.System);
                var behind = await BehindAsync(address, kubernetes.Api.In(pod.Namespace));
                return await check.RunAsync(behind, TextWriter.Null, cancellationToken) ? 0 : 1;
            });
        return await command.Parse([.. container["args"]!.AsArray().Select(argument => (string)argument!)]).InvokeAsync();
    }

    private async Task<Uri> BehindAsync(Uri address, ApiClient api)
    {
        var service = (await api.GetAsync(Kind.Service, address.Host))["spec"]!;
        var pod = (await api.ListAsync(Kind.Pod)).First(candidate => service["selector"]!.AsObject()
            .All(label => (string?)candidate["metadata"]!["labels"]![label.Key] == (string?)label.Value));
        var port = service["ports"]!.AsArray().Single(one => (int)one!["port"]! == address.Port)!;
        Assert.Contains(
            pod["spec"]!["containers"]![0]!["ports"]!.AsArray(), one => (string?)one!["name"] == (string?)port["targetPort"]);
        return host!.Services.GetRequiredService<HealthServer>().Address!;
    }
}
