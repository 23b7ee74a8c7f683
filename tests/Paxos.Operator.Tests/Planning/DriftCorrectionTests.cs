using System.Text.Json.Nodes;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>What people, webhooks and other controllers change in the operator's objects.</summary>
public sealed class DriftCorrectionTests
{
    private const string Pod = "spec.template.spec";
    private const string Workload = "StatefulSet/paxos-client";

    /// <summary>The object, the path, and what another manager adds there.</summary>
    public static TheoryData<string, string, string> Additions => new()
    {
        { Workload, $"{Pod}.containers.0.env", """{"name": "HTTP_PROXY", "value": "http://proxy.example"}""" },
        { Workload, $"{Pod}.containers.0.ports", """{"containerPort": 9999, "protocol": "TCP"}""" },
        { Workload, $"{Pod}.containers.0.volumeMounts", """{"mountPath": "/scratch", "name": "tmp"}""" },
        { Workload, $"{Pod}.containers", """{"name": "istio-proxy", "image": "istio/proxyv2"}""" },
        { Workload, $"{Pod}.initContainers", """{"name": "istio-init", "image": "istio/proxyv2"}""" },
        { Workload, $"{Pod}.volumes", """{"name": "ca", "configMap": {"name": "ca"}}""" },
        { Workload, $"{Pod}.tolerations", """{"key": "gpu", "operator": "Exists"}""" },
        { Workload, $"{Pod}.imagePullSecrets", """{"name": "mirror"}""" },
        { Workload, $"{Pod}.topologySpreadConstraints",
            """{"topologyKey": "example.com/rack", "maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway"}""" },
        { "StatefulSet/paxos-acceptor2", $"{Pod}.containers.0.env", """{"name": "TZ", "value": "Europe/Berlin"}""" },
        { "StatefulSet/paxos-learner", $"{Pod}.nodeSelector", """{"example.com/pool": "spot"}""" },
        { "StatefulSet/paxos-proposer", "spec.template.metadata.annotations", """{"sidecar.istio.io/status": "injected"}""" },
        { "Service/paxos-client", "spec.ports", """{"name": "extra", "port": 9000, "protocol": "TCP", "targetPort": 9000}""" },
        { "Service/paxos-peers", "metadata.labels", """{"team": "storage"}""" },
        { "ServiceAccount/paxos-node", "imagePullSecrets", """{"name": "paxos-node-dockercfg"}""" },
        { "PodDisruptionBudget/paxos-learner", "spec", """{"unhealthyPodEvictionPolicy": "AlwaysAllow"}""" },
        { "NetworkPolicy/paxos-nodes", "metadata.annotations", """{"policies.kyverno.io/checked": "true"}""" },
        { "PersistentVolumeClaim/paxos-acceptor1-g1", "metadata.finalizers", "\"snapshot.example.com/keep\"" },
    };

    /// <summary>The object, the path, and another manager's value for a field of the operator.</summary>
    public static TheoryData<string, string, string> Values => new()
    {
        { Workload, $"{Pod}.containers.0.image", "\"mirror.example/paxos-node:0.8.0\"" },
        { Workload, $"{Pod}.containers.0.env.3.value", "\"somebody\"" },
        { Workload, $"{Pod}.containers.0.args", """["--name", "somebody"]""" },
        { Workload, "spec.replicas", "7" },
        { "Service/paxos-client", "spec.selector", """{"app": "somebody"}""" },
        { "Service/paxos-peers", "spec.publishNotReadyAddresses", "false" },
        { "ServiceAccount/paxos-node", "automountServiceAccountToken", "true" },
        { "PodDisruptionBudget/paxos-acceptor", "spec.minAvailable", "0" },
        { "NetworkPolicy/paxos-nodes", "spec.ingress", "[{}]" },
        { "PersistentVolumeClaim/paxos-acceptor1-g1", "metadata.labels", """{"paxos.dev/cluster": "paxos"}""" },
    };

    public static IEnumerable<object[]> AdditionsBeforeUpgrade => Additions.Where((_, row) => TestRun.IsLong || row % 6 == 0);

    [Theory]
    [MemberData(nameof(Additions))]
    [Trait("Area", "kubernetes")]
    public async Task What_others_add_is_left(string what, string place, string added)
    {
        foreach (var who in new[] { null, "kubectl-edit" })
        {
            var served = await ServedCluster.StartAsync();

            await served.ChangeAsync(what, who, value => Add(value, place, JsonNode.Parse(added)!));

            Assert.Empty(served.World.Plan().Actions);
            Assert.True(served.World.Plan().IsSettled);
        }
    }

