using System.Text.Json.Nodes;
using Paxos.Deployment;

namespace Paxos.Swarm;

/// <summary>Builds the spec that <c>docker service inspect</c> should show for a planned service, to compare with the real one.</summary>
public static class DockerServiceSpec
{
    /// <summary>The label by which Docker knows a stack's services.</summary>
    public const string StackLabel = "com.docker.stack.namespace";

    public static JsonObject FromPlan(ServicePlan service) => new()
    {
        ["Labels"] = Labels(service.Cluster, ClusterLabels.Merge(service.Labels, service.ServiceLabels)),
        ["TaskTemplate"] = new JsonObject
        {
            ["ContainerSpec"] = Container(service),
            ["Resources"] = new JsonObject
            {
                ["Limits"] = Amounts(service.Resources.Limits.Cpu, service.Resources.Limits.Memory),
                ["Reservations"] = Amounts(service.Resources.Requests.Cpu, service.Resources.Requests.Memory),
            },
            ["RestartPolicy"] = new JsonObject
            {
                ["Condition"] = ServicePlan.RestartCondition,
                ["Delay"] = Nanoseconds(ServicePlan.RestartDelay),
            },
            ["Placement"] = new JsonObject { ["Constraints"] = service.Constraints.ToJsonArray() },
            ["Networks"] = new JsonArray(new JsonObject
            {
                ["Aliases"] = service.HasAlias
                    ? new JsonArray(ServiceAlias.Of(service.Cluster, service.Name), service.Name)
                    : new JsonArray(service.Name),
            }),
            ["LogDriver"] = !service.LimitsLog ? null
                : new JsonObject { ["Name"] = ComposeFile.LogDriver, ["Options"] = ServicePlan.LogOptions.ToJsonObject() },
        },
        ["Mode"] = new JsonObject { ["Replicated"] = new JsonObject { ["Replicas"] = 1 } },
        ["UpdateConfig"] = UpdatePolicy(),
        ["RollbackConfig"] = UpdatePolicy(),
        ["EndpointSpec"] = new JsonObject
        {
            ["Mode"] = service.EndpointMode,
            ["Ports"] = new JsonArray([.. service.Ports.Select(Port)]),
        },
    };

    private static JsonObject Container(ServicePlan service) => new()
    {
        ["Labels"] = Labels(service.Cluster, service.Labels),
        ["Args"] = new JsonArray("--name", service.Name),
        ["Hostname"] = service.Name,
        ["Env"] = service.Variables.Select(variable => $"{variable.Key}={variable.Value}").Order(StringComparer.Ordinal).ToJsonArray(),
        ["ReadOnly"] = true,
        ["Mounts"] = new JsonArray([.. service.Mounts.Select(mount => Mount(service.Cluster, mount))]),
        ["Secrets"] = new JsonArray([.. service.Secrets.Select(Secret)]),
        ["StopGracePeriod"] = Nanoseconds(ServicePlan.StopGracePeriod),
        ["Healthcheck"] = new JsonObject
        {
            ["Test"] = LivenessCheck.Test.ToJsonArray(),
            ["Interval"] = Nanoseconds(service.HealthCheck.Interval),
            ["Timeout"] = Nanoseconds(LivenessCheck.Timeout),
            ["StartPeriod"] = Nanoseconds(LivenessCheck.StartPeriod),
            ["Retries"] = LivenessCheck.Retries,
        },
        ["CapabilityDrop"] = new JsonArray("ALL"),
    };

    private static JsonObject Mount(string stack, ServiceMount mount) => new()
    {
        ["Type"] = "volume",
        ["Source"] = $"{stack}_{mount.Volume}",
        ["Target"] = mount.Target,
        ["VolumeOptions"] = new JsonObject
        {
            ["Labels"] = Labels(stack, mount.Labels),
            ["DriverConfig"] = new JsonObject { ["Name"] = "local" },
        },
    };

    private static JsonObject Secret(ServiceSecret secret) => new()
    {
        ["File"] = new JsonObject
        {
            ["Name"] = secret.Setting,
            ["UID"] = ServiceSecret.Owner,
            ["GID"] = ServiceSecret.Owner,
            ["Mode"] = ServiceSecret.Mode,
        },
        ["SecretName"] = secret.Name,
    };

    private static JsonObject Port(PublishedPort port) => new()
    {
        ["Protocol"] = "tcp",
        ["TargetPort"] = port.Target,
        ["PublishedPort"] = port.Published,
        ["PublishMode"] = port.Mode,
    };

    private static JsonObject Amounts(Quantity? cpu, Quantity? memory) => new()
    {
        ["NanoCPUs"] = cpu is null ? null : (long)(decimal.Round(cpu.Value, 9, MidpointRounding.AwayFromZero) * 1_000_000_000),
        ["MemoryBytes"] = memory?.Whole,
    };

    private static JsonObject UpdatePolicy() => new()
    {
        ["Parallelism"] = 1,
        ["FailureAction"] = ServicePlan.UpdateFailureAction,
        ["Monitor"] = Nanoseconds(ServicePlan.UpdateMonitorTime),
        ["Order"] = ServicePlan.UpdateOrder,
    };

    private static JsonObject Labels(string stack, IReadOnlyDictionary<string, string> labels) =>
        ClusterLabels.Merge(labels, [new(StackLabel, stack)]).ToJsonObject();

    private static long Nanoseconds(TimeSpan time) => time.Ticks * TimeSpan.NanosecondsPerTick;
}
