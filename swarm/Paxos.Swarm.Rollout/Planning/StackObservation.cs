using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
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

    /// <summary>For each node that refuses its volume, the stamp that its host has instead.</summary>
    public IReadOnlyDictionary<string, VolumeStamp> Successors { get; init; } = new Dictionary<string, VolumeStamp>();

    public ClusterHealth Health { get; init; } = ClusterHealth.Silent("no node runs");

    /// <summary>What <see cref="Health"/> says. Without an answer it is no only if Swarm or the nodes give another proof.</summary>
    public Fact Serves => Health.Serves.IsUnknown && (!RunsEnoughNodes || AwaitsData) ? Fact.No : Health.Serves;

    public LeaderResponse Leader { get; init; } = new(Acceptors: null, CommandFailure.Unreachable("No node runs."));

    /// <summary>The status of a replica that waits for its source or copies it.</summary>
    public ReplicaInfo? IncompleteReplica { get; init; }

    /// <summary>The applications' plaintext connections at each client node that reported them.</summary>
    public IReadOnlyDictionary<string, int> PlainConnections { get; init; } = new Dictionary<string, int>();

    // Nodes that wait for their first data refuse the question of their health, and say why.
    private bool AwaitsData =>
        IncompleteReplica is not null || Health.Reason.Contains(PassingRefusals.NotRestored, StringComparison.Ordinal);

    private bool RunsEnoughNodes =>
        HostFailures.AreEnough(Services, service => service.Task.HasContainer && !Successors.ContainsKey(service.Node));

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

/// <summary>What a client node says of the store.</summary>
/// <param name="Reason">Why the store does not serve, or why that is unknown.</param>
internal sealed record ClusterHealth(Fact Serves, string Reason, string? ClusterId = null)
{
    /// <summary>Whether waiting brings no answer, because this machine has no way to a client node, or may not ask it.</summary>
    public bool CannotAsk { get; private init; }

    /// <summary>No client node responds.</summary>
    public static ClusterHealth Silent(string reason) => new(Fact.Unknown, reason);

    public static ClusterHealth Unasked(string reason) => new(Fact.Unknown, reason) { CannotAsk = true };
}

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
