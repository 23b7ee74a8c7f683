using Paxos.Protocol;
using Paxos.Protocol.Messages;

namespace Paxos.Node.Disk;

/// <summary>Holds a role's messages back until the records that they depend on are durable (rule D1).</summary>
internal interface IDurabilityBarrier
{
    /// <summary>False while so much waits for the disk that the role should be given no more work.</summary>
    public bool HasCapacity { get; }

    /// <summary>Takes the records of one step, and the messages to send once these and all earlier records are durable.</summary>
    public void Pass(IReadOnlyList<DurableRecord> records, IReadOnlyList<Envelope> afterDurable);
}
