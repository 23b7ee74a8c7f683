using System.Text.Json;
using System.Text.Json.Nodes;
using Paxos.Api.Yaml;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Reading;

/// <summary>
/// Reads a resource as an API server returns it. The spec is read as strictly as a YAML file: a field that this version does not know would
/// otherwise have no effect, and nobody would notice.
/// </summary>
public static class ApiReader
{
    /// <returns>
    /// The resource with the metadata and status that the server keeps. If the spec has errors, the returned one has only defaults.
    /// </returns>
    /// <exception cref="JsonException">The status has a wrong form.</exception>
    public static (PaxosCluster Cluster, ClusterReadResult Result) Read(JsonObject resource)
    {
        var metadata = resource["metadata"] as JsonObject ?? [];
        var userFields = new JsonObject
        {
            ["apiVersion"] = resource["apiVersion"]?.DeepClone(),
            ["kind"] = resource["kind"]?.DeepClone(),
            ["metadata"] = new JsonObject
            {
                ["name"] = metadata["name"]?.DeepClone(),
                ["namespace"] = metadata["namespace"]?.DeepClone(),
            },
            ["spec"] = resource["spec"]?.DeepClone(),
        };
        var result = ClusterReader.Read(ToDocument(userFields));
        var cluster = result.Cluster ?? new PaxosCluster();
        cluster = cluster with { Metadata = MetadataOf(metadata), Status = StatusJson.Read(resource["status"]) };
        return (cluster, result with { Cluster = result.Cluster is null ? null : cluster });
    }

    /// <summary>Reads a resource with what it leaves out filled in from its status, for programs that do not see its claims.</summary>
    /// <exception cref="JsonException">The status has a wrong form.</exception>
    public static PaxosCluster ReadEffective(JsonObject resource) => EffectiveSpec.Apply(Read(resource).Cluster);

    // The positions are synthetic; they only keep the findings in field order.
    internal static DocumentMapping ToDocument(JsonObject root)
    {
        var nodeCount = 0;
        return (DocumentMapping)Convert(root);

        TextPosition NextPosition() => new(1, ++nodeCount);

        DocumentNode Convert(JsonNode? node) => node switch
        {
            JsonObject members =>
                new DocumentMapping(NextPosition(), [.. members.Select(member => (Convert(member.Key), Convert(member.Value)))]),
            JsonArray items => new DocumentSequence(NextPosition(), [.. items.Select(Convert)]),
            _ when node?.GetValueKind() == JsonValueKind.String =>
                new DocumentScalar(NextPosition(), node.GetValue<string>(), IsPlain: false),
            _ => new DocumentScalar(NextPosition(), node?.ToJsonString() ?? "null", IsPlain: true),
        };
    }

    private static ClusterMetadata MetadataOf(JsonObject metadata) => new()
    {
        Name = Text(metadata, "name") ?? "",
        Namespace = Text(metadata, "namespace"),
        Labels = Map(metadata, "labels"),
        Annotations = Map(metadata, "annotations"),
        Uid = Text(metadata, "uid") ?? "",
        Generation = metadata["generation"]?.GetValue<long>() ?? 0,
        ResourceVersion = Text(metadata, "resourceVersion") ?? "",
        CreationTimestamp = metadata["creationTimestamp"]?.GetValue<DateTimeOffset>(),
        DeletionTimestamp = metadata["deletionTimestamp"]?.GetValue<DateTimeOffset>(),
    };

    private static string? Text(JsonObject parent, string name) => parent[name]?.GetValue<string>();

    private static SortedDictionary<string, string> Map(JsonObject parent, string name) => new(
        (parent[name] as JsonObject ?? []).ToDictionary(pair => pair.Key, pair => pair.Value?.GetValue<string>() ?? ""),
        StringComparer.Ordinal);
}
