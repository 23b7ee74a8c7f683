using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using static Paxos.Testing.GeneratedPage;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>The reference of one custom resource. A field that several objects have is explained at the first of them.</summary>
internal sealed partial class ResourceReference(string kind, string file)
{
    private readonly Dictionary<string, string> firstOwners = [];

    public string Write()
    {
        var definition = YamlJson.Read(File.ReadAllText(Path.Combine(Repository.Root, "manifests", "crd", file))).Single();
        var parts = definition["spec"]!["versions"]![0]!["schema"]!["openAPIV3Schema"]!["properties"]!;
        return Part("spec") + Part("status");

        string Part(string name) => $"\n## {kind}: {name}\n{List(Fields(parts[name]!, name).SelectMany(Items))}";
    }

    // Fields without a description are those of Kubernetes' own types. So are the fields of a condition.
    private static IEnumerable<Field> Fields(JsonNode schema, string path) =>
        from property in schema["properties"]?.AsObject() ?? []
        where property.Value!["description"] is not null && path != "status.conditions[]"
        let isRequired = (schema["required"]?.AsArray() ?? []).Any(name => (string?)name == property.Key)
        select new Field(path, property.Key, property.Value!, isRequired);

    private static string Traits(Field field)
    {
        var isSpec = field.Owner.StartsWith("spec", StringComparison.Ordinal);
        string[] traits =
        [
            TypeOf(field.Schema),
            isSpec && field.IsRequired ? "required" : "",
            isSpec && field.Schema["default"] is JsonValue value ? $"default {Code(value.ToString())}" : "",
        ];
        var text = string.Join("; ", traits.Except(["", "object", "string"]));
        return text.Length == 0 ? "" : $" ({text})";
    }

    private static string TypeOf(JsonNode field) => field switch
    {
        _ when field["enum"] is JsonArray choices => string.Join(", ", choices.Select(choice => Code(choice!.ToString()))),
        _ when field["items"] is not null => "list",
        _ when field["additionalProperties"] is not null => "map",
        _ when field["minimum"] is { } least && field["maximum"] is { } most => $"{least} to {most}",
        _ => (string?)field["type"] ?? "quantity",
    };

    // The rules for Kubernetes' own names and quantities. The error for a value that breaks one states it.
    [GeneratedRegex(@"( In bytes\.| In cores\.)? It must be (an amount |a name of |the name of |a label's |a host's |lower-case ).*$")]
    private static partial Regex CommonRule();

    private List<string> Items(Field field)
    {
        var path = $"{field.Owner}.{field.Name}";
        var children = field.Schema["items"] is { } items ? Fields(items, $"{path}[]").ToList() : [.. Fields(field.Schema, path)];
        var byOwner = children.ToLookup(FirstOwner);
        var repeated =
            from same in byOwner
            where same.Key != same.First().Owner
            select $" Has {string.Join(", ", same.Select(child => Code(child.Name)))} as in {Code(same.Key)}.";
        var meaning = CommonRule().Replace((string)field.Schema["description"]!, "");
        return
        [
            $"{Code(path)}{Traits(field)}: {meaning}{string.Concat(repeated)}",
            .. children.Where(child => FirstOwner(child) == child.Owner).SelectMany(Items),
        ];
    }

    private string FirstOwner(Field field)
    {
        var key = $"{field.Name} {field.IsRequired} {field.Schema.ToJsonString()}";
        firstOwners.TryAdd(key, field.Owner);
        return firstOwners[key];
    }

    private sealed record Field(string Owner, string Name, JsonNode Schema, bool IsRequired);
}
