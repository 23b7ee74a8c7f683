using System.Globalization;
using System.Reflection;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using k8s;
using k8s.Models;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.ControlPlane.Faults;
using Paxos.ControlPlane.Hosts;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Tests.Planning;

namespace Paxos.Operator.Tests.Cli;

/// <summary>
/// A namespace that has a cluster as a world of the planner's tests left it: the resource, the status that the planner finds, objects, an
/// operator. paxosctl reaches it through a proxy, and its clock stands still at the world's time.
/// </summary>
internal sealed class StagedCluster : IAsyncDisposable
{
    public const string Name = "paxos";

    private Kubelet? kubelet;

    private StagedCluster(ApiClient api, FaultProxy proxy, DateTimeOffset now) => (Api, Proxy, Now) = (api, proxy, now);

    /// <summary>The test's own way to the namespace, past the proxy.</summary>
    public ApiClient Api { get; }

    public FaultProxy Proxy { get; }

    public StagedPods Pods { get; } = new();

    /// <summary>Where the resource is.</summary>
    public string Namespace => Api.Namespace;

    /// <summary>The time on the clock of paxosctl.</summary>
    public DateTimeOffset Now { get; }

    /// <summary>When the resource was created, by the server's clock.</summary>
    public string CreatedAt { get; private set; } = "never";

    /// <summary>A kubeconfig that names the proxy.</summary>
    public string Kubeconfig => Path.Combine(Folder, "kubeconfig");

    /// <summary>A folder that goes with it.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("paxos-status-").FullName;

    /// <summary>An empty namespace.</summary>
    public static async Task<StagedCluster> StartAsync(DateTimeOffset now = default)
    {
        var kubernetes = await SharedKubernetes.GetAsync();
        var staged = new StagedCluster(await kubernetes.CreateNamespaceAsync(), await FaultProxy.StartAsync(kubernetes), now);
        await staged.Proxy.WriteKubeconfigAsync(staged.Kubeconfig);
        return staged;
    }

    /// <summary>A namespace with what a world has.</summary>
    /// <param name="world">The world.</param>
    /// <param name="hasStatus">Whether an operator has ever looked.</param>
    /// <param name="status">What an operator has said; null for what the planner finds.</param>
    public static async Task<StagedCluster> CreateAsync(SimulatedCluster world, bool hasStatus = true, ClusterStatus? status = null)
    {
        var staged = await StartAsync(world.Now);
        var body = ClusterWriter.ToJson(world.Cluster);
        body["metadata"]!["namespace"] = staged.Namespace;
        var made = await staged.Api.ApplyAsync(Kind.Cluster, Name, body.ToJsonString());
        staged.CreatedAt = (string)made["metadata"]!["creationTimestamp"]!;
        if (hasStatus)
        {
            var said = StatusJson.Write(OfGeneration(status ?? world.Status(), (int)made["metadata"]!["generation"]!));
            await staged.Api.MergeAsync(Kind.Cluster, $"{Name}/status", new JsonObject { ["status"] = said }.ToJsonString());
        }

        return staged;
    }

    /// <summary>Makes the objects that an operator would have made, and waits for their pods.</summary>
    public async Task MakeObjectsAsync()
    {
        kubelet ??= await Kubelet.StartAsync(Api, Pods, hosts: 3);
        var objects = DesiredObjects.Build(ApiReader.Read(await Api.GetAsync(Kind.Cluster, Name)).Cluster);
        foreach (var made in objects)
        {
            var plural = made.GetType().GetCustomAttribute<KubernetesEntityAttribute>()!.PluralName;
            await Api.CreateAsync(new Kind(made.ApiVersion, plural), KubernetesJson.Serialize(made));
        }

        var wanted = objects.OfType<V1StatefulSet>().Sum(set => set.Spec.Replicas);
        await Api.UntilAsync(Kind.Pod, pods => pods.Count(pod => pod.Is("Ready")) == wanted);
    }

