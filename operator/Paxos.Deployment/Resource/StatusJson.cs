using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Paxos.Deployment.Resource;

/// <summary>The status as JSON for the API server: in camel case, without null values, and with times in whole seconds UTC.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(TimestampConverter)])]
[JsonSerializable(typeof(ClusterStatus))]
[JsonSerializable(typeof(PaxosBackupStatus))]
public sealed partial class StatusJson : JsonSerializerContext
{
    /// <summary>Returns the status as JSON. Equal statuses give equal strings, so that only changes are written.</summary>
    public static JsonObject Write(ClusterStatus status) => JsonSerializer.SerializeToNode(status, Default.ClusterStatus)!.AsObject();

    /// <summary>Reads a status. Fields of later versions are ignored.</summary>
    /// <exception cref="JsonException">The JSON does not match the status schema.</exception>
    public static ClusterStatus Read(JsonNode? status)
    {
        var read = status?.Deserialize(Default.ClusterStatus) ?? new ClusterStatus();

        // The generated reader sets missing init-only properties to null, whatever their initializer says.
        return read with { Members = read.Members ?? [], Conditions = read.Conditions ?? [] };
    }
}

/// <summary>Writes times as Kubernetes does: in UTC, in whole seconds, with a Z.</summary>
internal sealed class TimestampConverter : JsonConverter<DateTimeOffset>
{
    private const string Format = "yyyy-MM-ddTHH:mm:ssZ";

    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetDateTimeOffset();

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.UtcDateTime.ToString(Format, CultureInfo.InvariantCulture));
}
