using Paxos.Chaos.Machine;
using Paxos.Processes;
using Paxos.Processes.Isolation;

namespace Paxos.Chaos.Faults;

/// <summary>A node for fault injection; it has at most one fault at a time.</summary>
/// <param name="node">Its process.</param>
/// <param name="network">Its network; null on loopback.</param>
/// <param name="disk">Its disk; null where it has none of its own.</param>
internal sealed class Target(ClusterNode node, NodeNetwork? network, DiskImage? disk)
{
    public ClusterNode Node => node;

    public NodeNetwork? Network => network;

    public DiskImage? Disk => disk;

    /// <summary>Its present fault.</summary>
    public Fault? Fault { get; set; }
}
