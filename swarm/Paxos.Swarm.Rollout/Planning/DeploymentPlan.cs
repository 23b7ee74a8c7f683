using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <param name="AllowsDowntime">Whether all changed nodes may restart at once, although nothing can be written until most are back.</param>
public sealed record DeploymentOptions(bool AllowsDowntime)
{
    /// <summary>Whether only the certificates are renewed. Any other change is then refused.</summary>
    public bool Renews { get; init; }

    /// <summary>Whether the owner means to change only a number of nodes. Giving up TLS or users is then refused.</summary>
    public bool Scales { get; init; }

    /// <summary>Where the cluster that replaces the present one gets its data; null to keep the cluster.</summary>
    public RecoverySource? Recovery { get; init; }

    /// <summary>For <see cref="RecoverySource.Snapshot"/>, the name under which the learners wait for the file.</summary>
    public string? Snapshot { get; init; }

    /// <summary>For <see cref="RecoverySource.Volumes"/>, their <see cref="RecoveryName"/>.</summary>
    public long Volumes { get; init; }
}

public enum RecoverySource
{
    /// <summary><c>spec.bootstrap</c> or <c>spec.replicaOf</c>.</summary>
    Resource,
    Snapshot,
    Empty,

    /// <summary>The volumes of an earlier store, as they are.</summary>
    Volumes,
}

/// <summary>What a deployment does, in order.</summary>
/// <param name="Stack">The desired services, without their TLS settings.</param>
/// <param name="Record">What the swarm records: before the first service starts or changes, and at the end.</param>
internal sealed record DeploymentPlan(StackPlan Stack, StackRecord Record, IReadOnlyList<DeploymentStep> Steps);

/// <param name="Lines">What the step does, for a person; none if there is nothing to tell.</param>
internal abstract record DeploymentStep(params IReadOnlyList<string> Lines);

/// <summary>Tells the owner what follows from the plan.</summary>
internal sealed record Warn(string Text) : DeploymentStep(Text);

internal sealed record LabelHost(SwarmHost Host, IReadOnlyList<string> Labels)
    : DeploymentStep($"Label the host {Host.Name}: {string.Join(", ", Labels)}.");

/// <summary>Writes the missing certificates and passwords into the TLS folder.</summary>
internal sealed record WriteFolder(string Root, IReadOnlyList<string> Issued)
    : DeploymentStep(Issued.Count > 0 ? [$"Issue certificates in '{Root}': {string.Join(", ", Issued)}."] : []);

internal sealed record RemoveServices()
    : DeploymentStep("Stop and remove the former nodes. Their volumes, the network and the secrets stay.");

internal sealed record RemoveStamps(string Volume) : DeploymentStep($"Delete the volume {Volume}, which only names deleted volumes.");

/// <param name="Former">The <see cref="StackRecord.Security"/> to record while users are still to be switched on or off.</param>
internal sealed record SaveRecord(string? Former = null) : DeploymentStep;

/// <summary>Brings all services to the desired stack with this stage of TLS, and waits until they are ready.</summary>
/// <param name="Former">As in <see cref="SaveRecord"/>, for the labels.</param>
internal sealed record ChangeServices(TlsStage Stage, IReadOnlyList<string> Lines, string? Former = null) : DeploymentStep(Lines);

/// <summary>Starts a new cluster's services, brings a learner the snapshot, and waits until they are ready.</summary>
internal sealed record StartFromSnapshot(TlsStage Stage, IReadOnlyList<string> Lines) : DeploymentStep(Lines);

/// <param name="Unlisted">The users of the last deployment that this one does not have.</param>
internal sealed record SetUsers(bool AreEnabled, IReadOnlyList<string> Unlisted) : DeploymentStep(AreEnabled
    ? "Make the users and roles match spec.auth. Those that an earlier file created, and this one does not list, are deleted"
        + (Unlisted.Count > 0 ? $": {string.Join(", ", Unlisted)}." : ".")
    : "Disable authentication, so that everybody who reaches a client port can read and write all keys.");

internal sealed record SetQuotas() : DeploymentStep("Make the quotas match spec.quotas.");
