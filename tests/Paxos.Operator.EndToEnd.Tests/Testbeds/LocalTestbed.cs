using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.ControlPlane.Hosts;
using Paxos.Operator.EndToEnd.Tests.Pods;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>
/// A namespace on the shared control plane, with the chart installed in it and hosts of its own. The operator's program runs with the
/// chart's service account, behind a proxy, and pods are real nodes in networks of their own.
/// </summary>
internal sealed class LocalTestbed(string folder, string program) : OperatorTestbed(folder, program)
{
    // Outside of /tmp, which every pod has for itself.
    private const string Root = "/var/tmp";

    // A network is made for each name of a pod.
    private const int PodsMax = 12;

    // The scheduler prefers empty hosts, so each pod of a small cluster has its own, and a successor finds one.
    private const int Hosts = 8;

    private static readonly Lazy<Task<string?>> Obstacle = new(Networks.ObstacleAsync);

    private readonly System.Collections.Concurrent.ConcurrentDictionary<string, PodImage> images = [];
    private Kubelet? kubelet;

    /// <summary>What runs the pods.</summary>
    public ProcessPods Pods { get; private set; } = null!;

    /// <summary>Starts it, with one operator.</summary>
    /// <exception cref="NotSupportedException">This machine allows no networks for pods.</exception>
    public static async Task<LocalTestbed> StartAsync()
    {
        if (await Obstacle.Value is { } obstacle)
        {
            throw new NotSupportedException($"Pods need networks of their own, for which root needs iproute2 and iptables: {obstacle}");
        }

        var (program, kubernetes) = (await Programs.OperatorAsync(), await SharedKubernetes.GetAsync(await Programs.NodeAsync()));
        var api = await kubernetes.CreateNamespaceAsync();
        var folder = Path.Combine(Root, $"paxos-{api.Namespace}");
        var testbed = new LocalTestbed(folder, program)
        {
            Api = api,
            Namespace = api.Namespace,
            Kubectl = Tool.Find("kubectl", folder),
            Versions = Images,
        };
        try
        {
            await testbed.StartHostsAsync();
            await testbed.InstallAsync(kubernetes);
            return testbed;
        }
        catch
        {
            await testbed.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    protected override IEnumerable<string> PodLogs => Directory.EnumerateFiles(Path.Combine(Folder, "pods"), "*.log");

    private async Task StartHostsAsync()
    {
        Directory.CreateDirectory(Folder);
        Undo.Add(Folder, () => Shell.RunAsync("rm", "-r", Folder));
        var node = await NodeFiles.MakeAsync(Path.Combine(Folder, "image"));
        images[$"{Images.Repository}:{Images.First}"] = node;
        images[$"{Images.Repository}:{Images.Second}"] = node;
        images[$"{Images.Repository}:{OldVersion}"] = node;
        images[$"{Images.Repository}:{Images.Crashing}"] = new PodImage("/", ["/bin/sh", "-c", "echo This program ends at once.; exit 3"]);
        Pods = await ProcessPods.StartAsync(
            images.GetValueOrDefault, Path.Combine(Folder, "pods"), PodsMax, new Progress(Console.Out));
        Undo.Add("the pods", () => Pods.DisposeAsync().AsTask());
        kubelet = await Kubelet.StartAsync(Api, Pods, Hosts);
        Undo.Add("the kubelet", () => kubelet.DisposeAsync().AsTask());
    }

    // The program runs beside the API server, where it reaches both that and the pods.
    private async Task InstallAsync(LocalKubernetes kubernetes)
    {
        await kubernetes.WriteKubeconfigAsync(Path.Combine(Folder, "kubeconfig"));
        await StartOperatorsAsync(kubernetes.Connect);
    }
}
