using System.Text.Json.Nodes;
using k8s;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.ControlPlane.Faults;
using Paxos.ControlPlane.Hosts;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Clusters;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>A namespace with staged nodes, and operators that come and go in this process, on a clock that the test moves.</summary>
internal sealed class SimulatedKubernetes : IAsyncDisposable
{
    /// <summary>The name of the resource.</summary>
    public const string Name = "paxos";

    private static readonly TimeSpan Step = TimeSpan.FromMinutes(1);

    // Without it an operator that looks again and again would leave no core to the control plane, for which it waits.
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(50);

    // Just so far ahead that a roll does not rest after a pod has become ready.
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(11);

    private readonly Dictionary<string, IHost> running = [];
    private readonly FaultProxy proxy;
    private readonly Kubelet kubelet;
    private long hurriedAt;
    private long skippedTicks;

    private SimulatedKubernetes(ApiClient api, FaultProxy proxy, SimulatedNodes nodes, Kubelet kubelet)
    {
        (Api, this.proxy, Nodes, this.kubelet) = (api, proxy, nodes, kubelet);
        Clock = new ManualTime { TimeOfDay = TimeOfDay };
    }

    /// <summary>The test's own way to the namespace.</summary>
    public ApiClient Api { get; }

    /// <summary>The requests of operators, and their faults.</summary>
    public FaultSwitch Faults => proxy.Faults;

    public ManualTime Clock { get; }

    /// <summary>The nodes.</summary>
    public SimulatedNodes Nodes { get; }

    /// <summary>Makes the namespace and its hosts; no operator yet.</summary>
    public static async Task<SimulatedKubernetes> StartAsync(int hosts = 5)
    {
        var (kubernetes, nodes) = (await SharedKubernetes.GetAsync(), new SimulatedNodes(acceptors: 3));
        var api = await kubernetes.CreateNamespaceAsync();
        return new SimulatedKubernetes(api, await FaultProxy.StartAsync(kubernetes), nodes, await Kubelet.StartAsync(api, nodes, hosts));
    }

    /// <summary>Applies the documented sample as a person would, with a version of the simulated nodes.</summary>
    public Task ApplyAsync(string version = "0.8.0") =>
        Api.ApplyAsync(Kind.Cluster, Name, Sample(spec => spec with { Version = version }));

    /// <summary>The documented sample as JSON, with a change.</summary>
    public static string Sample(Func<ClusterSpec, ClusterSpec> change)
    {
        var sample = File.ReadAllText(Path.Combine(Repository.Root, "manifests", "samples", "documented.yaml"));
        var cluster = ClusterReader.Read(sample).Cluster!;
        return ClusterWriter.ToJson(cluster with { Spec = change(cluster.Spec) }).ToJsonString();
    }

