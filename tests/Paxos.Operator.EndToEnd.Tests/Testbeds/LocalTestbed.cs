using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.ControlPlane.Faults;
using Paxos.ControlPlane.Hosts;
using Paxos.Operator.EndToEnd.Tests.Pods;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>
/// A namespace on the shared control plane, with the chart installed in it and hosts of its own. The operator's program runs with the
/// chart's service account, behind a proxy, and pods are real nodes in networks of their own.
/// </summary>
internal sealed class LocalTestbed : Testbed
{
    /// <summary>A tag of the node's image, for which the operator writes the settings of its first version.</summary>
    public const string OldVersion = "0.1.0";

    // Outside of /tmp, which every pod has for itself.
    private const string Root = "/var/tmp";
    private const string Release = "paxos-operator";
    private const string First = "first";
    private const int TailLines = 30;

    // A network is made for each name of a pod.
    private const int PodsMax = 12;

    // The scheduler prefers empty hosts, so each pod of a small cluster has its own, and a successor finds one.
    private const int Hosts = 8;

    private static readonly NodeVersions Images = new("paxos-node", "0.7.0", "0.7.1", Crashing: "0.7.2-crashing");
    private static readonly Lazy<Task<string?>> Obstacle = new(Networks.ObstacleAsync);

    private readonly string folder;
    private readonly System.Collections.Concurrent.ConcurrentDictionary<string, PodImage> images = [];
    private readonly Lock gate = new();
    private readonly List<OperatorProcess> operators = [];
    private readonly Undo undo = new(new Progress(Console.Out));
    private string program;
    private Kubelet? kubelet;
    private Task keeping = Task.CompletedTask;
    private bool isEnding;
    private volatile OperatorProcess? crashed;

    private LocalTestbed(string folder, string program) => (this.folder, this.program) = (folder, program);

    /// <summary>The test's own way to the namespace.</summary>
    public required ApiClient Api { get; init; }

    /// <summary>The operators' way to the API server.</summary>
    public FaultProxy Proxy { get; private set; } = null!;

    /// <summary>What runs the pods.</summary>
    public ProcessPods Pods { get; private set; } = null!;

    /// <summary>The operator is killed after each write but those of its lease, before it gets the response, and starts again.</summary>
    public bool IsCrashing { get; set; }

    public int Crashes { get; private set; }

    private string OperatorKubeconfig => Path.Combine(folder, "operator.kubeconfig");

    /// <summary>The folder with the files of a claim.</summary>
    public string VolumeOf(string claim) => Path.Combine(folder, "pods", "claims", $"{Namespace}.{claim}");

    /// <summary>All that the pods of a name have written.</summary>
    public string LogOf(string pod) => Read(Path.Combine(folder, "pods", $"{Namespace}.{pod}.log"));

