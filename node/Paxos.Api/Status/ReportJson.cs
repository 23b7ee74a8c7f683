using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Paxos.Api.Status;

/// <summary>
/// The JSON of a <see cref="NodeReport"/>. It keeps the default encoder, which escapes the characters that mean something to HTML, so that
/// a document pasted into a page is still inert.
/// </summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    Converters = [typeof(UtcTimeConverter)])]
[JsonSerializable(typeof(NodeReport))]
internal sealed partial class ReportJson : JsonSerializerContext
{
    /// <summary>Refuses a document that lacks a field which cannot be null, because the reader would take that for zero.</summary>
    public static JsonTypeInfo<NodeReport> Strict => field ??= (JsonTypeInfo<NodeReport>)new JsonSerializerOptions(Default.Options)
    {
        TypeInfoResolver = Default.WithAddedModifier(RequireValues),
    }.GetTypeInfo(typeof(NodeReport));

    private static void RequireValues(JsonTypeInfo type)
    {
        foreach (var property in type.Properties.Where(property => property is { Set: not null, IsGetNullable: false }))
        {
            property.IsRequired = true;
        }
    }
}

/// <summary>Times as RFC 3339 in UTC with milliseconds, always 24 characters: as in a node's log on standard output.</summary>
public sealed class UtcTimeConverter : JsonConverter<DateTimeOffset>
{
    private const string Format = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";

    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetDateTimeOffset();

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.UtcDateTime.ToString(Format, CultureInfo.InvariantCulture));
}
