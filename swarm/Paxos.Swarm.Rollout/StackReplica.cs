using System.Text.Json.Nodes;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>Checks and describes a stack that replicates another cluster, its source.</summary>
internal static class StackReplica
{
    public static bool NamesSource(IEnumerable<StackService> services) =>
        services.Any(service => service.Variables.Contains(NodeStart.SourceVariable));

    /// <summary>Docker would notice a missing secret only when it reaches a client node, in the middle of a rolling update.</summary>
    /// <exception cref="CommandFailure">A secret of <c>spec.replicaOf</c> does not exist.</exception>
    public static async Task CheckSecretsAsync(DockerCli docker, ClusterSpec spec, CancellationToken cancellationToken)
    {
        if (NodeReplica.SecretsOf(spec) is not { Count: > 0 } needed)
        {
            return;
        }

        var existing = await docker.ReadLinesAsync(cancellationToken, "secret", "ls", "--format", "{{.Name}}");
        if (needed.Select(secret => secret.Name).Except(existing).ToArray() is [var first, ..] missing)
        {
            throw CommandFailure.Rejected($"spec.replicaOf names secrets that the swarm does not have: {string.Join(", ", missing)}. "
                + $"No service was changed. Create each, as in: docker secret create {first} FILE");
        }
    }

    /// <exception cref="CommandFailure">The deployment would remove a node with a disk from a replica that waits or copies.</exception>
    public static async Task CheckRemovalsAsync(
        Func<StackMembers> connect, IReadOnlyList<StackService> services, StackPlan desired, CancellationToken cancellationToken)
    {
        var removed = services.Where(it => it.HasDisk).Select(it => it.Node).Except(desired.Services.Select(it => it.Name)).ToList();
        using var members = removed.Count > 0 ? connect() : null;
        if (members is not null && await members.ReadIncompleteReplicaAsync(cancellationToken) is { } replica)
        {
            throw CommandFailure.Rejected($"{string.Join(", ", removed)} cannot be removed before the replica has its copy. No service was "
                + $"changed. Keep the number of nodes until then. {Describe(ToJson(replica))}");
        }
    }

    /// <summary>Returns <c>replica</c> from a client node's status; null if the cluster has none, or no node responds.</summary>
    public static async Task<JsonNode?> ReadAsync(
        StackMembers members, IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        if (await members.ReadIncompleteReplicaAsync(cancellationToken) is { } incomplete)
        {
            return ToJson(incomplete);
        }

        foreach (var client in services.Where(service => service.Task.Runs && service.Roles.Contains(NodeNames.Client)))
        {
            if (await members.ReadStatusAsync(client.Node, cancellationToken) is { } status && (bool)status["ready"]!)
            {
                return status["replica"]?.DeepClone();
            }
        }

        return null;
    }

    /// <summary>Asks the nodes, because a promoted stack may still name a source, and a fenced one need not.</summary>
    /// <exception cref="CommandFailure">It is not known yet. A change now could keep a new cluster from becoming a replica.</exception>
    public static async Task<bool> IsReadOnlyAsync(
        StackMembers members, IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        var replica = await ReadAsync(members, services, cancellationToken);
        var isReadOnly = (bool?)replica?["readOnly"] == true;
        return isReadOnly || NodeReplica.IsPrimary((string?)replica?["state"]) || !NamesSource(services)
            ? isReadOnly
            : throw CommandFailure.Unreachable(members.Failure ?? "No client node reports yet whether the cluster is a replica.");
    }

    public static string Describe(JsonNode replica)
    {
        var sentence = NodeReplica.ToSentence(SettingFields.Translate((string?)replica["sentence"] ?? "", new()));
        var state = PrintableText.FromText($"Replica: {replica["state"]}. {sentence}");
        var compared = (DateTimeOffset?)replica["comparedAt"] is { } time ? $"{time:u}" : "never";
        return (bool?)replica["readOnly"] != true ? state : $"{state}\nLag: {(long?)replica["lagMilliseconds"]} ms, at revision "
            + $"{(long?)replica["revision"]} of {(long?)replica["sourceRevision"]}. Last compared: {compared}.";
    }

    // The same fields as in a node's status.
    private static JsonObject ToJson(ReplicaInfo incomplete) => new()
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
