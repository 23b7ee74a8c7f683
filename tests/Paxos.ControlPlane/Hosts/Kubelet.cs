using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using Paxos.ControlPlane.Client;

namespace Paxos.ControlPlane.Hosts;

/// <summary>
/// Stands in for the kubelets of some hosts, which would need images. It runs the pods that the scheduler gives them as an
/// <see cref="IPodRunner"/> says, and provisions their claims.
/// </summary>
internal sealed class Kubelet : IAsyncDisposable
{
    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan BusyPause = TimeSpan.FromSeconds(1);

    private readonly ApiClient api;
    private readonly IPodRunner runner;
    private readonly Provisioner provisioner;
    private readonly ConcurrentDictionary<string, NodeObject> hosts = new();
    private readonly ConcurrentDictionary<Kind, IReadOnlyList<JsonObject>> seen = new();
    private readonly Dictionary<string, (JsonObject Pod, PodState? Reported)> started = [];
    private readonly CancellationTokenSource stopping = new();

    // One pass sees all changes before it, so further calls for one are dropped.
    private readonly Channel<bool> wakes = Channel.CreateBounded<bool>(1);
    private Task running = Task.CompletedTask;

    private Kubelet(ApiClient api, IPodRunner runner) => (this.api, this.runner, provisioner) = (api, runner, new Provisioner(api));

    /// <summary>Registers hosts, and serves them until it is disposed.</summary>
    /// <param name="api">For one namespace, whose hosts these are; or for all of a control plane that has no other kubelet.</param>
    /// <param name="runner">Runs the pods.</param>
    /// <param name="hosts">How many.</param>
    public static async Task<Kubelet> StartAsync(ApiClient api, IPodRunner runner, int hosts = 5)
    {
        var kubelet = new Kubelet(api, runner);
        foreach (var host in await Task.WhenAll(Enumerable.Range(1, hosts).Select(number => NodeObject.RegisterAsync(api, number))))
        {
            kubelet.hosts[host.Name] = host;
        }

        runner.Changed += kubelet.Wake;
        Func<Task>[] loops =
        [
            kubelet.RunAsync, kubelet.BeatAsync,
            () => kubelet.MirrorAsync(Kind.Pod), () => kubelet.MirrorAsync(Kind.Claim), () => kubelet.MirrorAsync(Kind.Secret),
        ];
        kubelet.running = Task.WhenAll(loops.Select(loop => Task.Run(() => kubelet.OutlastAsync(loop))));
        return kubelet;
    }

    /// <summary>Stops, and throws what has made it fail before.</summary>
    public async ValueTask DisposeAsync()
    {
        runner.Changed -= Wake;
        await stopping.CancelAsync();
        try
        {
            await running;
        }
        catch (OperationCanceledException)
        {
            // As it was asked to.
        }

        stopping.Dispose();
    }

    private void Wake() => wakes.Writer.TryWrite(true);

    private IReadOnlyList<JsonObject> Seen(Kind kind) => seen.GetValueOrDefault(kind, []);

    // Like a real kubelet, it goes on when a busy server has given a request up.
    private async Task OutlastAsync(Func<Task> loop)
    {
        while (true)
        {
            try
            {
                await loop();
            }
            catch (HttpRequestException busy) when (busy.StatusCode is HttpStatusCode.GatewayTimeout or HttpStatusCode.TooManyRequests)
            {
                await Task.Delay(BusyPause, stopping.Token);
                Wake();
            }
        }
    }

    private async Task MirrorAsync(Kind kind)
    {
        await foreach (var objects in api.WatchAsync(kind, stopping.Token))
        {
            seen[kind] = objects;
            Wake();
        }
    }

    private async Task BeatAsync()
    {
        using var timer = new PeriodicTimer(HeartbeatInterval);
        while (await timer.WaitForNextTickAsync(stopping.Token))
        {
            await Task.WhenAll(hosts.Values.Select(host => host.BeatAsync()));
        }
    }

    private async Task RunAsync()
    {
        await foreach (var _ in wakes.Reader.ReadAllAsync(stopping.Token))
        {
            await provisioner.ProvideAsync(Seen(Kind.Claim));
            var pods = Seen(Kind.Pod);

            // Pods that were deleted by force.
            foreach (var uid in started.Keys.Except(pods.Select(pod => pod.Uid)).Where(uid => runner.Stop(started[uid].Pod)).ToList())
            {
                started.Remove(uid);
            }

            foreach (var pod in pods.Where(pod => hosts.ContainsKey((string?)pod["spec"]!["nodeName"] ?? "")))
            {
                try
                {
                    await (pod.IsTerminating ? EndAsync(pod) : KeepAsync(pod));
                }
                catch (HttpRequestException refusal) when (refusal.StatusCode is HttpStatusCode.Conflict or HttpStatusCode.NotFound)
                {
                    // The pod has changed since it was seen, and its watch is about to call for another pass.
                }
            }
        }
    }

    private async Task EndAsync(JsonObject pod)
    {
        if (started.ContainsKey(pod.Uid) && !runner.Stop(pod))
        {
            return;
        }

        started.Remove(pod.Uid);
        var options = $$"""{"gracePeriodSeconds": 0, "preconditions": {"uid": "{{pod.Uid}}"} }""";
        await api.In(pod.Namespace).DeleteAsync(Kind.Pod, pod.Name, options);
    }

    private async Task KeepAsync(JsonObject pod)
    {
        started.TryAdd(pod.Uid, (pod, null));

        // A pod that has started keeps its files while a Secret is missing.
        var canRun = HasSecrets(pod) || (string?)pod["status"]?["phase"] == "Running";
        var state = canRun ? runner.Run(pod) : new PodState { WaitingReason = "ContainerCreating" };

        // The controller manager also writes the condition, for the pods of a host that was silent.
        if (state != started[pod.Uid].Reported || pod.Is("Ready") != state.IsReady)
        {
            var path = Kind.Pod.PathOf(pod.Namespace, $"{pod.Name}/status");
            await api.SendAsync(HttpMethod.Patch, path, PodStatus.Patch(pod, state), "application/strategic-merge-patch+json");
            started[pod.Uid] = (pod, state);
        }
    }

    private bool HasSecrets(JsonObject pod) => (pod["spec"]!["volumes"] as JsonArray ?? [])
        .SelectMany(volume => volume!["projected"]?["sources"] as JsonArray ?? [])
        .Select(source => source!["secret"])
        .OfType<JsonNode>()
        .All(reference => (bool?)reference["optional"] == true
            || Seen(Kind.Secret).Any(secret => secret.Name == (string?)reference["name"] && secret.Namespace == pod.Namespace));
}
