using System.Text.Json.Nodes;
using Paxos.Cli.Output;
using Paxos.Node.Protos;
using Paxos.Operator.Api.Nodes;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Describes a stack that replicates another cluster.</summary>
internal static class ReplicaDescription
{
    public static string Describe(ReplicaInfo incomplete) => Describe(ToJson(incomplete));

    public static string Describe(JsonNode replica)
    {
        var sentence = NodeReplica.ToSentence(SettingFields.Translate((string?)replica["sentence"] ?? "", new()));
        var state = PrintableText.FromText($"Replica: {replica["state"]}. {sentence}");
        var compared = (DateTimeOffset?)replica["comparedAt"] is { } time ? $"{time:u}" : "never";
        return (bool?)replica["readOnly"] != true ? state : $"{state}\nLag: {(long?)replica["lagMilliseconds"]} ms, at revision "
            + $"{(long?)replica["revision"]} of {(long?)replica["sourceRevision"]}. Last compared: {compared}.";
    }

    /// <summary>The same fields as in a node's status.</summary>
    public static JsonObject ToJson(ReplicaInfo incomplete) => new()
    {
        ["readOnly"] = true,
        ["state"] = incomplete.State,
        ["healthy"] = incomplete.Healthy,
        ["sentence"] = incomplete.Sentence,
        ["source"] = incomplete.Source,
        ["revision"] = incomplete.Revision,
        ["sourceRevision"] = incomplete.SourceRevision,
        ["lagMilliseconds"] = incomplete.LagMilliseconds,
        ["comparedAt"] = null,
        ["comparedRevision"] = incomplete.ComparedRevision,
        ["feeder"] = incomplete.Feeder,
    };
}
