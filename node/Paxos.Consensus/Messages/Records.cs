using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Messages;

/// <summary>
/// A record that a role asks its host (the I/O layer) to persist, and gets back after a restart. Those marked "Only recovered" are never
/// written: the host creates them at startup from what it finds on the disk.
/// </summary>
public abstract record DurableRecord;

/// <summary>The disk's identity and configuration. The newest record counts; the superblock (the journal's metadata) holds it.</summary>
/// <param name="State">The disk's state in cluster formation.</param>
/// <param name="Disk">The disk's identity, which never changes.</param>
/// <param name="Configuration">The newest configuration that it has recorded; null while blank.</param>
/// <param name="Previous">The preceding configuration; null until the first reconfiguration.</param>
public sealed record IdentityRecord(DiskState State, DiskId Disk, Configuration? Configuration, Configuration? Previous = null)
    : DurableRecord
{
    /// <summary>The identity of a disk that belongs to a formed cluster.</summary>
    public static IdentityRecord Active(DiskId disk, Configurations known) => new(DiskState.Active, disk, known.Newest, known.Previous);

    /// <summary>The configurations of an active disk; null for any other.</summary>
    public Configurations? FindConfigurations() => State == DiskState.Active ? new Configurations(Configuration!, Previous) : null;
}

/// <summary>An acceptor's promise to take part in no lower ballot (rule A1 in protocol.md).</summary>
/// <param name="Ballot">The promised ballot.</param>
public sealed record PromiseRecord(Ballot Ballot) : DurableRecord;

/// <summary>An acceptor's vote, which is also a promise of the same ballot.</summary>
/// <param name="ChosenTo">The highest watermark (commit index) that the acceptor had received. It is correct, but may be old.</param>
public sealed record VoteRecord(Ballot Ballot, Slot Slot, Batch Batch, Slot ChosenTo) : DurableRecord;

/// <summary>A batch known to be chosen: an entry of a learner's log, or the repair of an acceptor's damaged vote.</summary>
public sealed record ChosenRecord(Slot Slot, Batch Batch) : DurableRecord;

/// <summary>An entry of a learner's log without its large values, which are in the learner's value files.</summary>
/// <param name="Digest">The digest of the whole batch.</param>
/// <param name="Rest">The batch's bytes before, between and after the values.</param>
/// <param name="Values">At least one, in the order of the batch, which is also that of their addresses.</param>
public sealed record SeparatedChosenRecord(Slot Slot, ulong Digest, ReadOnlyMemory<byte> Rest, IReadOnlyList<ValueReference> Values)
    : DurableRecord;

/// <summary>A part of a batch, and its address in the value files.</summary>
public readonly record struct ValueReference(int Offset, int Length, long Address)
{
    public int End => Offset + Length;
}

/// <summary>
/// Marks the journal's records up to a slot as obsolete, because durable snapshots cover them. An acceptor relies on the learners'
/// snapshots (rule T2), and a learner on an older snapshot of its own. The host first makes this record durable in the superblock, and then
/// deletes whole segment files.
/// </summary>
/// <param name="TrimmedTo">The last such slot.</param>
public sealed record TrimRecord(Slot TrimmedTo) : DurableRecord;

/// <summary>
/// The journal positions of other acceptors' disks that an acceptor remembers (rule K1). The newest record counts; the superblock holds it,
/// and no message waits for it.
/// </summary>
/// <param name="Positions">One position for each disk.</param>
public sealed record KnownPositionsRecord(IReadOnlyList<JournalPosition> Positions) : DurableRecord;

/// <summary>
/// A learner has stopped because its state differs from another's (rule T4). It stays stopped, across restarts, until the other learner's
/// disk is replaced.
/// </summary>
/// <param name="Learner">The other learner's name.</param>
/// <param name="Disk">The other learner's disk.</param>
/// <param name="Reason">For users: what differs. Empty if the divergence is over.</param>
public sealed record DivergedRecord(string Learner, DiskId Disk, string Reason) : DurableRecord;

/// <summary>
/// The promises of the disk are not known, because it is damaged or was restored to an older state. The acceptor never votes again. The
/// superblock holds the record, so that every later start finds it.
/// </summary>
/// <param name="Reason">The error text for users.</param>
public sealed record QuarantineRecord(string Reason) : DurableRecord;

/// <summary>The cluster version, once it has risen. The superblock holds it, so that an older program leaves the folder alone.</summary>
public sealed record ClusterVersionRecord(ClusterVersion Version) : DurableRecord;

/// <summary>Only recovered: the journal's newest group commit at startup.</summary>
/// <param name="NewestGroup">Its number; 0 if there is none.</param>
public sealed record NewestGroupRecord(ulong NewestGroup) : DurableRecord;

/// <summary>
/// Only recovered: a group commit that was once acknowledged and is now damaged. The acceptor may have voted in its slots, so it must not
/// report them as empty, and its ballots remain promised.
/// </summary>
/// <param name="Slots">The slots that its records may have been about; null if it held no votes.</param>
/// <param name="Highest">The highest ballot in it.</param>
public sealed record FaultyRecord(SlotRange? Slots, Ballot Highest) : DurableRecord;
