using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>A namespace on <see cref="RealHosts"/>, with the restricted pod policy and an operator of its own.</summary>
/// <param name="isExclusive">Whether no other test runs meanwhile, so that this one may disturb the hosts.</param>
internal sealed class HostsTestbed(string folder, string program, bool isExclusive) : OperatorTestbed(folder, program)
{
    private readonly List<string> teams = [];

    /// <summary>Has the pods of <see cref="InstallOperatorAsync"/>.</summary>
    public string OperatorNamespace => $"{Namespace}-operator";

    /// <inheritdoc/>
    protected override IEnumerable<string> PodLogs => RealHosts.LogsOf($"{Namespace}*");

    public static async Task<HostsTestbed> CreateAsync(bool isExclusive)
    {
        var name = $"test-{RandomNumberGenerator.GetHexString(8, lowercase: true)}";
        var home = Directory.CreateDirectory(Path.Combine(RealHosts.Folder, name)).FullName;
        File.Copy(Path.Combine(RealHosts.Folder, "admin.kubeconfig"), Path.Combine(home, "kubeconfig"));
        var testbed = new HostsTestbed(home, await Programs.OperatorAsync(), isExclusive)
        {
            Api = RealHosts.Api.In(name),
            Namespace = name,
            Kubectl = Tool.Find("kubectl", home),
            Versions = Images,
        };
        try
        {
            await RealHosts.OnceAsync("definitions and images", testbed.PrepareHostsAsync);
            await testbed.PlanCleanUpAsync();
            await testbed.CreateNamespaceAsync();
            return testbed;
        }
        catch
        {
            await testbed.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Replaces the operator beside the test by the chart's pods with their defaults. It needs a native operator, and no cluster yet.
    /// </summary>
    public async Task InstallOperatorAsync()
    {
        await StopOperatorAsync();
        await Helm.RunAsync("uninstall", Release, "--namespace", Namespace);
        await RealHosts.AddImageAsync($"paxos-operator:{Images.First}", await Programs.OperatorAsync(), "paxos-operator");
        Undo.Add(OperatorNamespace, () => Api.DeleteAsync(Kind.Namespace, OperatorNamespace));
        await Helm.RunAsync(
            "install", Release, Chart, "--namespace", OperatorNamespace, "--create-namespace", "--wait",
            "--set", $"crds.enabled=false,watchNamespace={Namespace}");
    }

    /// <summary>Creates another namespace, in which the chart gives the operator its rights, and returns its name.</summary>
    public async Task<string> AddTeamAsync(string suffix)
    {
        var team = $"{Namespace}-{suffix}";
        teams.Add(team);
        await Api.CreateAsync(Kind.Namespace, $"metadata: {{name: {team}}}");
        Undo.Add(team, () => Api.DeleteAsync(Kind.Namespace, team));
        var watched = $"watchNamespace={{{Namespace},{string.Join(',', teams)}}}";
        await Helm.RunAsync("upgrade", Release, Chart, "--namespace", Namespace, "--reuse-values", "--set", watched);
        return team;
    }

    /// <summary>Gives the hosts the image of the samples' tools, with only its etcdctl and paxosctl.</summary>
    public async Task AddEtcdctlImageAsync()
    {
        var program = await Programs.PaxosctlAsync();
        await RealHosts.AddImageAsync($"paxos-etcd:{Versions.First}", program, "etcdctl", $"paxosctl={program}");
    }

    /// <summary>Runs a command of <c>kubectl paxos</c> in the namespace; it may fail.</summary>
    public async Task<(int Code, string Text)> TryPluginAsync(params string[] arguments)
    {
        var link = Path.Combine(Folder, "kubectl-paxos");
        if (!File.Exists(link))
        {
            File.CreateSymbolicLink(link, await Programs.PaxosctlAsync());
        }

        return await Kubectl.TryAsync(null, ["paxos", .. arguments, "-n", Namespace]);
    }

    /// <summary>Starts more hosts, up to nine in all, and waits until the pods of earlier tests are gone.</summary>
    public async Task UseHostsAsync(int count)
    {
        AssertExclusive();
        await RealHosts.RunAsync(["on", .. Enumerable.Range(1, count).Select(number => $"h{number}")]);
        await RealHosts.Api.UntilAsync(Kind.Pod, pods => pods.All(pod => pod.Namespace.StartsWith(Namespace, StringComparison.Ordinal)));
    }

    /// <summary>Cuts the power of a pod's host, which closes no connection.</summary>
    /// <returns>A function that brings it back.</returns>
    public async Task<Func<Task>> LoseHostOfAsync(string pod)
    {
        AssertExclusive();
        var host = (string)(await Api.GetAsync(Kind.Pod, pod))["spec"]!["nodeName"]!;
        await RealHosts.RunAsync("off", host);
        return () => RealHosts.RunAsync("on", host);
    }

    /// <summary>Lets these hosts reach only each other, and not the control plane, until the result is disposed.</summary>
    public async Task<IAsyncDisposable> PartitionAsync(params string[] hosts)
    {
        AssertExclusive();
        var undo = new Undo(new Progress(Console.Out));
        await Shell.RunAsync("ip", "link", "add", "island", "up", "type", "bridge");
        undo.Add("the partition", () => Shell.RunAsync("ip", "link", "delete", "island"));
        foreach (var host in hosts)
        {
            await Shell.RunAsync("ip", "link", "set", host, "master", "island");
            undo.Add(host, () => Shell.RunAsync("ip", "link", "set", host, "master", "hosts"));
        }

        return undo;
    }

    /// <summary>Kills the process of a pod, as a crash would.</summary>
    public Task CrashAsync(string pod) => RealHosts.RunAsync("crash", Namespace, pod);

    /// <summary>Stops the process of a pod until it is killed.</summary>
    public Task FreezeAsync(string pod) => RealHosts.RunAsync("freeze", Namespace, pod);

    /// <summary>Whether kubelets fail to grow the file systems of this namespace's claims.</summary>
    public Task FailResizesAsync(bool fails = true) => RealHosts.RunAsync("resizes", fails ? "fail" : "work", Namespace);

    /// <summary>A folder with the files of a claim that a pod has mounted.</summary>
    public Task<string> VolumeOfAsync(string claim) => RealHosts.RunAsync("volume", Namespace, claim);

    /// <summary>What a pod's container has written, or why there is no log.</summary>
    public async Task<string> LogOfAsync(string pod) => (await Kubectl.TryAsync(null, "logs", "-n", Namespace, pod)).Text;

    /// <summary>Deletes the namespace with the operator, and makes it anew with only the operator.</summary>
    /// <param name="retainedClaim">A new claim of this name gets the volume of the old one.</param>
    public async Task RecreateNamespaceAsync(string retainedClaim)
    {
        var volume = (string)(await Api.GetAsync(Kind.Claim, retainedClaim))["spec"]!["volumeName"]!;
        await StopOperatorAsync();
        await Kubectl.RunAsync("delete", "namespace", Namespace);
        await Api.MergeAsync(Kind.Volume, volume, """{"spec": {"claimRef": {"uid": null, "resourceVersion": null}}}""");
        await CreateNamespaceAsync();
    }

    /// <summary>Tests look every second, and a kubectl for each look would cost more than the nodes do.</summary>
    public override Task<IReadOnlyList<JsonObject>> ListAsync(Kind kind) => Api.ListAsync(kind);

    private void AssertExclusive() => Assert.True(isExclusive, $"Other tests use these hosts. Derive from {nameof(ExclusiveHostsTests)}.");

    private async Task PrepareHostsAsync()
    {
        await Kubectl.RunAsync("apply", "--server-side", "--force-conflicts", "-k", Path.Combine(Repository.Root, "manifests", "crd"));
        var tags = new[] { Images.First, Images.Second }.Select(version => $"{Images.Repository}:{version}");
        await RealHosts.AddImageAsync(string.Join(',', tags), await Programs.NodeAsync(), "paxos-node");
        await RealHosts.AddImageAsync($"{Images.Repository}:{Images.Crashing}", "/bin/false", "false");

        // The server refuses lists of a new kind until it has filled its cache of it.
        await Wait.UntilAsync("clusters are served", async () => (await Kubectl.TryAsync(null, "get", "pxc,paxosbackups")).Code == 0);
    }

    private async Task CreateNamespaceAsync()
    {
        await Api.CreateAsync(
            Kind.Namespace, $$"""metadata: {name: {{Namespace}}, labels: {pod-security.kubernetes.io/enforce: restricted} }""");
        await StartOperatorsAsync(RealHosts.Connect);
    }

    private async Task PlanCleanUpAsync()
    {
        if (isExclusive)
        {
            var hosts = await ListHostsAsync();
            Undo.Add("the hosts", () => RestoreHostsAsync(hosts));
        }

        Undo.Add("the volumes", () => Kubectl.RunAsync("delete", "pv", "--selector", $"namespace={Namespace}", "--wait=false"));
        Undo.Add("the namespace", () => Api.DeleteAsync(Kind.Namespace, Namespace));
    }

    private async Task<string[]> ListHostsAsync() => [.. (await Api.ListAsync(Kind.Node)).Select(host => host.Name)];

    // Only a running kubelet removes its pods, so the added hosts leave last.
    private async Task RestoreHostsAsync(string[] before)
    {
        var all = await ListHostsAsync();
        await RealHosts.RunAsync(["on", .. all]);
        await Kubectl.RunAsync(["uncordon", .. all]);
        await Api.UntilAsync(Kind.Pod, pods => pods.Count == 0);
        foreach (var added in all.Except(before))
        {
            await RealHosts.RunAsync("off", added);
            await Api.DeleteAsync(Kind.Node, added);
        }
    }
}