    /// <summary>All that the operators with this one's identity have written.</summary>
    public string LogOf(OperatorProcess instance) => Read(OperatorProcess.LogOf(folder, instance.Identity));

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
        var copy = Path.Combine(folder, $"image{images.Count}");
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
        undo.Add(volume, () => Shell.RunAsync("umount", "--lazy", volume));
    }

    /// <summary>Replaces the operator by another program, as an upgrade of the chart does.</summary>
    public async Task ReplaceOperatorAsync(string next)
    {
        // After that exit code the old program would start again, and the wait would never end.
        Assert.NotEqual(OperatorProcess.LostExitCode, await Operator.TerminateAsync());
        await keeping;
        program = next;
        keeping = KeepAsync();
    }

    /// <summary>Deletes the namespace with the operator and all volumes but one, and makes it anew with only the operator.</summary>
    /// <param name="retainedClaim">A new claim of this name gets the files of the old one.</param>
    public async Task RecreateNamespaceAsync(string retainedClaim)
    {
        await Operator.KillAsync();
        await keeping;
        Assert.Empty(Proxy.Unauthorized);
        await Kubectl.RunAsync("delete", "namespace", Namespace);
        foreach (var volume in Directory.GetDirectories(Path.Combine(folder, "pods", "claims")).Except([VolumeOf(retainedClaim)]))
        {
            Directory.Delete(volume, recursive: true);
        }

        var kubernetes = await SharedKubernetes.GetAsync();
        await kubernetes.CreateNamespaceAsync(Namespace);
        await InstallAsync(kubernetes);
    }

    /// <summary>The first operator. It is started again when it ends by itself, and not when a test ends it.</summary>
    public OperatorProcess Operator => Operators.Last(one => one.Identity == First);

    private IReadOnlyList<OperatorProcess> Operators
    {
        get
        {
            lock (gate)
            {
                return [.. operators];
            }
        }
    }

    /// <summary>Starts one more operator.</summary>
    /// <exception cref="InvalidOperationException">The testbed ends.</exception>
    public OperatorProcess StartOperator(string identity) =>
        TryStart(identity) ?? throw new InvalidOperationException("The testbed ends.");

    /// <inheritdoc/>
    public override Task<string> LogAsync()
    {
        var files = Operators.Select(one => one.Identity).Distinct().Select(identity => OperatorProcess.LogOf(folder, identity))
            .Concat(Directory.EnumerateFiles(Path.Combine(folder, "pods"), "*.log"));
        return Task.FromResult(string.Join('\n', files.Select(file =>
            $"--- {Path.GetFileName(file)}\n{string.Join('\n', Read(file).Split('\n').TakeLast(TailLines))}")));
    }

    /// <summary>Ends everything, and asserts that the chart's roles have allowed all that the operator asked for.</summary>
    public override async ValueTask DisposeAsync()
    {
        lock (gate)
        {
            isEnding = true;
        }

        foreach (var one in Operators)
        {
            await one.DisposeAsync();
        }

        await keeping;

        // The kubelet first, so that it starts no pod any more. The pods end even if it throws.
        await using (undo)
        {
            await (kubelet?.DisposeAsync() ?? ValueTask.CompletedTask);
        }

        Assert.Empty(Proxy?.Unauthorized ?? []);
    }

    private async Task StartHostsAsync(bool isIpv6)
    {
        Directory.CreateDirectory(folder);
        undo.Add(folder, () => Shell.RunAsync("rm", "-r", folder));
        var node = await NodeFiles.MakeAsync(Path.Combine(folder, "image"));
        images[$"{Images.Repository}:{Images.First}"] = node;
        images[$"{Images.Repository}:{Images.Second}"] = node;
        images[$"{Images.Repository}:{OldVersion}"] = node;
        images[$"{Images.Repository}:{Images.Crashing}"] = new PodImage("/", ["/bin/sh", "-c", "echo This program ends at once.; exit 3"]);
        Pods = await ProcessPods.StartAsync(
            images.GetValueOrDefault, Path.Combine(folder, "pods"), PodsMax, new Progress(Console.Out), isIpv6);
        undo.Add("the pods", () => Pods.DisposeAsync().AsTask());
        kubelet = await Kubelet.StartAsync(Api, Pods, Hosts);
    }

    // The program runs beside the API server, where it reaches both that and the pods.
    private async Task InstallAsync(LocalKubernetes kubernetes)
    {
        await kubernetes.WriteKubeconfigAsync(Path.Combine(folder, "kubeconfig"));
        await Tool.Find("helm", folder).RunAsync(
            "install", Release, Path.Combine(Repository.Root, "charts", "paxos-operator"), "--namespace", Namespace,
            "--set", $"replicas=0,crds.enabled=false,watchNamespace={Namespace}");
        var proxy = Proxy = await FaultProxy.StartAsync(kubernetes, await kubernetes.TokenAsync(Namespace, Release));
        undo.Add("the proxy", () => proxy.DisposeAsync().AsTask());
        await Proxy.WriteKubeconfigAsync(OperatorKubeconfig);
        Proxy.Faults.Noted += CrashAfter;
        keeping = KeepAsync();
    }

    // As a Deployment does: on a busy machine it may lose its lease, and ends then.
    private async Task KeepAsync()
    {
        while (TryStart(First) is { } running && (await running.Ended == OperatorProcess.LostExitCode || running == crashed))
        {
        }
    }

    private void CrashAfter(RequestRecord request)
    {
        lock (gate)
        {
            if (request is { IsWrite: true, Resource: not "leases.coordination.k8s.io" } && IsCrashing && !isEnding)
            {
                Crashes++;
                crashed = Operator;
                _ = crashed.KillAsync();
            }
        }
    }

    private OperatorProcess? TryStart(string identity)
    {
        lock (gate)
        {
            if (isEnding)
            {
                return null;
            }

            var started = OperatorProcess.Start(program, OperatorKubeconfig, Namespace, identity, folder);
            operators.Add(started);
            return started;
        }
    }

    private static string Read(string file)
    {
        using var reader = new StreamReader(new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return reader.ReadToEnd();
    }
}
