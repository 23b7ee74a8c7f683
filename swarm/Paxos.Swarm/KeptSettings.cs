using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.Deployment.Nodes;

namespace Paxos.Swarm;

/// <summary>Service settings that result from earlier membership changes, not from the resource. A deployment preserves them.</summary>
/// <remarks>
/// These are settings of a node's Docker Swarm service that the PaxosCluster file (the resource) cannot supply: the new volume of an
/// acceptor (a voting member) that rejoined, its join-only flag (like etcd's <c>--initial-cluster-state=existing</c>), and the list of
/// acceptors with which the node was started. Resetting them would restart the node, possibly on an obsolete volume.
/// </remarks>
public static class KeptSettings
{
    public const string JoinOnly = "PAXOS_JOIN_ONLY";

    /// <summary>The variable with the seeds: the acceptors that a starting node contacts first.</summary>
    private const string Seeds = "PAXOS_ACCEPTORS";

    private const string EpochWord = "-epoch";

    /// <summary>Returns the desired service with the running one's volume, volume labels, join-only setting and acceptors.</summary>
    /// <param name="running">The service's <c>Spec</c> as <c>docker service inspect</c> shows it.</param>
    public static ServicePlan Keep(this ServicePlan desired, JsonNode running)
    {
        var labels = MountOf(running)?["VolumeOptions"]?["Labels"];
        var marks = StackMarks.Names.Where(name => labels?[name] is not null);
        desired = desired with { VolumeMarks = marks.ToDictionary(name => name, name => (string)labels![name]!) };
        if (desired.Role == NodeNames.Acceptor)
        {
            desired = desired.OnVolume(VolumeOf(running, desired.Cluster));
            desired = VariableOf(running, JoinOnly) == "true" && !desired.Environment.ContainsKey(JoinOnly)
                ? desired.AsJoining()
                : desired;
        }

        if (VariableOf(running, Seeds) is not { } seeds || !HasEnoughSeeds(seeds.Split(','), desired.Environment[Seeds].Split(',')))
        {
            return desired;
        }

        // Keep the old seed list to avoid a restart, unless the node restarts anyway.
        var withOldSeeds = desired.With(Seeds, seeds);
        return ServiceComparison.Compare(withOldSeeds, running).Any(difference => difference.Restarts) ? desired : withOldSeeds;
    }

    /// <summary>Whether a running service is configured with this number of acceptors.</summary>
    public static bool ListsAcceptors(JsonNode running, int count) => VariableOf(running, Seeds)?.Split(',').Length == count;

    /// <summary>An acceptor that never forms a new cluster, even when its volume is empty.</summary>
    public static ServicePlan AsJoining(this ServicePlan acceptor) => acceptor.With(JoinOnly, "true");

    /// <summary>Returns the acceptor with a new volume, named after the epoch (membership version), so a retry reuses it.</summary>
    public static ServicePlan OnNewVolume(this ServicePlan acceptor, uint epoch) =>
        acceptor with { Volume = $"{VolumePrefix(acceptor)}{epoch}" };

    /// <summary>Returns the acceptor with this volume if <see cref="OnNewVolume"/> generated its name; otherwise unchanged.</summary>
    public static ServicePlan OnVolume(this ServicePlan acceptor, string? volume) =>
        volume?.StartsWith(VolumePrefix(acceptor), StringComparison.Ordinal) == true ? acceptor with { Volume = volume } : acceptor;

    public static ServicePlan With(this ServicePlan service, string variable, string value) =>
        service with { Environment = new OrderedDictionary<string, string>(service.Environment) { [variable] = value } };

    /// <summary>The number of the recovery in the name of a running service's volume.</summary>
    public static long RecoveryOf(JsonNode running) => RecoveryName.OfVolume(SourceOf(running));

    public static string? VariableOf(JsonNode spec, string name) => ListOf(spec, "Env")
        .Select(variable => ((string)variable!).Split('=', 2)).FirstOrDefault(variable => variable[0] == name)?[^1];

    /// <summary>The name of the secret that a running service has for a setting; null if it has none.</summary>
    public static string? SecretOf(JsonNode spec, string setting) =>
        (string?)ListOf(spec, "Secrets").FirstOrDefault(secret => (string?)secret!["File"]?["Name"] == setting)?["SecretName"];

    /// <summary>The data volume of a running service, by its name within the stack; null if it has none.</summary>
    public static string? VolumeOf(JsonNode spec, string cluster) =>
        SourceOf(spec)?.Split('_') is [var stack, var volume] && stack == cluster ? volume : null;

    /// <summary>The epoch in a name that <see cref="OnNewVolume"/> generated; 0 for another.</summary>
    public static uint EpochOf(string volume) =>
        volume.Split(EpochWord) is [_, var number] && uint.TryParse(number, CultureInfo.InvariantCulture, out var epoch) ? epoch : 0;

    private static string VolumePrefix(ServicePlan acceptor) => acceptor.FirstVolume + EpochWord;

    // A starting node must reach one of its seed acceptors, so the list must be longer than the number of tolerated failures.
    private static bool HasEnoughSeeds(string[] seeds, string[] acceptors) =>
        seeds.Length > (acceptors.Length - 1) / 2 && seeds.Zip(acceptors).All(pair => pair.First == pair.Second);

    private static string? SourceOf(JsonNode spec) => (string?)MountOf(spec)?["Source"];

    private static JsonNode? MountOf(JsonNode spec) =>
        ListOf(spec, "Mounts").FirstOrDefault(mount => (string?)mount!["Target"] == NodeImage.DataFolder);

    private static JsonArray ListOf(JsonNode spec, string field) => spec["TaskTemplate"]?["ContainerSpec"]?[field]?.AsArray() ?? [];
}
