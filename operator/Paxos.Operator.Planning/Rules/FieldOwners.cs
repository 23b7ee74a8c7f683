using System.Text.Json.Nodes;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// The managers that set a field of an object, from the server's <c>metadata.managedFields</c>. These also show whether the server merges a
/// list by values, by keys or not at all, so the schemas of the kinds are not needed here.
/// </summary>
internal sealed class FieldOwners
{
    private const string FieldPrefix = "f:";
    private const string KeyPrefix = "k:";
    private const string ValuePrefix = "v:";

    private readonly Func<IEnumerable<(string Manager, JsonObject Fields)>> findEntries;

    private FieldOwners(Func<IEnumerable<(string Manager, JsonObject Fields)>> findEntries) => this.findEntries = findEntries;

    /// <summary>Whether the field is a list that the server merges by values, such as that of finalizers.</summary>
    public bool IsSet => ChildNames(ValuePrefix).Any();

    /// <summary>The fields that identify the items of this list; empty if the server does not merge the list by keys.</summary>
    public IReadOnlyList<string> Keys => ChildNames(KeyPrefix).FirstOrDefault() is { } childName
        ? [.. JsonNode.Parse(childName[KeyPrefix.Length..])!.AsObject().Select(key => key.Key)]
        : [];

    /// <summary>The managers other than the operator.</summary>
    public IReadOnlyList<string> Others =>
        [.. Entries.Select(entry => entry.Manager).Where(name => name != ObjectMetadata.FieldManager).Distinct(StringComparer.Ordinal)];

    /// <summary>Whether there are managers, but the operator is not one of them.</summary>
    public bool IsOwnedByOthers => Entries.Count > 0 && Others.Count == Entries.Count;

    // One for each manager that set this field or a field in it. They are looked up when needed, which for most fields is never.
    private IReadOnlyList<(string Manager, JsonObject Fields)> Entries => field ??= [.. findEntries()];

    /// <summary>Returns the owners of an object that the server returned.</summary>
    public static FieldOwners FromManagedFields(JsonObject liveObject) => new(() =>
        (liveObject["metadata"]?["managedFields"] as JsonArray ?? [])
            .Where(entry => entry?["fieldsV1"] is JsonObject)
            .Select(entry => ((string?)entry!["manager"] ?? "", entry["fieldsV1"]!.AsObject())));

    public FieldOwners Field(string name) => new(() => EntriesUnder(FieldPrefix + name));

    /// <summary>Returns the owners of an item of a list that is merged by keys.</summary>
    public FieldOwners Item(JsonObject item) => new(() =>
    {
        var childName = ChildNames(KeyPrefix).FirstOrDefault(candidate =>
            JsonNode.Parse(candidate[KeyPrefix.Length..])!.AsObject().All(key => JsonNode.DeepEquals(key.Value, item[key.Key])));
        return childName is null ? [] : EntriesUnder(childName);
    });

    private IEnumerable<(string Manager, JsonObject Fields)> EntriesUnder(string childName) =>
        Entries.Where(entry => entry.Fields[childName] is JsonObject).Select(entry => (entry.Manager, entry.Fields[childName]!.AsObject()));

    private IEnumerable<string> ChildNames(string prefix) => Entries
        .SelectMany(entry => entry.Fields)
        .Select(field => field.Key)
        .Where(name => name.StartsWith(prefix, StringComparison.Ordinal));
}
