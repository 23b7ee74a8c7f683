using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>What the swarm and the cluster say before a deployment.</summary>
/// <param name="Record">Null if the swarm has none.</param>
internal sealed record StackObservation(IReadOnlyList<StackService> Services, SwarmHosts Hosts, StackRecord? Record)
{
    public required string LoggingDriver { get; init; }

    public required int EngineMajor { get; init; }

    public DateTimeOffset Now { get; init; }

    /// <summary>Null if there is no network. It outlives <c>docker stack rm</c> while applications use it.</summary>
    public JsonNode? NetworkOptions { get; init; }

    public IReadOnlyList<string> Secrets { get; init; } = [];

    /// <summary>A manager can list only the volumes of its own host.</summary>
    public IReadOnlyList<string> LocalVolumes { get; init; } = [];

    /// <summary>The labels of <see cref="FindVolume"/>, which are read only for a stack without services.</summary>
    public JsonNode? VolumeLabels { get; init; }

    public ClusterHealth Health { get; init; } = new(Serving.Silent, "no node runs");

    public LeaderResponse Leader { get; init; } = new(Acceptors: null, CommandFailure.Unreachable("No node runs."));

    /// <summary>The status of a replica that waits for its source or copies it.</summary>
    public ReplicaInfo? IncompleteReplica { get; init; }

    /// <summary>The applications' plaintext connections at each client node that reported them.</summary>
    public IReadOnlyDictionary<string, int> PlainConnections { get; init; } = new Dictionary<string, int>();

    /// <summary>The volume of an acceptor of the stack on this host; null if there is none.</summary>
    public string? FindVolume(string stack) =>
        LocalVolumes.LastOrDefault(volume => volume.StartsWith($"{stack}_{NodeNames.Acceptor}", StringComparison.Ordinal));

    /// <summary>The <see cref="RecoveryName"/> of each store that the stack has volumes of on this host, the oldest first.</summary>
    public IReadOnlyList<long> ListStores(string stack) =>
    [
        .. LocalVolumes.Where(volume => volume.StartsWith($"{stack}_{NodeNames.Acceptor}", StringComparison.Ordinal)
            || volume.StartsWith($"{stack}_{NodeNames.Learner}", StringComparison.Ordinal))
            .Select(RecoveryName.OfVolume).Distinct().Order(),
    ];
}

internal enum Serving
{
    Yes,
    No,

    /// <summary>No client node responds.</summary>
    Silent,

    /// <summary>This machine has no way to a client node, or may not ask it.</summary>
    Unknown,
}

/// <param name="Reason">Why the store does not serve, or why that is unknown.</param>
internal sealed record ClusterHealth(Serving Serves, string Reason, string? ClusterId = null);

/// <summary>The members that the leader reports, or why it does not.</summary>
internal sealed record LeaderResponse(AcceptorsState? Acceptors, CommandFailure? Failure = null);

/// <summary>A TLS folder before anything is written to it.</summary>
/// <param name="Credentials">Null if the folder does not exist.</param>
/// <param name="Issued">The names of the certificates that a deployment issues.</param>
/// <param name="Secured">The desired stack with its TLS settings. Files that are still to be written have a placeholder.</param>
internal sealed record FolderObservation(string Root, CredentialsRecord? Credentials, IReadOnlyList<string> Issued, StackPlan Secured)
{
    /// <summary>The resource's file, for the commands that messages suggest.</summary>
    public string Resource { get; init; } = "-";
}
