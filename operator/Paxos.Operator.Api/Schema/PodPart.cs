using System.Text.Json.Nodes;

namespace Paxos.Operator.Api.Schema;

/// <summary>
/// A part of a pod in Kubernetes' own form, such as its tolerations, so that users can copy it from elsewhere. Its names and types are
/// checked when it is read (<see cref="PodParts"/>). Otherwise a mistake would only show when the server rejects the pod.
/// </summary>
public sealed record PodPart
{
    private readonly string json;

    internal PodPart(string json) => this.json = json;

    public JsonNode ToJson() => JsonNode.Parse(json)!;

    public override string ToString() => json;
}
