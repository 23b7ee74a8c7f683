using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Messages;

// Between an acceptor and its host (the I/O layer), about votes that are only in the journal. One read is in flight at a time, and each
// gets a response.

/// <summary>
/// Requests the newest vote of each slot in a range. It is sent once all earlier records are durable (rule V2 in protocol.md).
/// </summary>
/// <param name="BytesMax">The maximum size of the votes in the response, not counting the first vote.</param>
public sealed record JournalReadRequest(SlotRange Slots, int BytesMax) : Message;

/// <summary>The journal's votes for a leading part of the requested range.</summary>
/// <param name="Covers">The slots that the response covers completely; fewer than requested if it would grow too long.</param>
/// <param name="Votes">The last record of each slot, ordered by slot.</param>
/// <param name="Faulty">Slots whose last record may be in a damaged part of the journal.</param>
public sealed record JournalReadResponse(SlotRange Covers, IReadOnlyList<Vote> Votes, IReadOnlyList<SlotRange> Faulty) : Message;

/// <summary>The read failed temporarily, because file descriptors or memory ran out. The journal is not necessarily damaged.</summary>
/// <param name="Reason">The error text for users.</param>
public sealed record JournalReadFailed(string Reason) : Message;
