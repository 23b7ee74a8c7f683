using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Telemetry;

/// <summary>
/// The JSON of the status and of the log: camel case, enums as words. It keeps the default encoder, which escapes the characters that mean
/// something to HTML, so that a document pasted into a page is still inert.
/// </summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    Converters = [typeof(UtcTimeConverter)])]
[JsonSerializable(typeof(NodeStatus))]
[JsonSerializable(typeof(AdvertisedMember))]
[JsonSerializable(typeof(SortedDictionary<string, KnownMember>), TypeInfoPropertyName = "KnownMembers")]
[JsonSerializable(typeof(LogPage))]
[JsonSerializable(typeof(IReadOnlyList<LogLine>))]
internal sealed partial class NodeJson : JsonSerializerContext
{
    /// <summary>The status as one line of JSON, as <c>/status.json</c> and the admin service return it.</summary>
    public static string Serialize(NodeStatus status) => JsonSerializer.Serialize(status, Default.NodeStatus);

    public static string Serialize(IReadOnlyList<LogLine> lines) => JsonSerializer.Serialize(lines, Default.IReadOnlyListLogLine);

    public static string Serialize(LogPage page) => JsonSerializer.Serialize(page, Default.LogPage);

    public static AdvertisedMember ReadMember(string status) => JsonSerializer.Deserialize(status, Default.AdvertisedMember)!;
}

/// <summary>
/// The fields of another node's <see cref="NodeStatus"/> that etcd's member list shows. Only these are parsed, because that node may run
/// another version. Both are null for old versions.
/// </summary>
internal sealed record AdvertisedMember(string? MemberName, IReadOnlyList<string>? ClientUrls);

/// <summary>A member's last known name and URLs, cached for etcd's member list.</summary>
internal sealed record KnownMember(string Name, IReadOnlyList<string> PeerUrls, IReadOnlyList<string> ClientUrls)
{
    /// <summary>When this process last fetched these fields from the member.</summary>
    [JsonIgnore]
    public long? ReadAt { get; set; }
}

/// <summary>Times as RFC 3339 in UTC with milliseconds, always 24 characters: as in the log on standard output.</summary>
internal sealed class UtcTimeConverter : JsonConverter<DateTimeOffset>
{
    private const string Format = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";

    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetDateTimeOffset();

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.UtcDateTime.ToString(Format, CultureInfo.InvariantCulture));
}
