using System.Text.Json.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;
using Paxos.Deployment.Yaml;

namespace Paxos.Deployment.Reading;

/// <summary>
/// Writes a resource with its fields in the schema's order. Defaults are left out, so reading the text gives the same resource.
/// </summary>
public static class ClusterWriter
{
    /// <summary>Returns the resource as YAML.</summary>
    public static string Write(PaxosCluster cluster) => YamlWriter.Write(ToJson(cluster));

    public static JsonObject ToJson(PaxosCluster cluster) => ToJson(cluster, PaxosCluster.Schema);

    internal static JsonObject ToJson(object owner, ObjectSchema schema) =>
        JsonNodes.Fields(schema.Fields.Select(field => (field.Name, ToNode(field, field.ValueIn(owner)))));

    private static JsonNode? ToNode(FieldSchema field, object? value) => value switch
    {
        null => null,
        _ when field.Type == FieldType.Section => ToJson(value, field.Fields!).NullIfEmpty(),
        IEnumerable<object> items when field.Type == FieldType.SectionList =>
            new JsonArray([.. items.Select(item => ToJson(item, field.Fields!))]).NullIfEmpty(),
        IReadOnlyList<string> items => items.ToJsonArray().NullIfEmpty(),
        IReadOnlyDictionary<string, string> map => map.OrderBy(pair => pair.Key, StringComparer.Ordinal).ToJsonObject().NullIfEmpty(),
        PodPart part => part.ToJson(),
        _ when !field.IsRequired && value.Equals(field.Default) => null,
        int number => number,
        bool boolean => boolean,
        _ => value.ToString(),
    };
}
