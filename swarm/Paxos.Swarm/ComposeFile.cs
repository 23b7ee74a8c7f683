using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Yaml;
using static Paxos.Deployment.JsonNodes;

namespace Paxos.Swarm;

/// <summary>Writes a stack as the file that <c>docker stack deploy</c> reads.</summary>
public static class ComposeFile
{
    /// <summary>The stack's own network, by which the nodes reach each other.</summary>
    public const string Network = "nodes";

    /// <summary>Docker's usual logging driver.</summary>
    public const string LogDriver = "json-file";

    /// <summary>The Compose format that every engine since 20.10 accepts. Older engines reject a file without a version.</summary>
    private const string FormatVersion = "3.8";

    /// <summary>The first version with <c>start_interval</c>, which engines before 27 may not read.</summary>
    private const string StartIntervalVersion = "3.12";

    public static string ToYaml(StackPlan stack) =>
        $"# The PaxosCluster '{stack.Cluster}' as a stack: docker stack deploy --compose-file FILE {stack.Cluster}\n"
        + "# Made by 'paxosctl swarm generate'. Change the resource and regenerate it; changes made here are lost.\n"
        + YamlWriter.Write(ToJson(stack));

    public static JsonObject ToJson(StackPlan stack) => Fields(
        ("version", stack.Services.Any(service => service.HealthCheck.StartInterval is not null) ? StartIntervalVersion : FormatVersion),
        ("services", Fields(stack.Services.Select(service => (service.Name, (JsonNode?)Service(service))))),
        ("networks", new JsonObject
        {
            [Network] = Fields(
                ("driver", "overlay"),
                ("driver_opts", Fields(stack.NetworkOptions.Select(option => (option.Name, (JsonNode?)option.Value))).NullIfEmpty()),
                ("labels", new JsonObject { [ClusterLabels.Cluster] = stack.Cluster })),
        }),
        ("volumes", Fields(
            from mount in stack.Services.SelectMany(service => service.Mounts).DistinctBy(mount => mount.Volume)
            select (mount.Volume, (JsonNode?)Volume(mount)))),
        ("secrets", Secrets(stack).NullIfEmpty()));

    private static JsonObject Service(ServicePlan service) => Fields(
        ("image", service.PinnedImage ?? service.Image),
        ("hostname", service.Name),
        ("command", new JsonArray("--name", service.Name)),
        ("environment", Escaped(service.Variables)),
        ("networks", !service.HasAlias ? new JsonArray(Network) : new JsonObject
        {
            [Network] = new JsonObject { ["aliases"] = new JsonArray(ServiceAlias.Of(service.Cluster, service.Name)) },
        }),
        ("ports", service.Ports.Count == 0 ? null : new JsonArray([.. service.Ports.Select(Port)])),
        ("volumes", new JsonArray([.. service.Mounts.Select(VolumeMount)]).NullIfEmpty()),
        ("secrets", new JsonArray([.. service.Secrets.Select(SecretMount)]).NullIfEmpty()),
        ("read_only", true),
        ("cap_drop", new JsonArray("ALL")),
        ("healthcheck", Fields(
            ("test", Escaped(LivenessCheck.Test)),
            ("interval", Seconds(service.HealthCheck.Interval)),
            ("timeout", Seconds(LivenessCheck.Timeout)),
            ("retries", LivenessCheck.Retries),
            ("start_period", Seconds(LivenessCheck.StartPeriod)),
            ("start_interval", service.HealthCheck.StartInterval is { } interval ? Seconds(interval) : null))),
        ("stop_grace_period", Seconds(ServicePlan.StopGracePeriod)),
        ("logging", !service.LimitsLog ? null : new JsonObject { ["driver"] = LogDriver, ["options"] = Escaped(ServicePlan.LogOptions) }),
        ("labels", Escaped(service.Labels)),
        ("deploy", Deploy(service)));

    private static JsonObject VolumeMount(ServiceMount mount) => new()
    {
        ["type"] = "volume",
        ["source"] = mount.Volume,
        ["target"] = mount.Target,
    };

