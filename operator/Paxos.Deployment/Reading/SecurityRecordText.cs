using System.Text.Json.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Reading;

/// <summary>Reads and writes a <see cref="SecurityRecord"/> as one line of JSON.</summary>
public static class SecurityRecordText
{
    /// <summary>A quarter of what Kubernetes allows for all annotations of an object.</summary>
    public const int TextLengthMax = 65_536;

    private static readonly ObjectSchema Schema = ObjectSchema.Of(typeof(SecurityRecord));

    /// <summary>Returns null for no text, and for one that is not a record. Fields of later versions are ignored.</summary>
    public static SecurityRecord? Parse(string? text)
    {
        try
        {
            return text is not null && JsonNode.Parse(text) is JsonObject json
                && new FieldBinder(new FindingCollector()).Bind(ApiReader.ToDocument(json), Schema) is SecurityRecord record
                && record is { Tls.Source: not null, Auth.EnabledField: not null } ? record : null;
        }
        catch (System.Text.Json.JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns one line of JSON. Equal records give equal texts.</summary>
    public static string ToText(this SecurityRecord record)
    {
        var text = ClusterWriter.ToJson(record, Schema).ToJsonString();
        return text.Length <= TextLengthMax
            ? text
            : (record with { Auth = record.Auth with { Roles = [], Users = [] }, Incomplete = true }).ToText();
    }

    public static SecurityStatus ToStatus(this SecurityRecord record) =>
        new() { Tls = $"{record.Tls.Source}", Users = record.Auth.Enabled, Record = record.ToText() };
}
