using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Links;
using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Nodes;

/// <summary>The identity, settings and services that all roles of one process share.</summary>
/// <param name="IncarnationId">48 random bits that identify this run (incarnation) of the process.</param>
/// <param name="FreshDisk">A random 128-bit id, generated at startup, which is assigned to the disk if it is uninitialized.</param>
/// <param name="InitialAcceptors">
/// The acceptors that bootstrap the cluster. Afterwards they are only seeds for discovering its configuration.
/// </param>
/// <param name="PinnedClusterId">The only cluster that the process may belong to; 0 to join the initial acceptors' cluster.</param>
/// <param name="Membership">The process's gossip.</param>
public record NodeContext(
    string Name,
    ulong IncarnationId,
    DiskId FreshDisk,
    IReadOnlyList<string> InitialAcceptors,
    ulong PinnedClusterId,
    Membership Membership,
    ConsensusOptions Options)
{
    /// <summary>The same object for all roles of the process.</summary>
    public LocalRoles LocalRoles { get; init; } = new();

    /// <summary>
    /// Reads the wall-clock timestamp that a leader adds to each batch for the backup archive; null to add no timestamps. Safety
    /// never depends on it.
    /// </summary>
    public Func<CommitDate>? ReadDate { get; init; }

    /// <summary>Null if nobody looks.</summary>
    public ISlotObserver? SlotObserver { get; init; }

    /// <summary>The connections to other processes.</summary>
    public ILinkStatus Links { get; init; } = UnmeasuredLinks.Instance;

    /// <summary>The same object for all roles of the process.</summary>
    public LearnerLag Lag { get; init; } = new();

    /// <summary>The other nodes with a role that gossip believes to be alive.</summary>
    public IReadOnlyList<NodeId> OthersWith(Role role) =>
    [
        .. Membership.AliveWith(role)
            .Where(name => !string.Equals(name, Name, StringComparison.Ordinal))
            .Select(name => new NodeId(name, role)),
    ];

    /// <summary>
    /// Computes a proposer's id for <see cref="Ballot.Owner"/>: 16 bits of its name's FNV-1a hash, and its incarnation id.
    /// </summary>
    public static ulong ToBallotOwner(string name, ulong incarnationId)
    {
        var hash = 2166136261u;
        foreach (var character in name)
        {
            hash = unchecked((hash ^ character) * 16777619u);
        }

        return ((ulong)(ushort)(hash ^ (hash >> 16)) << 48) | (incarnationId & 0xFFFF_FFFF_FFFFUL);
    }
}
