using System.Diagnostics;
using System.Globalization;
using Paxos.Bench.Systems;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.ControlPlane.Faults;
using Paxos.ControlPlane.Hosts;
using Paxos.Operator.Api.Reading;
using Paxos.Processes;

namespace Paxos.Bench.Goals;

/// <summary>
/// What the operator of the image takes with many clusters that have nothing to do, and what it writes to the API server meanwhile: nothing
/// but its lease.
/// </summary>
/// <param name="root">The top folder of the sources.</param>
/// <param name="clusters">How many there are.</param>
/// <param name="minutes">How long it is watched.</param>
/// <param name="progress">Reports progress.</param>
internal sealed class ManyClusters(string root, int clusters, int minutes, TextWriter progress)
{
    private const int PodsOfCluster = 9;

    // What the operator takes of a container of 128 MiB, the chart's limit, at most for its heap: 40 percent.
    private const string HeapMax = "0x3333333";
    private const double MebibytesGoal = 100;
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(10);

    // The first passes after the last cluster became ready are no idle ones.
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(40);

    /// <summary>Measures.</summary>
    public async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        var program = await Programs.BuildOperatorAsync(root);
        var store = NodeUnderTest.Named ?? (await Programs.BuildAsync(root)).Node;
        await using var kubernetes = await LocalKubernetes.StartAsync([SharedKubernetes.Definition], store);
        var api = await kubernetes.CreateNamespaceAsync();
        await using var pods = await AnsweringPods.StartAsync(clusters * PodsOfCluster);

        // A host has room for the requests of more than two clusters.
        await using var kubelet = await Kubelet.StartAsync(api, pods, hosts: 3 + (clusters / 2));
        await using var proxy = await FaultProxy.StartAsync(kubernetes);
        var kubeconfig = Path.GetTempFileName();
        try
        {
            await proxy.WriteKubeconfigAsync(kubeconfig);
            await ApplyAsync(api);
            await using var running = new Running(Start(program, kubeconfig));
            await UntilReadyAsync(api, running.Process);
            await Task.Delay(Settling);
            return await WatchAsync(proxy.Faults, running.Process);
        }
        finally
        {
            File.Delete(kubeconfig);
        }
    }

    private static Process Start(string program, string kubeconfig)
    {
        var start = new ProcessStartInfo(program, ["--kubeconfig", kubeconfig, "--health-port", "0", "--log-level", "warning"]);
        start.Environment["DOTNET_GCHeapHardLimit"] = HeapMax;
        return Process.Start(start)!;
    }

    private async Task ApplyAsync(ApiClient api)
    {
        var sample = File.ReadAllText(Path.Combine(root, "manifests", "samples", "minimal.yaml"));
        var cluster = ClusterReader.Read(sample).Cluster!;
        for (var number = 1; number <= clusters; number++)
        {
            var name = string.Create(CultureInfo.InvariantCulture, $"c{number}");
            var named = cluster with { Metadata = cluster.Metadata with { Name = name }, Spec = cluster.Spec with { Insecure = true } };
            await api.CreateAsync(Kind.Cluster, ClusterWriter.ToJson(named).ToJsonString());
        }
    }

    private async Task UntilReadyAsync(ApiClient api, Process process)
    {
        var clock = Stopwatch.StartNew();
        while ((await api.ListAsync(Kind.Cluster)).Count(cluster => cluster.Is("Ready")) is var ready && ready < clusters)
        {
            var text = string.Create(CultureInfo.InvariantCulture, $"{clock.Elapsed.TotalSeconds:0} s: {ready} of {clusters} are ready.");
            progress.WriteLine(text);
            if (clock.Elapsed > Timeout || process.HasExited)
            {
                throw new TimeoutException(text);
            }

            await Task.Delay(ProgressInterval);
        }
    }

    private async Task<IReadOnlyList<Figure>> WatchAsync(FaultSwitch faults, Process process)
    {
        faults.ForgetRequests();
        var before = ProcessUsage.ProcessorTime(process.Id);
        var clock = Stopwatch.StartNew();
        var most = 0.0;
        while (clock.Elapsed < TimeSpan.FromMinutes(minutes))
        {
            await Task.Delay(TimeSpan.FromSeconds(1));
            most = Math.Max(most, ProcessUsage.ResidentMebibytes(process.Id));
        }

        var percent = 100 * (ProcessUsage.ProcessorTime(process.Id) - before) / clock.Elapsed;
        var writes = faults.Requests.Where(request => request.IsWrite).ToLookup(request => request.Resource.Contains("leases"));
        var others = writes[false].GroupBy(request => $"{request.Verb} {request.Resource}")
            .Select(group => string.Create(CultureInfo.InvariantCulture, $"{group.Count()} {group.Key}"));
        return
        [
            new Figure(
                $"resident memory of the operator with {clusters} idle clusters, most", most, "MiB", AtMost: MebibytesGoal,
                Details: string.Create(
                    CultureInfo.InvariantCulture, $"{percent:0.0} % of a core; {clusters * PodsOfCluster} nodes are asked")),
            new Figure(
                $"its writes to the API server in {minutes} min", writes[false].Count(), "", AtMost: 0,
                Details: string.Join(", ", [$"{writes[true].Count()} renewals of its lease apart", .. others])),
        ];
    }

    private sealed record Running(Process Process) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync()
        {
            Process.Kill();
            await Process.WaitForExitAsync();
            Process.Dispose();
        }
    }
}
