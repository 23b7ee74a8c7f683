using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Paxos.Api.Yaml;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Reading;

/// <summary>
/// Deserializes a parsed YAML or JSON document into a PaxosCluster, and records schema violations as findings. A field with an error keeps
/// its default.
/// </summary>
internal sealed class FieldBinder(FindingCollector findings)
{
    private static readonly Regex KeyRegex = TextPatterns.ToRegex(TextPatterns.KeyPattern);

    /// <summary>
    /// Fields that an API server or kubectl adds. They are ignored, so that the output of <c>kubectl get -o yaml</c> can be read.
    /// </summary>
    private static readonly HashSet<string> ServerFields =
    [
        "status",
        "metadata.creationTimestamp",
        "metadata.deletionGracePeriodSeconds",
        "metadata.deletionTimestamp",
        "metadata.finalizers",
        "metadata.generateName",
        "metadata.generation",
        "metadata.managedFields",
        "metadata.ownerReferences",
        "metadata.resourceVersion",
        "metadata.selfLink",
        "metadata.uid",
        "metadata.annotations[kubectl.kubernetes.io/last-applied-configuration]",
    ];

    private readonly Dictionary<string, TextPosition> positions = [];

    public PaxosCluster Bind(DocumentMapping document) => (PaxosCluster)Bind(document, PaxosCluster.Schema);

    public object Bind(DocumentMapping document, ObjectSchema schema)
    {
        positions[""] = document.Position;
        return BindObject(document, schema, "");
    }

    /// <summary>Returns where a field begins. If it is missing, that is the position of the object that should contain it.</summary>
    public TextPosition PositionOf(string path) =>
        positions.TryGetValue(path, out var position) ? position : PositionOf(path[..Math.Max(0, path.LastIndexOf('.'))]);

    private object BindObject(DocumentMapping mapping, ObjectSchema schema, string path)
    {
        var result = schema.CreateDefault();
        var seenNames = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (key, value) in mapping.Entries)
        {
            var name = NameOf(key);
            var childPath = ObjectSchema.Join(path, name);
            if (ServerFields.Contains(childPath))
            {
                continue;
            }

            if (schema.Find(name) is not { } field)
            {
                findings.AddUnknown(name, path, schema.Fields.Select(known => known.Name), key.Position);
            }
            else if (!seenNames.Add(name))
            {
                findings.AddDuplicate(childPath, key.Position);
            }
            else
            {
                positions[childPath] = value.Position;
                if (BindField(value, field, childPath) is { } bound)
                {
                    field.Property.SetValue(result, bound);
                }
            }
        }

        foreach (var field in schema.Fields.Where(field => field.IsRequired && !seenNames.Contains(field.Name)))
        {
            findings.AddMissing(field, path, PositionOf(path));
        }

        return result;
    }

    private object? BindField(DocumentNode value, FieldSchema field, string path)
    {
        switch (value, field.Type)
        {
            case (DocumentScalar { IsEmpty: true }, _):
                findings.AddEmpty(field, path, value.Position);
                return null;
            case (_, FieldType.PodPart):
                return new PodPartReader(findings).Read(value, field, path);
            case (DocumentMapping mapping, FieldType.Section):
                return BindObject(mapping, field.Fields!, path);
            case (DocumentMapping mapping, FieldType.TextMap):
                return BindMap(mapping, field, path);
            case (DocumentSequence sequence, FieldType.TextList or FieldType.SectionList) when sequence.Items.Count > field.ItemsMax:
                findings.AddTooMany(field, path, sequence.Items.Count, sequence.Position);
                return null;
            case (DocumentSequence sequence, FieldType.SectionList):
                return BindObjects(sequence, field, path);
            case (DocumentSequence sequence, FieldType.TextList):
                return BindList(sequence, field, path);
            case (DocumentScalar scalar, _):
                var (result, brokenRule) = BindScalar(scalar, field);
                if (brokenRule is not null)
                {
                    findings.AddWrong(brokenRule, field, path, scalar);
                }

                return result;
            default:
                findings.AddWrong("type", field, path, value);
                return null;
        }
    }

    private static (object? Result, string? BrokenRule) BindScalar(DocumentScalar scalar, FieldSchema field)
    {
        switch (field.Type)
        {
            case FieldType.Number when scalar.IsPlain
                && int.TryParse(scalar.Text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number):
                return field.Accepts(number) ? (number, null) : (null, "range");
            case FieldType.Boolean when scalar?.Boolean is { } boolean:
                return (boolean, null);
            case FieldType.Quantity when !scalar.IsFraction:
                return Quantity.TryParse(scalar.Text, out var quantity) ? (quantity, null) : (null, "pattern");
            case FieldType.Text when scalar.IsText && !field.Accepts(scalar.Text):
                return (null, field.Values.Count > 0 ? "enum" : "pattern");
            case FieldType.Text when scalar.IsText:
                return (field.ValueType.IsEnum ? Enum.Parse(field.ValueType, scalar.Text) : scalar.Text, null);
            default:
                return (null, "type");
        }
    }

    private Array BindObjects(DocumentSequence sequence, FieldSchema field, string path)
    {
        var items = new List<object>();
        foreach (var (index, item) in sequence.Items.Index())
        {
            var childPath = $"{path}[{index}]";
            positions[childPath] = item.Position;
            if (item is DocumentMapping mapping)
            {
                items.Add(BindObject(mapping, field.Fields!, childPath));
            }
            else
            {
                findings.AddWrongItem(field, childPath, item);
            }
        }

        return field.Fields!.CreateArray([.. items]);
    }

    private ImmutableArray<string> BindList(DocumentSequence sequence, FieldSchema field, string path)
    {
        var items = ImmutableArray.CreateBuilder<string>();
        foreach (var (index, item) in sequence.Items.Index())
        {
            if (item is DocumentScalar { IsText: true } scalar && field.Accepts(scalar.Text))
            {
                items.Add(scalar.Text);
            }
            else
            {
                findings.AddWrongItem(field, $"{path}[{index}]", item);
            }
        }

        return items.ToImmutable();
    }

    private ImmutableSortedDictionary<string, string>? BindMap(DocumentMapping mapping, FieldSchema field, string path)
    {
        if (mapping.Entries.Count > field.ItemsMax)
        {
            findings.AddTooMany(field, path, mapping.Entries.Count, mapping.Position);
            return null;
        }

        var map = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var (key, value) in mapping.Entries)
        {
            var name = NameOf(key);
            var childPath = $"{path}[{name}]";
            if (ServerFields.Contains(childPath))
            {
                continue;
            }

            if (!KeyRegex.IsMatch(name))
            {
                findings.Add(
                    "pattern",
                    path,
                    $"A key of {path} must be {TextPatterns.KeyText}. It is '{FindingCollector.Shorten(name)}'.",
                    key.Position);
            }
            else if (map.ContainsKey(name))
            {
                findings.AddDuplicate(childPath, key.Position);
            }
            else if (value is DocumentScalar { IsText: true } scalar && (field.Pattern is null || field.Accepts(scalar.Text)))
            {
                map.Add(name, scalar.Text);
            }
            else
            {
                findings.AddWrongItem(field, childPath, value);
            }
        }

        return map.ToImmutable();
    }

    private static string NameOf(DocumentNode key) => (key as DocumentScalar)?.Text ?? "";
}
