using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Disk;

/// <summary>
/// Holds a Paxos role's outgoing messages back until the records that they depend on are durable (rule D1 in protocol.md).
/// </summary>
public interface IDurabilityBarrier
{
    /// <summary>False while the disk write backlog is so large that the role should get no more work.</summary>
    public bool HasCapacity { get; }

    /// <summary>Takes the records of one step, and the messages to send once these and all earlier records are durable.</summary>
    public void Pass(IReadOnlyList<DurableRecord> records, IReadOnlyList<Envelope> afterDurable);
}
