using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;

namespace Paxos.Disk.Storage;

/// <summary>
/// The contents of the metadata file in an acceptor's or learner's data folder, like PostgreSQL's <c>pg_control</c>: who owns the folder,
/// and the state that must survive when old segments of the journal (write-ahead log) are deleted, which is called trimming.
/// </summary>
public sealed record Superblock
{
    public const int IdentityBytesMax = 64 * 1024;

    public const int PromisedFloorBytesMax = 1024;

    /// <summary>The maximum size of <see cref="JournalPositions"/>. Two configurations of 64 acceptors need less than 6 KiB.</summary>
    public const int JournalPositionsBytesMax = 8 * 1024;

    public const int QuarantineLengthMax = 4 * 1024;

    /// <summary>The node that the folder was created for, such as <c>acceptor1</c>.</summary>
    public required string NodeName { get; init; }

    /// <summary>The role that the folder was created for, such as <c>acceptor</c>.</summary>
    public required string RoleName { get; init; }

    /// <summary>The cluster that the disk belongs to; 0 while that is not known.</summary>
    public ulong ClusterId { get; init; }

    /// <summary>The identity that the disk got when it was first opened; it never changes.</summary>
    public required DiskId DiskId { get; init; }

    /// <summary>The encoded identity record: the progress of the cluster's bootstrap, and the acceptor configuration.</summary>
    public ReadOnlyMemory<byte> Identity { get; init; }

    /// <summary>Whether <see cref="Identity"/> has two configurations, which programs that know only format 2 cannot read.</summary>
    public bool IsReconfigured { get; init; }

    /// <summary>The cluster version. Any but the initial one needs format 4.</summary>
    public ClusterVersion ClusterVersion { get; init; } = ClusterVersion.Initial;

    /// <summary>The highest ballot promised in deleted journal segments, as an encoded record; empty for none.</summary>
    public ReadOnlyMemory<byte> PromisedFloor { get; init; }

    /// <summary>Slots up to this one may be missing from the journal without having been lost; 0 for none.</summary>
    public ulong TrimmedTo { get; init; }

    /// <summary>
    /// Random bits of this folder. Its segments contain them, so that a file copied from another folder is recognised.
    /// </summary>
    public required ulong Salt { get; init; }

    /// <summary>
    /// How far the other acceptors' journals are known to have reached, which reveals a disk that was rolled back. An encoded record; empty
    /// for none.
    /// </summary>
    public ReadOnlyMemory<byte> JournalPositions { get; init; }

    /// <summary>Why the acceptor must never vote with this disk again; empty while it may.</summary>
    public string QuarantineReason { get; init; } = string.Empty;

    /// <summary>How often the folder was opened.</summary>
    public ulong OpenCount { get; init; }

    /// <summary>
    /// The sequence number of the first group commit in the oldest segment; older ones were trimmed. 0 until the journal is first opened;
    /// after that, at least one segment must exist.
    /// </summary>
    public ulong OldestSequence { get; init; }
}
