using System.Text.Json.Nodes;

namespace Paxos.Operator.Runtime.Client;

/// <summary>Compares two statuses, ignoring the conditions' transition times.</summary>
internal static class StatusDifference
{
    private const string TransitionTimeField = "lastTransitionTime";

    /// <summary>
    /// Returns the status to write: the desired one, in which each condition with an unchanged status keeps its transition time. Returns
    /// null when the resource already has that status.
    /// </summary>
    public static JsonObject? FindUpdate(JsonObject? current, JsonObject desired)
    {
        var result = (JsonObject)desired.DeepClone();
        foreach (var condition in (result["conditions"] as JsonArray ?? []).OfType<JsonObject>())
        {
            var previous = (current?["conditions"] as JsonArray ?? []).OfType<JsonObject>()
                .FirstOrDefault(other => (string?)other["type"] == (string?)condition["type"]);
            if (previous?[TransitionTimeField] is { } since && (string?)previous["status"] == (string?)condition["status"])
            {
                condition[TransitionTimeField] = since.DeepClone();
            }
        }

        return JsonNode.DeepEquals(current, result) ? null : result;
    }
}
