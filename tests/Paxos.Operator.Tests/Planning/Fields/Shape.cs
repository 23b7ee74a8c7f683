using System.Text.Json.Nodes;

namespace Paxos.Operator.Tests.Planning.Fields;

/// <summary>
/// How a value of a built-in kind is merged and owned. Lists are told apart by the field's name and the field around it, which suffices for
/// the operator's objects.
/// </summary>
/// <param name="Name">The field's name; empty for the whole object.</param>
/// <param name="Outer">The name of the field or list around it.</param>
internal sealed record Shape(string Name, string Outer)
{
    private static readonly JsonNode Tcp = JsonValue.Create("TCP");

    /// <summary>The shape of whole objects.</summary>
    public static Shape Root { get; } = new("", "");

    /// <summary>Whether an object is merged as one value.</summary>
    public bool IsAtomic => Name is "selector" or "labelSelector" or "namespaceSelector" or "podSelector" or "involvedObject"
        or "valueFrom" or "scopeSelector" or "claimRef" or "targetRef" or "secretRef" or "configMapRef" or "resourceFieldRef";

    public ListKind List => Name switch
    {
        "finalizers" => ListKind.Set,
        _ when Keys.Count > 0 => ListKind.Map,
        _ => ListKind.Atomic,
    };

    /// <summary>The key fields of a list that is a map, with the default of each; null where it has none.</summary>
    public IReadOnlyList<(string Name, JsonNode? Default)> Keys => Name switch
    {
        "containers" or "initContainers" or "ephemeralContainers" or "volumes" or "env" => [("name", null)],
        "imagePullSecrets" when Outer == "spec" => [("name", null)],
        "secrets" when Outer.Length == 0 => [("name", null)],
        "volumeMounts" => [("mountPath", null)],
        "ports" when Outer is "containers" or "initContainers" => [("containerPort", null), ("protocol", Tcp)],
        "ports" when Outer == "spec" => [("port", null), ("protocol", Tcp)],
        "conditions" => [("type", null)],
        "ownerReferences" => [("uid", null)],
        "topologySpreadConstraints" => [("topologyKey", null), ("whenUnsatisfiable", null)],
        "hostAliases" => [("ip", null)],
        _ => [],
    };

    public Shape Field(string name) => new(name, Name);

    // An item's own fields are within the list.
    public Shape Item() => this with { Outer = Name };

    /// <summary>The key of an item of a list that is not atomic, in the form of managed fields: <c>k:{…}</c> or <c>v:…</c>.</summary>
    public string Element(JsonNode? item)
    {
        if (List == ListKind.Set)
        {
            return "v:" + (item?.ToJsonString() ?? "null");
        }

        var keys = new JsonObject();
        foreach (var (name, fallback) in Keys.OrderBy(key => key.Name, StringComparer.Ordinal))
        {
            keys[name] = ((item as JsonObject)?[name] ?? fallback)?.DeepClone();
        }

        return "k:" + keys.ToJsonString();
    }
}