    /// <summary>Starts an operator.</summary>
    /// <param name="namespace">Its own namespace: one that is installed in another namespace is another operator.</param>
    public async Task StartOperatorAsync(string @namespace = "default")
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton<TimeProvider>(Clock);
        builder.Services.AddSingleton<INodeProbe>(Nodes);
        builder.Services.AddClusters(
            new KubernetesClientConfiguration { Host = proxy.Address.ToString() },
            TestOperator.Settings with
            {
                Namespace = @namespace,
                WatchedNamespaces = [Api.Namespace],

                // Nothing of this is tested here, and time flies while the network does not.
                RequestTimeout = TimeSpan.FromDays(30),
                ReconciliationTimeout = TimeSpan.FromDays(20),
                WatchIdleMax = TimeSpan.FromDays(30),
            });
        running[@namespace] = builder.Build();
        await running[@namespace].StartAsync();
    }

    /// <summary>Ends the operator of a namespace, in the middle of whatever it does.</summary>
    public async Task StopOperatorAsync(string @namespace = "default")
    {
        if (running.Remove(@namespace, out var host))
        {
            await host.StopAsync();
            await ((IAsyncDisposable)host).DisposeAsync();
        }
    }

    /// <summary>Lets time pass until the resource is as it should be; when an operator dies meanwhile, another one follows.</summary>
    public async Task<JsonObject> UntilAsync(Func<JsonObject, bool> holds, Task? died = null)
    {
        var reached = UntilObservedAsync(holds);
        await RunUntilAsync(Task.WhenAny(reached, died ?? reached));
        if (!reached.IsCompleted)
        {
            await StopOperatorAsync();
            Faults.Clear();
            await StartOperatorAsync();
            await RunUntilAsync(reached);
        }

        return await reached;
    }

    /// <summary>Ends when the resource is as it should be, without letting time pass.</summary>
    public Task<JsonObject> UntilObservedAsync(Func<JsonObject, bool> holds) => Api.UntilAsync(Kind.Cluster, Name, holds);

    /// <summary>Lets the operator look so many times, and the time between pass.</summary>
    public async Task PassesAsync(int times)
    {
        Hurry();
        var until = Nodes.Probes + times;
        await RunUntilAsync(Nodes.UntilProbedAsync(until));
    }

    /// <summary>Lets the operator's writes fail after so many, as when its process has died.</summary>
    /// <returns>Ends when it has.</returns>
    public Task DieAfter(int writes)
    {
        var died = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var count = 0;
        Faults.Answer(
            request =>
            {
                if (!request.IsWrite)
                {
                    return false;
                }

                count++;
                WritesOfOperators++;
                if (count > writes)
                {
                    died.TrySetResult();
                }

                return count > writes;
            },
            503,
            int.MaxValue);
        return died.Task;
    }

    /// <summary>Writes that operators requested, as far as <see cref="DieAfter"/> counts.</summary>
    public int WritesOfOperators { get; private set; }

    /// <summary>The images of the nodes.</summary>
    public async Task<IEnumerable<string>> ImagesAsync() =>
        (await Api.ListAsync(Kind.Pod)).Select(pod => (string)pod["spec"]!["containers"]![0]!["image"]!);

    /// <summary>The operator's objects, without identities, which differ from run to run.</summary>
    public async Task<IReadOnlyList<string>> ObjectsAsync() =>
    [
        .. (await Task.WhenAll(new[] { Kind.StatefulSet, Kind.Service, Kind.ServiceAccount, Kind.Claim }.Select(Api.ListAsync)))
            .SelectMany(objects => objects)
            .Select(one => $"{one.Name} {one["metadata"]!["labels"]?.ToJsonString()} {one["spec"]?["template"]?.ToJsonString()}"
                .Replace(Api.Namespace, "NAMESPACE", StringComparison.Ordinal)),
    ];

    /// <summary>Lets time pass until a task has ended.</summary>
    public Task RunUntilAsync(Task task) => Clock.RunUntilAsync(task, Step, Pace);

    /// <summary>From now on the operator's time of day also moves with its timers, so that deadlines pass.</summary>
    public void Hurry() => Interlocked.CompareExchange(ref hurriedAt, Clock.GetTimestamp(), 0);

    /// <summary>Moves the operator's time of day by exactly so much, however many of its timers fire.</summary>
    public void Skip(TimeSpan time) => Interlocked.Add(ref skippedTicks, time.Ticks);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var @namespace in running.Keys.ToList())
        {
            await StopOperatorAsync(@namespace);
        }

        await proxy.DisposeAsync();
        await kubelet.DisposeAsync();
    }

    // It keeps to the API server's, with which pods are stamped: were it far ahead, every pod that starts or ends would look overdue.
    private DateTimeOffset TimeOfDay() => DateTimeOffset.UtcNow + Lead + TimeSpan.FromTicks(Volatile.Read(ref skippedTicks))
        + (Volatile.Read(ref hurriedAt) is not 0 and var since ? Clock.GetElapsedTime(since) : TimeSpan.Zero);
}
