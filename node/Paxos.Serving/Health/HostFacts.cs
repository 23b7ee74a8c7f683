using Paxos.Consensus.Reports;
using Paxos.Primitives.Modes;
using Paxos.Serving.FlowControl;

namespace Paxos.Serving.Health;

/// <summary>The inputs of an assessment that the process around the roles knows.</summary>
public sealed record HostFacts
{
    /// <summary>Why the whole process does not do its part, such as a shutdown.</summary>
    public NotReadyReason? Cause { get; init; }

    /// <inheritdoc cref="ClusterFacts.Obstacle"/>
    public string? Obstacle { get; init; }

    /// <summary>Why a client node refuses all requests; null if it does not.</summary>
    public string? Refusal { get; init; }

    public WriteVerdict Writes { get; init; } = WriteVerdict.Taken;

    /// <inheritdoc cref="ClusterFacts.Mode"/>
    public ClusterMode? Mode { get; init; }

    /// <summary>What else it gossips: its capacity and timings, and the verdicts on replication, archive and clock.</summary>
    public HealthReport Report { get; init; } = HealthReport.None;
}
