using Paxos.Protocol.Log;

namespace Paxos.Protocol.Proposing;

/// <summary>What a leader keeps while it runs phase 1 in the next epoch, so that no command and no read is refused.</summary>
/// <param name="From">The ballot that it led at.</param>
/// <param name="ChosenTo">Its watermark.</param>
/// <param name="Queue">The commands that wait.</param>
/// <param name="Reads">The reads that wait; they are captured again at the new ballot (rule R1).</param>
internal sealed record EpochSwitch(Ballot From, Slot ChosenTo, CommandQueue Queue, List<(NodeId Learner, ulong Nonce)> Reads);
