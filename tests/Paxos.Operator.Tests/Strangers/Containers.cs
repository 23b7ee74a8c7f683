using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>The hosts of deployments on Docker: what an engine makes of a Compose file, a stack, or <c>docker run</c>.</summary>
internal static partial class Containers
{
    /// <summary>The stack that paxosctl generates. The stranger is on its overlay network, as any attached service would be.</summary>
    /// <returns>None if the resource is only for Kubernetes.</returns>
    public static async Task<IReadOnlyList<HostSetup>> OfResourceAsync(Site site, string text)
    {
        var (resource, stack) = (Path.Combine(site.Folder, "cluster.yaml"), Path.Combine(site.Folder, "stack.yml"));
        await File.WriteAllTextAsync(resource, text);
        var (exitCode, said) = await Shell.TryAsync(
            "sh", "-c", """ XDG_CONFIG_HOME=$3 "$0" swarm generate -f "$1" > "$2" """, IsolatedHost.Paxosctl, resource, stack, site.Folder);
        if (exitCode == 2 && said.Contains(" for Swarm", StringComparison.Ordinal))
        {
            return [];
        }

        Assert.True(exitCode == 0, said);
        return [.. OfFile(stack).Select(setup => setup with { Published = null })];
    }

    /// <summary>The services that run a node, with the defaults of the file's variables.</summary>
    public static IReadOnlyList<HostSetup> OfFile(string path)
    {
        var file = YamlJson.Read(Default().Replace(File.ReadAllText(path), "$1")).Single();
        return [.. file["services"]!.AsObject().Select(service => Of(service.Key, service.Value!, ReadSecret)).OfType<HostSetup>()];

        string ReadSecret(string name) =>
            File.ReadAllText(Path.Combine(Path.GetDirectoryName(path)!, (string)file["secrets"]![name]!["file"]!));
    }

    /// <param name="words">Those after <c>docker run</c>.</param>
    public static HostSetup OfRun(IReadOnlyList<string> words)
    {
        var image = words.ToList().FindIndex(word => word.StartsWith("paxos-", StringComparison.Ordinal) && word.Contains(':'));
        var options = words.Take(image).Where(word => word is not ("--detach" or "--rm")).Chunk(2)
            .ToLookup(pair => pair[0], pair => pair[1]);
        Assert.Subset(new HashSet<string> { "--name", "--publish", "--env" }, options.Select(option => option.Key).ToHashSet());
        return new("container", CommandOf(words[image], [.. words.Skip(image + 1)]))
        {
            Variables = options["--env"].Select(variable => variable.Split('=', 2)).ToDictionary(pair => pair[0], pair => pair[1]),
            Published = [.. options["--publish"].SelectMany(PublishedOf)],
        };
    }

    private static HostSetup? Of(string name, JsonNode service, Func<string, string> readSecret)
    {
        var command = Words("entrypoint") is [_, ..] entry
            ? [.. entry, .. Words("command")]
            : CommandOf((string)Field("image")!, Words("command"));
        var setup = new HostSetup(name, command);
        if (setup.IsClient)
        {
            return null;
        }

        // A file in it makes the folder at which an engine would mount the volume.
        var stamps = List("volumes").Where(mount => mount is JsonObject && $"{mount["source"]}" == "stamps")
            .Select(mount => (Path: $"{mount["target"]}/mounted", Text: ""));
        var secrets = List("secrets").Select(secret => (Path: $"/run/secrets/{secret["target"]}", Text: readSecret($"{secret["source"]}")));
        return setup with
        {
            Variables = Field("environment")!.AsObject().ToDictionary(variable => variable.Key, variable => variable.Value!.ToString()),
            Files = secrets.Concat(stamps).ToDictionary(file => file.Path, file => file.Text),
            Published = [.. List("ports").SelectMany(port => PublishedOf(port is JsonObject ? $"{port["target"]}" : $"{port}"))],
        };

        JsonNode? Field(string field) => service[field] ?? service["<<"]?[field];

        IEnumerable<JsonNode> List(string field) => (Field(field) as JsonArray ?? []).OfType<JsonNode>();

        string[] Words(string field) => Field(field) is JsonValue line ? $"{line}".Split(' ') : [.. List(field).Select(word => $"{word}")];
    }

    private static string[] CommandOf(string image, string[] command) => image.Split(':')[0].Split('/')[^1] switch
    {
        "paxos-node" => ["paxos-node", .. command],
        "paxos-etcd" => command.Length > 0 ? command : ["etcd"],
        _ => throw new InvalidOperationException($"This test does not know whether the image {image} runs a store."),
    };

    private static IEnumerable<int> PublishedOf(string mapping) =>
        mapping.StartsWith("127.0.0.1:", StringComparison.Ordinal) ? [] : [int.Parse(mapping.Split(':')[^1], CultureInfo.InvariantCulture)];

    [GeneratedRegex(@"\$\{\w+:-([^}]*)\}")]
    private static partial Regex Default();
}
