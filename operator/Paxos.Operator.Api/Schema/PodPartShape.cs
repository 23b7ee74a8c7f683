using System.Text.Json.Nodes;

namespace Paxos.Operator.Api.Schema;

/// <summary>The structure of a value in a part of a pod. The reader and the custom resource definition use it.</summary>
internal sealed record PodPartShape(PodPartKind Kind)
{
    public static PodPartShape Text { get; } = new(PodPartKind.Text);

    public static PodPartShape Number { get; } = new(PodPartKind.Number);

    public static PodPartShape Bool { get; } = new(PodPartKind.Boolean);

    public static PodPartShape Quantity { get; } = new(PodPartKind.Quantity);

    public static PodPartShape Map { get; } = new(PodPartKind.Map);

    /// <summary>The valid texts; empty if any text is valid.</summary>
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
        PodPartKind.Text => "a text, in quotes where it looks like a number or a truth value",
        PodPartKind.Number => "a whole number without quotes",
        PodPartKind.Boolean => "true or false without quotes",
        PodPartKind.Quantity => Api.Quantity.PatternText,
        PodPartKind.List => $"a list of at most {ItemsMax} items",
        PodPartKind.Map => "a mapping of texts to texts",
        PodPartKind.Members => $"a mapping with {string.Join(", ", Members.Select(member => member.Name))}",
        _ => throw new System.Diagnostics.UnreachableException($"A kind {Kind}."),
    };

    public static PodPartShape OneOf(params string[] values) => Text with { Values = values };

    public static PodPartShape ListOf(PodPartShape item) => new(PodPartKind.List) { Item = item };

    public static PodPartShape Of(params (string Name, PodPartShape Shape)[] members) => new(PodPartKind.Members) { Members = members };

    public PodPartShape Requires(params string[] names) => this with { RequiredNames = names };

    /// <summary>Returns the structural schema, without descriptions: Kubernetes' own documentation has them.</summary>
    public JsonObject ToSchema()
    {
        switch (Kind)
        {
            case PodPartKind.Number:
                return new JsonObject { ["type"] = "integer", ["format"] = "int64" };
            case PodPartKind.Boolean:
                return new JsonObject { ["type"] = "boolean" };
            case PodPartKind.Quantity:
                return new JsonObject { ["x-kubernetes-int-or-string"] = true };
            case PodPartKind.List:
                return new JsonObject { ["type"] = "array", ["maxItems"] = ItemsMax, ["items"] = Item!.ToSchema() };
            case PodPartKind.Map:
                return new JsonObject { ["type"] = "object", ["additionalProperties"] = Text.ToSchema() };
            case PodPartKind.Members:
                var members = new JsonObject { ["type"] = "object" };
                if (RequiredNames.Count > 0)
                {
                    members["required"] = Texts(RequiredNames);
                }

                members["properties"] = new JsonObject(
                    Members.Select(member => KeyValuePair.Create<string, JsonNode?>(member.Name, member.Shape.ToSchema())));
                return members;
            default:
                var text = new JsonObject { ["type"] = "string" };
                if (Values.Count > 0)
                {
                    text["enum"] = Texts(Values);
                }

                return text;
        }
    }

    private static JsonArray Texts(IEnumerable<string> texts) => new([.. texts.Select(text => JsonValue.Create(text))]);
}

internal enum PodPartKind
{
    Text,
    Number,
    Boolean,

    /// <summary>A number, or a text with a unit.</summary>
    Quantity,
    List,

    /// <summary>Texts by names that the user chooses.</summary>
    Map,

    /// <summary>Values by names that Kubernetes defines.</summary>
    Members,
}
