using System.Globalization;
using System.Text.Json.Nodes;

namespace Paxos.Swarm;

/// <summary>A field of a running service that differs from what the resource wants.</summary>
/// <param name="Field">The name of a node's variable, or Docker's name, such as <c>Resources.Limits.MemoryBytes</c>.</param>
/// <param name="Restarts">Whether Swarm replaces the container when the field changes.</param>
public sealed record ServiceDifference(string Field, bool Restarts);

/// <summary>
/// Compares a running service with the one that the resource wants, as Swarm does: every field counts, also one that was added by hand. The
/// image is compared by <see cref="ImageName"/> instead.
/// </summary>
public static class ServiceComparison
{
    /// <summary>The service's label with the image that the stack file named.</summary>
    public const string StackImageLabel = "com.docker.stack.image";

    /// <summary>The one field under which all differences of secrets are shown.</summary>
    public const string Secrets = "Secrets";
    private const string Task = "TaskTemplate.";
    private const string Container = Task + "ContainerSpec.";
    private const string Environment = Container + "Env.";
    private const string Placement = Task + "Placement.";
    private const string Networks = Task + "Networks";

    /// <summary>Prefixes that are left out when a field is shown; the longest first.</summary>
    private static readonly string[] HiddenPrefixes = [Environment, Container, Task];

    /// <summary>Fields that Docker or <c>docker stack deploy</c> sets by itself.</summary>
    private static readonly string[] IgnoredFields =
    [
        "Name",
        $"Labels.{StackImageLabel}",
        $"Labels.{ServicePlan.ImageLabel}",
        $"{Container}Image",
        $"{Container}Isolation",
        $"{Task}ForceUpdate",
        $"{Task}Runtime",

        // Engines before 25 drop it.
        $"{Container}Healthcheck.StartInterval",
    ];

    /// <summary>The fields that differ, ordered by name.</summary>
    /// <param name="desired">The service that the resource specifies.</param>
    /// <param name="running">The service's <c>Spec</c> as <c>docker service inspect</c> shows it.</param>
    public static IReadOnlyList<ServiceDifference> Compare(ServicePlan desired, JsonNode running)
    {
        var expected = Flatten(DockerServiceSpec.FromPlan(desired));
        var actual = Flatten(running);

        // An upgrade that adds a variable shuffles them. Any deployment sorts them again, which Swarm takes for a new container.
        var variables = running["TaskTemplate"]?["ContainerSpec"]?["Env"]?.AsArray().Select(text => (string)text!).ToList() ?? [];
        var isShuffled = !variables.SequenceEqual(variables.Order(StringComparer.Ordinal));
        return
        [
            .. expected.Keys.Union(actual.Keys)
                .Where(field => expected.GetValueOrDefault(field) != actual.GetValueOrDefault(field))
                .Order(StringComparer.Ordinal)
                .Select(field => new ServiceDifference(ToDisplayName(field), isShuffled || Restarts(field)))
                .Distinct(),
        ];
    }

    // When only the placement changes, the container stays as long as its host still fits.
    private static bool Restarts(string field) =>
        (field.StartsWith(Task, StringComparison.Ordinal) && !field.StartsWith(Placement, StringComparison.Ordinal))
        || field.StartsWith("EndpointSpec.", StringComparison.Ordinal);

    private static string ToDisplayName(string field)
    {
        var prefix = HiddenPrefixes.FirstOrDefault(prefix => field.StartsWith(prefix, StringComparison.Ordinal));
        return field.StartsWith(Container + Secrets, StringComparison.Ordinal) ? Secrets : field[(prefix?.Length ?? 0)..];
    }

    private static Dictionary<string, string> Flatten(JsonNode spec)
    {
        var fields = new Dictionary<string, string>(StringComparer.Ordinal);
        Collect(spec, "", fields);
        return fields;
    }

    // Docker adds platforms when it asks a registry, and the ids of networks and secrets.
    private static bool IsIgnored(string field) => IgnoredFields.Contains(field)
        || field.StartsWith($"{Placement}Platforms", StringComparison.Ordinal)
        || (field.StartsWith(Container + Secrets, StringComparison.Ordinal) && field.EndsWith(".SecretID", StringComparison.Ordinal))
        || (field.StartsWith(Networks, StringComparison.Ordinal) && field.EndsWith(".Target", StringComparison.Ordinal));

    // An engine shows a field that was never set as empty, null, false or 0, or leaves it out.
    private static void Collect(JsonNode? node, string path, Dictionary<string, string> fields)
    {
        switch (node)
        {
            case JsonObject members:
                foreach (var (name, value) in members)
                {
                    Collect(value, path.Length == 0 ? name : $"{path}.{name}", fields);
                }

                break;
            case JsonArray items when items.Any(item => item is JsonObject):
                for (var index = 0; index < items.Count; index++)
                {
                    Collect(items[index], $"{path}.{ItemKey(items[index]!, path, index)}", fields);
                }

                break;
            case JsonArray strings when $"{path}." == Environment:
                foreach (var variable in strings.Select(text => text!.GetValue<string>().Split('=', 2)))
                {
                    fields[Environment + variable[0]] = variable[^1];
                }

                break;
            case not null when IsIgnored(path):
                break;
            case JsonArray strings when strings.Count > 0:
                fields[path] = strings.ToJsonString();
                break;
            case JsonValue value when value.ToString() is not ("" or "0" or "false"):
                fields[path] = value.ToString();
                break;
        }
    }

    // Ports, mounts and secrets are matched by target. A network's target is a generated ID, so networks are matched by index.
    private static string ItemKey(JsonNode item, string path, int index) =>
        path == Networks ? index.ToString(CultureInfo.InvariantCulture)
            : (item["TargetPort"] ?? item["Target"] ?? item["File"]?["Name"] ?? index).ToString();
}