    [Theory]
    [MemberData(nameof(AdditionsBeforeUpgrade))]
    [Trait("Area", "kubernetes")]
    public async Task What_others_add_outlasts_an_upgrade(string what, string place, string added)
    {
        var served = await ServedCluster.StartAsync();
        await served.ChangeAsync(what, "kubectl-edit", value => Add(value, place, JsonNode.Parse(added)!));

        served.World.Edit(spec => spec with { Version = "0.8.1" });
        for (var pass = 0; pass < 60 && !served.World.Plan().IsSettled; pass++)
        {
            await served.PassAsync(TimeSpan.FromSeconds(11));
        }

        Assert.Equal("Ready", served.World.Status().Phase);
        Assert.All(served.World.Pods.Values, pod => Assert.Equal("0.8.1", pod.Version));
        var firstField = JsonNode.Parse(added)!.ToJsonString().Trim('{', '}').Split(',')[0];
        Assert.Contains(firstField, await served.ReadAsync(what), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Values))]
    [Trait("Area", "kubernetes")]
    public async Task A_value_of_ours_that_somebody_changed_is_put_right_once(string what, string place, string theirs)
    {
        var served = await ServedCluster.StartAsync();
        var ours = await served.ReadAsync(what);

        await served.ChangeAsync(what, "kubectl-edit", value => Set(value, place, JsonNode.Parse(theirs)!));
        Assert.NotEqual(ours, await served.ReadAsync(what));
        var plan = await served.PassAsync(TimeSpan.Zero);

        Assert.Equal(what, Assert.Single(plan.Actions).Subject);
        Assert.True(served.World.Plan().IsSettled);
        Assert.Equal(ours, await served.ReadAsync(what));
    }

    [Theory]
    [InlineData("kyverno", "\"kyverno\" set it")]
    [LongInlineData(null, "a webhook changes it")]
    [Trait("Area", "kubernetes")]
    public async Task A_manager_that_reverts_a_field_each_time_is_named_and_repairs_become_rare(string? who, string named)
    {
        var served = await ServedCluster.StartAsync();
        var simulation = served.World;
        var applied = 0;
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        for (var end = simulation.Now + TimeSpan.FromHours(3); simulation.Now < end;)
        {
            await served.ChangeAsync(Workload, who, Revert);
            var plan = await served.PassAsync(TimeSpan.FromMinutes(1));
            applied += plan.Actions.OfType<ApplyObject>().Count(apply => apply.Subject == Workload);
        }

        Assert.InRange(applied, 5, 16);
        Assert.All(simulation.Pods.Values, pod => Assert.Equal("0.8.1", pod.Version));
        await served.ChangeAsync(Workload, who, Revert);
        var status = simulation.Status();
        Assert.Equal("Ready", status.Phase);
        var advice = status.Conditions.Single(condition => condition.Type == "Advice");
        Assert.Equal("FieldHeld", advice.Reason);
        Assert.Contains(named, advice.Message, StringComparison.Ordinal);
        Assert.Contains("spec.template.spec.containers[node].imagePullPolicy of StatefulSet/paxos-client", advice.Message,
            StringComparison.Ordinal);

        static void Revert(JsonNode value) => Set(value, $"{Pod}.containers.0.imagePullPolicy", JsonValue.Create("Always"));
    }

    [Fact]
    public void A_new_spec_is_applied_at_once_however_often_somebody_has_changed_the_old_one_back()
    {
        var simulation = SimulatedClusters.Settled();
        for (var pass = 0; pass < 20; pass++)
        {
            simulation.Change(Workload, value => Set(value, "spec.replicas", JsonValue.Create(5)));
            simulation.Execute(simulation.Plan());
            simulation.Now += TimeSpan.FromMinutes(1);
        }

        simulation.Edit(spec => spec with { Clients = spec.Clients with { Replicas = 3 } });

        Assert.Contains(simulation.Plan().Actions, action => action.Subject == Workload);
    }

    private static void Add(JsonNode value, string place, JsonNode added)
    {
        var steps = place.Split('.');
        var parent = Find(value, steps[..^1]);
        if (added is JsonObject fields && parent[steps[^1]] is JsonObject present)
        {
            foreach (var (name, field) in fields)
            {
                present[name] = field?.DeepClone();
            }
        }
        else if (added is JsonObject && steps[^1] is "nodeSelector" or "annotations" or "labels")
        {
            parent[steps[^1]] = added;
        }
        else
        {
            parent[steps[^1]] ??= new JsonArray();
            parent[steps[^1]]!.AsArray().Add(added);
        }
    }

    private static void Set(JsonNode value, string place, JsonNode theirs)
    {
        var steps = place.Split('.');
        var parent = Find(value, steps[..^1]);
        if (parent is JsonArray items)
        {
            items[int.Parse(steps[^1], System.Globalization.CultureInfo.InvariantCulture)] = theirs;
        }
        else
        {
            parent[steps[^1]] = theirs;
        }
    }

    private static JsonNode Find(JsonNode value, IEnumerable<string> steps) => steps.Aggregate(value, (found, step) =>
        found is JsonArray items ? items[int.Parse(step, System.Globalization.CultureInfo.InvariantCulture)]! : found[step]!);
}
