using System.Text.Json.Nodes;

namespace Paxos.ControlPlane.Client;

/// <summary>The fields that objects of every kind have.</summary>
internal static class ObjectFields
{
    extension(JsonObject value)
    {
        public string Name => (string)value["metadata"]!["name"]!;

        public string Namespace => (string)value["metadata"]!["namespace"]!;

        public string Uid => (string)value["metadata"]!["uid"]!;

        public bool IsTerminating => value["metadata"]!["deletionTimestamp"] is not null;

        /// <summary>A condition of its status; null if it has none of this type.</summary>
        public JsonObject? Condition(string type) =>
            (value["status"]?["conditions"] as JsonArray ?? []).OfType<JsonObject>().FirstOrDefault(one => (string?)one["type"] == type);

        /// <summary>Whether a condition is true, and of the newest generation if it names one.</summary>
        public bool Is(string type) => value.Condition(type) is { } condition && (string?)condition["status"] == "True"
            && (condition["observedGeneration"] is not { } seen || (long)seen == (long?)value["metadata"]!["generation"]);
    }
}
