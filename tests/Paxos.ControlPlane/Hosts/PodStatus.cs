using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;

namespace Paxos.ControlPlane.Hosts;

/// <summary>The status of a pod as a kubelet writes it.</summary>
internal static class PodStatus
{
    /// <summary>The time as the API has it.</summary>
    public static string Now => DateTime.UtcNow.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>A strategic merge patch, which leaves the conditions of others alone and only fits this version of the pod.</summary>
    public static string Patch(JsonObject pod, PodState state)
    {
        var reason = state.IsReady ? "" : state.Phase == "Succeeded" ? "PodCompleted" : "ContainersNotReady";
        var status = new JsonObject
        {
            ["phase"] = state.WaitingReason is not null && state.Restarts == 0 ? "Pending" : state.Phase,
            ["startTime"] = (string?)pod["status"]?["startTime"] ?? Now,
            ["conditions"] = new JsonArray(
                Condition(pod, "Initialized", isTrue: true, "", ""),
                Condition(pod, "ContainersReady", state.IsReady, reason, state.Message),
                Condition(pod, "Ready", state.IsReady, reason, state.Message)),
            ["containerStatuses"] = new JsonArray([.. pod["spec"]!["containers"]!.AsArray().Select(one => Container(pod, one!, state))]),
        };
        var metadata = new JsonObject { ["resourceVersion"] = (string?)pod["metadata"]!["resourceVersion"] };
        return new JsonObject { ["metadata"] = metadata, ["status"] = status }.ToJsonString();
    }

    private static JsonObject Condition(JsonObject pod, string type, bool isTrue, string reason, string message) => new()
    {
        ["type"] = type,
        ["status"] = isTrue ? "True" : "False",
        ["reason"] = reason,
        ["message"] = message,
        ["lastTransitionTime"] = (pod.Is(type) == isTrue ? (string?)pod.Condition(type)?["lastTransitionTime"] : null) ?? Now,
    };

    private static JsonObject Container(JsonObject pod, JsonNode container, PodState state) => new()
    {
        ["name"] = (string)container["name"]!,
        ["image"] = (string?)container["image"],
        ["imageID"] = (string?)container["image"],
        ["ready"] = state.IsReady,
        ["started"] = state.Phase == "Running" && state.WaitingReason is null,
        ["restartCount"] = state.Restarts,
        ["state"] = state switch
        {
            { WaitingReason: { } reason } => Within("waiting", new() { ["reason"] = reason, ["message"] = state.Message }),
            { Phase: "Succeeded" } => Within("terminated", new() { ["exitCode"] = 0, ["reason"] = "Completed" }),
            _ => Within("running", new() { ["startedAt"] = (string?)pod["status"]?["startTime"] ?? Now }),
        },
    };

    private static JsonObject Within(string name, JsonObject value) => new() { [name] = value };
}