    private static JsonObject SecretMount(ServiceSecret secret) => new()
    {
        ["source"] = secret.Name,
        ["target"] = secret.Setting,
        ["uid"] = ServiceSecret.Owner,
        ["gid"] = ServiceSecret.Owner,
        ["mode"] = ServiceSecret.Mode,
    };

    private static JsonObject Secrets(StackPlan stack) => Fields(
        from secret in stack.Services.SelectMany(service => service.Secrets).DistinctBy(secret => secret.Name)
        select (secret.Name, secret.File is null ? new JsonObject { ["external"] = true } : (JsonNode?)new JsonObject
        {
            ["name"] = secret.Name,
            ["file"] = Escape(secret.File),
            ["labels"] = new JsonObject { [ClusterLabels.Cluster] = stack.Cluster },
        }));

    private static JsonObject Port(PublishedPort port) => new()
    {
        ["target"] = port.Target,
        ["published"] = port.Published,
        ["protocol"] = "tcp",
        ["mode"] = port.Mode,
    };

    private static JsonObject Deploy(ServicePlan service)
    {
        var labels = Escaped(ClusterLabels.Merge(service.Labels, service.ServiceLabels));
        if (service.PinnedImage is { } pinned && ImageName.IsId(pinned))
        {
            labels[ServicePlan.ImageLabel] = service.Image;
        }

        return Fields(
            ("mode", "replicated"),
            ("replicas", 1),
            ("endpoint_mode", service.EndpointMode),
            ("labels", labels),
            ("placement", service.Constraints.Count == 0 ? null : new JsonObject { ["constraints"] = Escaped(service.Constraints) }),
            ("resources", Resources(service.Resources)),
            ("restart_policy", new JsonObject
            {
                ["condition"] = ServicePlan.RestartCondition,
                ["delay"] = Seconds(ServicePlan.RestartDelay),
            }),
            ("update_config", UpdatePolicy()),
            ("rollback_config", UpdatePolicy()));
    }

    private static JsonObject UpdatePolicy() => new()
    {
        ["parallelism"] = 1,
        ["order"] = ServicePlan.UpdateOrder,
        ["failure_action"] = ServicePlan.UpdateFailureAction,
        ["monitor"] = Seconds(ServicePlan.UpdateMonitorTime),
    };

    private static JsonObject Resources(ResourcesSpec resources) => Fields(
        ("limits", Fields(("cpus", Cores(resources.Limits.Cpu)), ("memory", Bytes(resources.Limits.Memory))).NullIfEmpty()),
        ("reservations", Fields(("cpus", Cores(resources.Requests.Cpu)), ("memory", Bytes(resources.Requests.Memory)))));

    private static string? Cores(Quantity? cpu) => cpu?.Value.ToString("0.#########", CultureInfo.InvariantCulture);

    // Docker's suffix M means MiB. Whole is the quantity in bytes.
    private static string? Bytes(Quantity? memory)
    {
        if (memory is null)
        {
            return null;
        }

        if (memory.Whole % (1 << 20) == 0)
        {
            return $"{memory.Whole >> 20}M";
        }

        return $"{memory.Whole}b";
    }

    private static JsonObject Volume(ServiceMount mount) => new()
    {
        ["driver"] = "local",
        ["labels"] = Escaped(mount.Labels),
    };

    private static string Seconds(TimeSpan time) => $"{time.TotalSeconds}s";

    private static JsonObject Escaped(IReadOnlyDictionary<string, string> values) =>
        new(values.Select(text => KeyValuePair.Create<string, JsonNode?>(text.Key, Escape(text.Value))));

    private static JsonArray Escaped(IReadOnlyList<string> values) => values.Select(Escape).ToJsonArray();

    // The docker CLI interpolates $NAME in stack files; $$ escapes it.
    private static string Escape(string text) => text.Replace("$", "$$", StringComparison.Ordinal);
}
