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

    /// <summary>The folder with the files of a claim.</summary>
    public string VolumeOf(string claim) => Path.Combine(Folder, "pods", "claims", $"{Namespace}.{claim}");

    /// <summary>All that the pods of a name have written.</summary>
    public string LogOf(string pod) => Read(Path.Combine(Folder, "pods", $"{Namespace}.{pod}.log"));

    /// <summary>Starts it, with one operator.</summary>
    /// <param name="isIpv6">Whether pods have addresses of IPv6 alone, instead of IPv4 alone.</param>
    /// <exception cref="NotSupportedException">This machine allows no networks for pods.</exception>
    public static async Task<LocalTestbed> StartAsync(bool isIpv6 = false)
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
            await testbed.StartHostsAsync(isIpv6);
            await testbed.InstallAsync(kubernetes);
            return testbed;
        }
        catch
        {
            await testbed.DisposeAsync();
            throw;
        }
    }

    /// <summary>The host of a pod answers nothing any more and closes no connection, and its kubelet falls silent.</summary>
    /// <returns>A function that brings it back.</returns>
    public async Task<Func<Task>> LoseHostOfAsync(string pod)
    {
        var host = (string)(await Api.GetAsync(Kind.Pod, pod))["spec"]!["nodeName"]!;
        var resume = kubelet!.Lose(host);
        await Pods.CutOffAsync(host);
        return () =>
        {
            resume();
            return Pods.ReconnectAsync(host);
        };
    }

    /// <summary>Gives the hosts an image with a program and the files beside it.</summary>
    /// <param name="command">The program's name in the image.</param>
    public async Task AddImageAsync(string image, string path, string command)
    {
        var copy = Path.Combine(Folder, $"image{images.Count}");
        await Shell.RunAsync("cp", "-rL", Path.GetDirectoryName(path)!, copy);
        File.Copy(path, Path.Combine(copy, command), overwrite: true);
        await Shell.RunAsync("chmod", "-R", "a+rX", copy);
        images[image] = new PodImage("/", [Path.Combine(copy, command)]);
    }

    /// <summary>Gives a claim that does not exist yet a file system of its own.</summary>
    public async Task LimitVolumeAsync(string claim, int mebibytes)
    {
        var volume = Directory.CreateDirectory(VolumeOf(claim)).FullName;
        await Shell.RunAsync("mount", "-t", "tmpfs", "-o", $"size={mebibytes}m", "tmpfs", volume);
        Undo.Add(volume, () => Shell.RunAsync("umount", "--lazy", volume));
    }

    /// <summary>Deletes the namespace with the operator and all volumes but one, and makes it anew with only the operator.</summary>
    /// <param name="retainedClaim">A new claim of this name gets the files of the old one.</param>
    public async Task RecreateNamespaceAsync(string retainedClaim)
    {
        await StopOperatorAsync();
        await Kubectl.RunAsync("delete", "namespace", Namespace);
        foreach (var volume in Directory.GetDirectories(Path.Combine(Folder, "pods", "claims")).Except([VolumeOf(retainedClaim)]))
        {
            Directory.Delete(volume, recursive: true);
        }

        var kubernetes = await SharedKubernetes.GetAsync();
        await kubernetes.CreateNamespaceAsync(Namespace);
        await InstallAsync(kubernetes);
    }

    /// <inheritdoc/>
    protected override IEnumerable<string> PodLogs => Directory.EnumerateFiles(Path.Combine(Folder, "pods"), "*.log");

    private async Task StartHostsAsync(bool isIpv6)
    {
        Directory.CreateDirectory(Folder);
        Undo.Add(Folder, () => Shell.RunAsync("rm", "-r", Folder));
        var node = await NodeFiles.MakeAsync(Path.Combine(Folder, "image"));
        images[$"{Images.Repository}:{Images.First}"] = node;
        images[$"{Images.Repository}:{Images.Second}"] = node;
        images[$"{Images.Repository}:{OldVersion}"] = node;
        images[$"{Images.Repository}:{Images.Crashing}"] = new PodImage("/", ["/bin/sh", "-c", "echo This program ends at once.; exit 3"]);
        Pods = await ProcessPods.StartAsync(
            images.GetValueOrDefault, Path.Combine(Folder, "pods"), PodsMax, new Progress(Console.Out), isIpv6);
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
