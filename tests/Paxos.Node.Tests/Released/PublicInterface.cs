using System.CommandLine;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Google.Protobuf.Reflection;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Logging;
using Paxos.Cli;
using Paxos.Cli.Streams;
using Paxos.Node.Observability.Pages;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.Observability.Pages;
using Paxos.Testing.Roles;

namespace Paxos.Node.Tests.Released;

/// <summary>
/// What a script or a program can use of the product, one line for each thing: verbs and options, settings, calls and messages, paths,
/// fields of the status, metrics, fields of the resource and values of the chart.
/// </summary>
internal static partial class PublicInterface
{
    /// <summary>All lines, sorted.</summary>
    public static async Task<IReadOnlyList<string>> DescribeAsync()
    {
        var environment = new CommandEnvironment
        {
            Input = Stream.Null,
            Output = TextWriter.Null,
            Error = TextWriter.Null,
            ReadVariable = _ => null,
        };
        string[] lines =
        [
            .. Verbs(new Paxosctl(environment).Grammar, "paxosctl", []),
            .. Settings().Matches(HelpText.Write()).Select(match => $"paxos-node {match.Value}"),
            .. Messages(),
            .. await PathsAsync(),
            .. Fields(JsonNode.Parse(StatusSamples.Everything.ToJson()), "/status.json "),
            .. Metrics(),
            .. Resource(),
            .. Fields(ReadYaml("charts/paxos-operator/values.yaml"), "chart "),
        ];
        return [.. lines.Distinct().Order(StringComparer.Ordinal)];
    }

    // A verb takes the options of those above it where they say so.
    private static IEnumerable<string> Verbs(Command command, string path, IReadOnlyList<Option> inherited)
    {
        IReadOnlyList<Option> options = [.. inherited, .. command.Options];
        foreach (var name in options.SelectMany(option => option.Aliases.Append(option.Name)))
        {
            yield return $"{path} {name}";
        }

        foreach (var verb in command.Subcommands)
        {
            foreach (var name in verb.Aliases.Append(verb.Name))
            {
                yield return $"{path} {name}";
            }

            foreach (var line in Verbs(verb, $"{path} {verb.Name}", [.. options.Where(option => option.Recursive)]))
            {
                yield return line;
            }
        }
    }

    // Numbers and types matter to programs that were built with the files of then, names to JSON and to those that are built again.
    private static IEnumerable<string> Messages() => typeof(Protos.Store).Assembly.GetTypes()
        .Where(type => type.Name.EndsWith("Reflection", StringComparison.Ordinal))
        .Select(type => type.GetProperty("Descriptor", BindingFlags.Public | BindingFlags.Static)?.GetValue(null))
        .OfType<FileDescriptor>()
        .SelectMany(file => (string[])
        [
            .. file.Services.SelectMany(service => service.Methods).Select(call =>
                $"proto {call.FullName}({call.InputType.FullName}) {call.OutputType.FullName}"),
            .. file.MessageTypes.SelectMany(Messages),
            .. file.EnumTypes.SelectMany(Members),
        ]);

    private static IEnumerable<string> Messages(MessageDescriptor message) =>
    [
        .. message.Fields.InDeclarationOrder().Select(field =>
            $"proto {message.FullName}.{field.Name} = {field.FieldNumber} {(field.IsRepeated ? "repeated " : "")}{TypeOf(field)}"),
        .. message.EnumTypes.SelectMany(Members),
        .. message.NestedTypes.SelectMany(Messages),
    ];

    private static IEnumerable<string> Members(EnumDescriptor type) =>
        type.Values.Select(value => $"proto {type.FullName}.{value.Name} = {value.Number}");

    private static string TypeOf(FieldDescriptor field) => field.FieldType switch
    {
        FieldType.Message => field.MessageType.FullName,
        FieldType.Enum => field.EnumType.FullName,
        _ => field.FieldType.ToString().ToLowerInvariant(),
    };

    private static async Task<IEnumerable<string>> PathsAsync()
    {
        await using var web = await WebHost.StartAsync(StatusSamples.Everything);
        await using var client = await EtcdPort.StartAsync();
        return [.. Paths(web.Routes).Select(path => $"web port {path}"), .. Paths(client.Routes).Select(path => $"client port {path}")];
    }

    // Those with a parameter serve what no other path does.
    private static IEnumerable<string> Paths(IEndpointRouteBuilder routes) => routes.DataSources
        .SelectMany(source => source.Endpoints).OfType<RouteEndpoint>()
        .Select(endpoint => endpoint.RoutePattern.RawText!).Where(path => !path.Contains('{', StringComparison.Ordinal));

    private static IEnumerable<string> Fields(JsonNode? node, string path)
    {
        if (node is JsonArray { Count: > 0 } array)
        {
            return Fields(array[0], path);
        }

        return node is JsonObject document
            ? document.SelectMany(pair => Fields(pair.Value, $"{path}{pair.Key}.").Prepend(path + pair.Key))
            : [];
    }

    // The values of labels are in queries and alerts, too; those of a node's own facts are its own.
    private static IEnumerable<string> Metrics()
    {
        using var logs = new LogRing(new LogRingOptions(), TimeProvider.System);
        var events = new EventCounters();
        foreach (var type in CoreTypes.All.Where(type => type.IsSubclassOf(typeof(Primitives.Event))))
        {
            events.Count(type.Name, LogLevel.Information);
        }

        var page = MetricsPage.Write(StatusSamples.Everything, logs, events) + EtcdMetrics.Write(StatusSamples.Everything, new());
        foreach (Match sample in Samples().Matches(page))
        {
            var name = sample.Groups["name"].Value;
            yield return $"metric {name}";
            foreach (var (label, value) in sample.Groups["label"].Captures.Zip(sample.Groups["value"].Captures))
            {
                yield return name == "paxos_node_info" ? $"metric {name} {label}" : $"metric {name} {label}={value}";
            }
        }
    }

    private static IEnumerable<string> Resource() =>
        ReadYaml("manifests/crd/paxosclusters.yaml")["spec"]!["versions"]!.AsArray()
            .SelectMany(version => Resource(version!["schema"]!["openAPIV3Schema"], $"PaxosCluster {version["name"]}"));

    private static IEnumerable<string> Resource(JsonNode? schema, string path) => schema?["items"] is { } items
        ? Resource(items, path)
        : (schema?["properties"]?.AsObject() ?? []).SelectMany(pair =>
            Resource(pair.Value, $"{path}.{pair.Key}").Prepend($"{path}.{pair.Key} {(string?)pair.Value!["type"] ?? "any"}"));

    private static JsonObject ReadYaml(string path) =>
        YamlJson.Read(File.ReadAllText(Path.Combine(Repository.Root, path))).Single();

    [GeneratedRegex(@"--[a-z][a-z-]+|PAXOS_[A-Z_]+|(?<=PAXOS_[A-Z_]+, )\w+")]
    private static partial Regex Settings();

    [GeneratedRegex("""^(?<name>\w+)(?:\{(?:(?<label>\w+)="(?<value>[^"]*)",?)+\})? """, RegexOptions.Multiline)]
    private static partial Regex Samples();
}