    /// <summary>Installs an operator, with so many pods, of this namespace or another.</summary>
    public async Task InstallOperatorAsync(int replicas = 1, string? watchedNamespace = null)
    {
        kubelet ??= await Kubelet.StartAsync(Api, Pods, hosts: 1);
        await Api.CreateAsync(Kind.Deployment, $$"""
            metadata: {name: paxos-operator, labels: {app.kubernetes.io/name: paxos-operator} }
            spec:
              replicas: {{replicas}}
              selector: {matchLabels: {app.kubernetes.io/name: paxos-operator} }
              template:
                metadata: {labels: {app.kubernetes.io/name: paxos-operator} }
                spec:
                  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault} }
                  containers:
                  - name: operator
                    image: example.com/paxos-operator:0.1.0
                    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]} }
                    env: [{name: WATCH_NAMESPACE, value: "{{watchedNamespace ?? Namespace}}"}, {name: REGISTRY_TOKEN, value: hunter2}]
            """);
        await Api.UntilAsync(Kind.Deployment, "paxos-operator", one => ((int?)one["status"]!["readyReplicas"] ?? 0) == replicas);
    }

    public Task AddSecretAsync(string name, params (string Key, string Text)[] values) => Api.CreateAsync(Kind.Secret, new JsonObject
    {
        ["metadata"] = new JsonObject { ["name"] = name },
        ["data"] = new JsonObject(values.Select(
            value => KeyValuePair.Create(value.Key, (JsonNode?)Convert.ToBase64String(Encoding.UTF8.GetBytes(value.Text))))),
    }.ToJsonString());

    /// <summary>Writes an event about the resource, so long ago.</summary>
    public async Task RecordEventAsync(string type, string reason, string message, TimeSpan ago, int count = 1)
    {
        var uid = (await Api.GetAsync(Kind.Cluster, Name)).Uid;
        await Api.CreateAsync(Kind.Event, new JsonObject
        {
            ["metadata"] = new JsonObject { ["generateName"] = "event-" },
            ["involvedObject"] = new JsonObject { ["kind"] = "PaxosCluster", ["namespace"] = Namespace, ["name"] = Name, ["uid"] = uid },
            ["type"] = type,
            ["reason"] = reason,
            ["message"] = message,
            ["count"] = count,
            ["lastTimestamp"] = (Now - ago).ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture),
        }.ToJsonString());
    }

    /// <summary>Ends when the server has answered so often for the resource's events, which is the last that a look asks for.</summary>
    public Task LooksAsync(int times)
    {
        var looked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Proxy.Faults.Noted += request =>
        {
            if (request is { Verb: "list", Resource: "events" } && Interlocked.Decrement(ref times) == 0)
            {
                looked.TrySetResult();
            }
        };
        return looked.Task.WaitAsync(TimeLimits.Kubernetes);
    }

    /// <summary>A text without what differs from run to run. The namespace is called prod in it.</summary>
    public string Steady(string text) => Regex.Replace(text, "^(AGE +).*$", "$1SOME", RegexOptions.Multiline)
        .Replace(Proxy.Address.ToString().TrimEnd('/'), "http://server", StringComparison.Ordinal)
        .Replace(Folder, "HOME", StringComparison.Ordinal)
        .Replace(Namespace, "prod", StringComparison.Ordinal)
        .Replace($"\"createdAt\": \"{CreatedAt}\"", "\"createdAt\": \"CREATED\"", StringComparison.Ordinal);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await Proxy.DisposeAsync();
        Directory.Delete(Folder, recursive: true);
        if (kubelet is not null)
        {
            await kubelet.DisposeAsync();
        }
    }

    private static ClusterStatus OfGeneration(ClusterStatus status, long generation) => status with
    {
        ObservedGeneration = generation,
        Conditions = [.. status.Conditions.Select(condition => condition with { ObservedGeneration = generation })],
    };
}
