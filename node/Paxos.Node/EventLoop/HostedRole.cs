using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Disk;
using Paxos.Node.Disk.Threads;
using Paxos.Primitives;

namespace Paxos.Node.EventLoop;

/// <summary>One of the state machines that this process runs (proposer, acceptor, learner or client), and its storage.</summary>
/// <param name="Barrier">Holds the role's messages back until the records that they depend on are durable.</param>
/// <param name="Disk">The open disk; null for a role without one, and for one whose disk cannot be trusted.</param>
internal sealed record HostedRole(BaseNode Role, IDurabilityBarrier Barrier, RoleDisk? Disk);

/// <summary>The barrier of a role without a disk: its messages depend on no records and leave at once.</summary>
internal sealed class NoDiskBarrier(Action<IReadOnlyList<Envelope>> deliver) : IDurabilityBarrier
{
    public bool HasCapacity => true;

    public void Pass(IReadOnlyList<DurableRecord> records, IReadOnlyList<Envelope> afterDurable)
    {
        Invariant.Check(records.Count == 0, $"D1: a role without a disk writes a {records[0].GetType().Name}");
        deliver(afterDurable);
    }
}

/// <summary>
/// The barrier of a role whose disk cannot be trusted. It drops everything, because a message may only be sent once its records are durable
/// (rule D1 in protocol.md). Messages that depend on no records, such as gossip, bypass it.
/// </summary>
internal sealed class QuarantineBarrier : IDurabilityBarrier
{
    public bool HasCapacity => true;

    public void Pass(IReadOnlyList<DurableRecord> records, IReadOnlyList<Envelope> afterDurable)
    {
    }
}
