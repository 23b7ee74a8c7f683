using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Tests.Planning;

/// <summary>
/// A settled <see cref="SimulatedCluster"/> whose objects a real API server keeps, so the planner sees their defaults, their merged lists
/// and the owners of their fields. Pods, nodes and time stay simulated.
/// </summary>
internal sealed class ServedCluster
{
    // Controllers would make pods, and collect the objects, whose owner is only simulated.
    private static readonly Lazy<Task<LocalKubernetes>> Server = new(LocalKubernetes.StartWithoutControllersAsync);

    private readonly ApiClient api;

    private ServedCluster(ApiClient api) => this.api = api;

    public SimulatedCluster World { get; } = SimulatedClusters.Settled();

    public static async Task<ServedCluster> StartAsync()
    {
        var served = new ServedCluster(await (await Server.Value).CreateNamespaceAsync());
        await served.ApplyAsync(served.World.Done.AsEnumerable().Reverse().OfType<ApplyObject>().DistinctBy(apply => apply.Subject));
        Assert.True(served.World.Plan().IsSettled);
        return served;
    }

    /// <summary>Does one pass of the operator, lets the pods follow, and returns the plan.</summary>
    public async Task<Plan> PassAsync(TimeSpan pause)
    {
        var plan = World.PlanAndReport();
        World.Execute(plan);
        await ApplyAsync(plan.Actions.OfType<ApplyObject>());
        World.MakePods();
        World.StartPods();
        World.Now += pause;
        return plan;
    }

    /// <summary>Changes an object as another manager.</summary>
    /// <param name="what">Kind and name.</param>
    /// <param name="who">The field manager; null for a webhook, whose changes have no owner.</param>
    public async Task ChangeAsync(string what, string? who, Action<JsonNode> change)
    {
        if (who is null)
        {
            World.Change(what, change);
            return;
        }

        var value = await api.SendAsync(HttpMethod.Get, PathOf(what));
        change(value);
        Show(what, await api.SendAsync(HttpMethod.Put, $"{PathOf(what)}?fieldManager={who}", value.ToJsonString(), "application/json"));
    }

    /// <summary>An object as the server has it, without what each write changes.</summary>
    public async Task<string> ReadAsync(string what)
    {
        var value = await api.SendAsync(HttpMethod.Get, PathOf(what));
        Array.ForEach(["managedFields", "resourceVersion", "generation"], name => value["metadata"]!.AsObject().Remove(name));
        return value.ToJsonString();
    }

    private async Task ApplyAsync(IEnumerable<ApplyObject> actions)
    {
        foreach (var apply in actions)
        {
            var value = ObjectJson.Serialize(apply.Target);
            value["metadata"]!["namespace"] = api.Namespace;
            var (kind, name) = (KindOf(apply.Target), apply.Target.Metadata.Name);
            Show(apply.Subject, await api.ApplyAsync(kind, name, value.ToJsonString(), ObjectMetadata.FieldManager));
        }
    }

    // The simulation stands in for the controllers, so its status and identity stay.
    private void Show(string what, JsonObject stored) => World.Change(what, value =>
    {
        foreach (var name in (string[])["namespace", "uid", "generation", "creationTimestamp"])
        {
            stored["metadata"]![name] = value["metadata"]![name]?.DeepClone();
        }

        foreach (var (name, field) in stored.Where(field => field.Key != "status"))
        {
            value[name] = field?.DeepClone();
        }
    });

    private string PathOf(string what)
    {
        var present = World.Objects.Single(one => $"{one.Kind}/{one.Metadata.Name}" == what);
        return KindOf(present).PathOf(api.Namespace, present.Metadata.Name);
    }

    private static Kind KindOf(IKubernetesObject<V1ObjectMeta> one) => new(one.ApiVersion, one.GetKubernetesTypeMetadata().PluralName);
}
