using System.Text.Json.Nodes;

namespace Paxos.Deployment;

/// <summary>Builds JSON without reflection, which a program compiled ahead of time does not support.</summary>
public static class JsonNodes
{
    /// <summary>Returns an object with those of the fields that have a value, in their order.</summary>
    public static JsonObject Fields(params IEnumerable<(string Name, JsonNode? Value)> fields) =>
        new(fields.Where(field => field.Value is not null).Select(field => KeyValuePair.Create(field.Name, field.Value)));

    public static JsonObject ToJsonObject(this IEnumerable<KeyValuePair<string, string>> texts) =>
        Fields(texts.Select(text => (text.Key, (JsonNode?)text.Value)));

    public static JsonArray ToJsonArray(this IEnumerable<string> texts) => new([.. texts.Select(text => JsonValue.Create(text))]);

    public static JsonObject? NullIfEmpty(this JsonObject members) => members.Count == 0 ? null : members;

    public static JsonArray? NullIfEmpty(this JsonArray items) => items.Count == 0 ? null : items;
}
