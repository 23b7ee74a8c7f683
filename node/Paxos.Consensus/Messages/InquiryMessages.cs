using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Messages;

/// <summary>
/// Asks the leader whether it has these commands, which would cost much to send again (rule Q8 in protocol.md). It takes the commands' own
/// route.
/// </summary>
/// <param name="Client">The name of the client node that asks.</param>
public sealed record CommandsInquiry(string Client, IReadOnlyList<CommandKey> Commands) : Message;

/// <summary>The commands of an inquiry that are neither queued nor in flight: each is lost, or chosen up to the watermark.</summary>
public sealed record CommandsAbsent(string Client, IReadOnlyList<CommandKey> Commands, Slot ChosenTo) : Message;
