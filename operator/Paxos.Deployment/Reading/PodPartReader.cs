using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.Api.Yaml;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Reading;

/// <summary>
/// Converts a fragment of a Kubernetes pod spec, such as tolerations, from YAML to JSON, and validates its field names and types.
/// </summary>
internal sealed class PodPartReader(FindingCollector findings)
{
    /// <summary>Reads a part; null if it has errors.</summary>
    public PodPart? Read(DocumentNode value, FieldSchema field, string path)
    {
        var findingsBefore = findings.Findings.Count;
        var json = Read(value, field.Part!, path);
        return findings.Findings.Count == findingsBefore ? new PodPart(json!.ToJsonString()) : null;
    }

    private JsonNode? Read(DocumentNode value, PodPartShape shape, string path) => (value, shape.Kind) switch
    {
        (DocumentSequence { Items.Count: <= PodPartShape.ItemsMax } list, PodPartKind.List) => new JsonArray(
            [.. list.Items.Select((item, index) => Read(item, shape.Item!, $"{path}[{index}]"))]),
        (DocumentMapping map, PodPartKind.Map) => ReadEntries(map, path, (_, _) => PodPartShape.Text),
        (DocumentMapping members, PodPartKind.Members) => ReadMembers(members, shape, path),
        (DocumentScalar scalar, _) when ReadScalar(scalar, shape) is { } node => node,
        _ => Reject(value, shape, path),
    };

    private static JsonValue? ReadScalar(DocumentScalar scalar, PodPartShape shape) => shape.Kind switch
    {
        PodPartKind.Text when scalar.IsText && (shape.Values.Count == 0 || shape.Values.Contains(scalar.Text))
            && (shape.Pattern is null || TextPatterns.ToRegex(shape.Pattern).IsMatch(scalar.Text)) => JsonValue.Create(scalar.Text),
        PodPartKind.Number when scalar.IsPlain
            && long.TryParse(scalar.Text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) =>
            JsonValue.Create(number),
        PodPartKind.Boolean when scalar?.Boolean is { } boolean => JsonValue.Create(boolean),
        PodPartKind.Quantity when Quantity.TryParse(scalar.Text, out _) => JsonValue.Create(scalar.Text),
        _ => null,
    };

    private JsonObject ReadMembers(DocumentMapping members, PodPartShape shape, string path)
    {
        var result = ReadEntries(members, path, (name, key) =>
        {
            var memberShape = shape.Members.FirstOrDefault(member => member.Name == name).Shape;
            if (memberShape is null)
            {
                findings.AddUnknown(name, path, shape.Members.Select(member => member.Name), key.Position);
            }

            return memberShape;
        });
        foreach (var missing in shape.RequiredNames.Where(name => !result.ContainsKey(name)))
        {
            findings.Add("required", $"{path}.{missing}", $"{path}.{missing} is missing.", members.Position);
        }

        return result;
    }

    private JsonObject ReadEntries(DocumentMapping mapping, string path, Func<string, DocumentNode, PodPartShape?> shapeOf)
    {
        var result = new JsonObject();
        foreach (var (key, value) in mapping.Entries)
        {
            var name = (key as DocumentScalar)?.Text ?? "";
            if (result.ContainsKey(name))
            {
                findings.AddDuplicate($"{path}.{name}", key.Position);
            }
            else if (shapeOf(name, key) is { } shape)
            {
                result[name] = Read(value, shape, $"{path}.{name}");
            }
        }

        return result;
    }

    private JsonNode? Reject(DocumentNode value, PodPartShape shape, string path)
    {
        var found = value switch
        {
            DocumentMapping => "a mapping",
            DocumentSequence list => $"a list of {list.Items.Count}",
            DocumentScalar { Text.Length: > 0 } scalar => $"'{scalar.Text}'",
            _ => "empty",
        };
        findings.Add("type", path, $"{path} must be {shape.Rule}. It is {found}.", value.Position);
        return null;
    }
}
