using System.Text.Json.Nodes;
using Paxos.Deployment.Schema;
using static Paxos.Deployment.JsonNodes;

namespace Paxos.Deployment.Definition;

/// <summary>Converts the schema of an object to the structural schema of a CRD.</summary>
internal static class DefinitionSchema
{
    /// <param name="path">Its path, such as <c>spec.acceptors</c>. The rules with this scope are attached to it.</param>
    public static JsonObject Build(ObjectSchema schema, string description, string path) => Fields(
        ("description", description),
        ("type", "object"),
        ("required", schema.Fields.Where(field => field.IsRequired).Select(field => field.Name).ToJsonArray().NullIfEmpty()),
        ("properties", Fields(schema.Fields.Select(field => (field.Name, (JsonNode?)Build(field, ObjectSchema.Join(path, field.Name)))))),
        ("x-kubernetes-validations", Validations(path)));

    /// <summary>Returns the rules whose scope is the object at a path.</summary>
    public static JsonArray? Validations(string path) =>
        new JsonArray([.. CelRules.All.Where(rule => rule.Scope == path).Select(Validation)]).NullIfEmpty();

    private static JsonObject Validation(CelRule rule) => Fields(
        ("rule", rule.Expression),
        ("message", $"{rule.Message} (rule {rule.Name})"),
        ("messageExpression", rule.MessageExpression),

        // The definition has no schema of the metadata, so a path into it would be invalid.
        ("fieldPath", rule.Path == "metadata.name" ? null : $".{rule.Path[rule.Scope.Length..].TrimStart('.')}"));

    private static JsonObject Build(FieldSchema field, string path)
    {
        switch (field.Type)
        {
            case FieldType.Section:
                var section = Build(field.Fields!, Description(field), path);
                if (!field.IsRequired && !field.IsOptionalSection && path.StartsWith("spec.", StringComparison.Ordinal))
                {
                    // The server sets the defaults of fields only in objects that exist, and this default creates the object.
                    section["default"] = new JsonObject();
                }

                return section;
            case FieldType.SectionList:
                return BuildList(field, Build(field.Fields!, "An item of the list.", $"{path}[]"));
            case FieldType.TextList:
                return BuildList(field, Fields(TextKeywords(field)));
            case FieldType.TextMap:
                return Fields(
                    ("description", Description(field)),
                    ("type", "object"),
                    ("maxProperties", field.ItemsMax),
                    ("additionalProperties", Fields(TextKeywords(field))));

            // A fragment of a Kubernetes pod spec, such as tolerations, which has its own schema.
            case FieldType.PodPart:
                var part = field.Part!.ToSchema();
                part["description"] = Description(field);
                return part;
            default:
                return Fields([("description", Description(field)), .. ScalarKeywords(field), ("default", DefaultOf(field))]);
        }
    }

    private static JsonObject BuildList(FieldSchema field, JsonObject item) => Fields(
        ("description", Description(field)),
        ("type", "array"),
        ("maxItems", field.ItemsMax),
        ("x-kubernetes-list-type", field.Key.Length > 0 ? "map" : null),
        ("x-kubernetes-list-map-keys", field.Key.Length > 0 ? new JsonArray(field.Key) : null),
        ("items", item));

    private static (string, JsonNode?)[] ScalarKeywords(FieldSchema field) => field.Type switch
    {
        FieldType.Number =>
        [
            ("type", "integer"),
            ("format", field.ValueType == typeof(long) ? "int64" : "int32"),
            ("minimum", field.Minimum),
            ("maximum", field.Maximum),
        ],
        FieldType.Boolean => [("type", "boolean")],
        FieldType.Time => [("type", "string"), ("format", "date-time")],

        // As in a pod's resources, a number without a unit needs no quotes.
        FieldType.Quantity =>
        [
            ("x-kubernetes-int-or-string", true),
            ("anyOf", new JsonArray(Fields(("type", "integer")), Fields(("type", "string")))),
            ("minimum", 0),
            ("pattern", field.Pattern),
        ],
        _ => TextKeywords(field),
    };

    private static (string, JsonNode?)[] TextKeywords(FieldSchema field) =>
    [
        ("type", "string"),
        ("enum", field.Values.ToJsonArray().NullIfEmpty()),
        ("pattern", field.Pattern),
        ("maxLength", field.LengthMax),
    ];

    private static JsonValue? DefaultOf(FieldSchema field) => field.Default switch
    {
        int number => JsonValue.Create(number),
        bool boolean => JsonValue.Create(boolean),
        Enum or string or Quantity => JsonValue.Create(field.Default.ToString()),
        _ => null,
    };

    private static string Description(FieldSchema field)
    {
        var unit = field.Unit.Length > 0 ? $" In {field.Unit}." : "";
        var patternHint = field.PatternText is { } text ? $" It must be {text}." : "";
        return field.Description + unit + patternHint;
    }
}
