using System.Text.Json;
using System.Text.Json.Serialization;
using Paxos.Api.Status;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Telemetry;

/// <summary>
/// The JSON of the log and of the list of members: camel case, enums as words. It keeps the default encoder, which escapes the characters
/// that mean something to HTML, so that a document pasted into a page is still inert.
/// </summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    Converters = [typeof(UtcTimeConverter)])]
[JsonSerializable(typeof(SortedDictionary<string, KnownMember>), TypeInfoPropertyName = "KnownMembers")]
[JsonSerializable(typeof(LogPage))]
[JsonSerializable(typeof(IReadOnlyList<LogLine>))]
internal sealed partial class NodeJson : JsonSerializerContext
{
    public static string Serialize(IReadOnlyList<LogLine> lines) => JsonSerializer.Serialize(lines, Default.IReadOnlyListLogLine);

    public static string Serialize(LogPage page) => JsonSerializer.Serialize(page, Default.LogPage);
}

/// <summary>A member's last known name and URLs, cached for etcd's member list.</summary>
internal sealed record KnownMember(string Name, IReadOnlyList<string> PeerUrls, IReadOnlyList<string> ClientUrls)
{
    /// <summary>When this process last fetched these fields from the member.</summary>
    [JsonIgnore]
    public long? ReadAt { get; set; }
}
