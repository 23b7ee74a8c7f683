using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// The state that a leader carries over while it repeats phase 1 with a new set of acceptors (the next epoch), so that no command or read
/// is refused.
/// </summary>
/// <param name="From">Its ballot in the previous epoch.</param>
/// <param name="ChosenTo">Its commit index.</param>
/// <param name="Queue">The commands that wait.</param>
/// <param name="Reads">The pending linearizable reads. Each gets a new read index at the new ballot (rule R1 in protocol.md).</param>
internal sealed record EpochSwitch(Ballot From, Slot ChosenTo, CommandQueue Queue, List<(NodeId Learner, ulong Nonce)> Reads);
