using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// An acceptor that lost its disk, or cannot read it, or has an older state of it (rule K1), takes part in nothing more: what it had
/// promised is not known. Only another disk under its name does, once a change has admitted it.
/// </summary>
internal sealed class IdentityChecker : Checker
{
    private readonly HashSet<NodeId> excluded = [];
    private readonly Dictionary<NodeId, DiskId> disks = [];
    private readonly HashSet<DiskId> lost = [];

    /// <inheritdoc/>
    public override string Name => "identity";

    /// <inheritdoc/>
    public override void Wiped(NodeId role)
    {
        if (role.Role == Role.Acceptor)
        {
            excluded.Add(role);
            lost.Add(disks.GetValueOrDefault(role));
        }
    }

    /// <inheritdoc/>
    public override void RecordDurable(NodeId role, DiskId disk, DurableRecord record)
    {
        if (record is IdentityRecord)
        {
            disks[role] = disk;
        }
    }

    /// <inheritdoc/>
    public override void Reported(NodeId role, Event fact)
    {
        if (fact is DiskStateChanged { Configuration.Epoch: > 0 } joined && !lost.Contains(joined.Disk))
        {
            excluded.Remove(role);
        }
    }

    /// <inheritdoc/>
    public override void RecordAsked(NodeId role, DurableRecord record)
    {
        if (record is QuarantineRecord quarantine && !excluded.Contains(role))
        {
            throw Violation($"{role} quarantines a disk that is in order: {quarantine.Reason}");
        }
    }

    /// <inheritdoc/>
    public override void Sent(Envelope envelope)
    {
        if (excluded.Contains(envelope.From)
            && envelope.Message is Promise or Accepted or Confirmed or VotesResponse or PreElectionResponse or Nack or NoSpace or Trimmed)
        {
            throw Violation($"{envelope.From} has lost its disk and sent {envelope.Message}");
        }
    }
}
