using System.Text.Json.Nodes;

namespace Paxos.Kubernetes;

/// <summary>One request to the API server.</summary>
/// <param name="Path">The path, relative to the server.</param>
internal sealed record ApiRequest(HttpMethod Method, EntityType Type, string Path)
{
    /// <summary>The query parameters. Those with the value null are left out.</summary>
    public IReadOnlyList<(string Name, string? Value)> Query { get; init; } = [];

    public JsonObject? Body { get; init; }

    /// <summary>The media type of the body; null for JSON.</summary>
    public string? ContentType { get; init; }

    public string PathAndQuery
    {
        get
        {
            var given = Query.Where(parameter => parameter.Value is not null).ToList();
            return given.Count == 0
                ? Path
                : $"{Path}?{string.Join('&', given.Select(parameter => $"{parameter.Name}={Uri.EscapeDataString(parameter.Value!)}"))}";
        }
    }

    public override string ToString() => $"{Method} {Path}";
}
