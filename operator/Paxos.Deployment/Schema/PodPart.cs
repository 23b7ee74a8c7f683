using System.Text.Json.Nodes;
using static Paxos.Deployment.JsonNodes;

namespace Paxos.Deployment.Schema;

/// <summary>
/// A fragment of a Kubernetes pod spec, such as its tolerations, kept as JSON so that users can copy it from other manifests. It is
/// validated against <see cref="PodParts"/> when it is read. Otherwise an error would only show when the API server rejects the pod.
/// </summary>
public sealed record PodPart
{
    private readonly string json;

    internal PodPart(string json) => this.json = json;

    public JsonNode ToJson() => JsonNode.Parse(json)!;

    public override string ToString() => json;
}

/// <summary>The schema of a <see cref="PodPart"/> or of a value in it, for validation and for generating the CRD.</summary>
internal sealed record PodPartShape(PodPartKind Kind)
{
    public static PodPartShape Text { get; } = new(PodPartKind.Text);

    public static PodPartShape Number { get; } = new(PodPartKind.Number);

    public static PodPartShape Bool { get; } = new(PodPartKind.Boolean);

    public static PodPartShape Quantity { get; } = new(PodPartKind.Quantity);

    public static PodPartShape Map { get; } = new(PodPartKind.Map);

    public static PodPartShape AddressRange { get; } = Text with { Pattern = "^[0-9a-fA-F:.]+/[0-9]{1,3}$" };

    /// <summary>The pattern of a string; null if any is valid.</summary>
    public string? Pattern { get; private init; }

    /// <summary>The valid strings; empty if any is valid.</summary>
    public IReadOnlyList<string> Values { get; private init; } = [];

    /// <summary>The longest list. Without a limit, an API server would estimate the cost of its rules too high and reject them.</summary>
    public const int ItemsMax = 64;

    /// <summary>The shape of each item of a list.</summary>
    public PodPartShape? Item { get; private init; }

    /// <summary>The names in an object, each with its shape.</summary>
    public IReadOnlyList<(string Name, PodPartShape Shape)> Members { get; private init; } = [];

    public IReadOnlyList<string> RequiredNames { get; private init; } = [];

    /// <summary>The rule in words, as the end of "it must be …".</summary>
    public string Rule => Kind switch
    {
        PodPartKind.Text when Values.Count > 0 => $"{string.Join(", ", Values.SkipLast(1))} or {Values[^1]}",
        PodPartKind.Text when Pattern is not null => "an address range with its prefix length, such as 10.0.0.0/8",
        PodPartKind.Text => "a string, quoted if it looks like a number or a boolean",
        PodPartKind.Number => "a whole number without quotes",
        PodPartKind.Boolean => "true or false without quotes",
        PodPartKind.Quantity => Paxos.Deployment.Quantity.PatternText,
        PodPartKind.List => $"a list of at most {ItemsMax} items",
        PodPartKind.Map => "a mapping of strings to strings",
        PodPartKind.Members => $"a mapping with {string.Join(", ", Members.Select(member => member.Name))}",
        _ => throw new System.Diagnostics.UnreachableException($"Unknown pod part kind {Kind}."),
    };

    public static PodPartShape OneOf(params string[] values) => Text with { Values = values };

    public static PodPartShape ListOf(PodPartShape item) => new(PodPartKind.List) { Item = item };

    public static PodPartShape Of(params (string Name, PodPartShape Shape)[] members) => new(PodPartKind.Members) { Members = members };

    public PodPartShape Requires(params string[] names) => this with { RequiredNames = names };

    /// <summary>Returns the structural schema, without descriptions: Kubernetes' own documentation has them.</summary>
    public JsonObject ToSchema() => Kind switch
    {
        PodPartKind.Number => Fields(("type", "integer"), ("format", "int64")),
        PodPartKind.Boolean => Fields(("type", "boolean")),
        PodPartKind.Quantity => Fields(("x-kubernetes-int-or-string", true)),
        PodPartKind.List => Fields(("type", "array"), ("maxItems", ItemsMax), ("items", Item!.ToSchema())),
        PodPartKind.Map => Fields(("type", "object"), ("additionalProperties", Text.ToSchema())),
        PodPartKind.Members => Fields(
            ("type", "object"),
            ("required", RequiredNames.ToJsonArray().NullIfEmpty()),
            ("properties", Fields(Members.Select(member => (member.Name, (JsonNode?)member.Shape.ToSchema()))))),
        _ => Fields(("type", "string"), ("enum", Values.ToJsonArray().NullIfEmpty()), ("pattern", Pattern)),
    };
}

internal enum PodPartKind
{
    Text,
    Number,
    Boolean,

    /// <summary>A number, or a string with a unit.</summary>
    Quantity,
    List,

    /// <summary>A string map with user-defined keys.</summary>
    Map,

    /// <summary>An object with fields that Kubernetes defines.</summary>
    Members,
}
