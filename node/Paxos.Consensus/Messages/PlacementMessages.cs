using Paxos.Primitives;

namespace Paxos.Consensus.Messages;

// A leader that is far from the acceptors looks for a nearer proposer
//   leader    -RoundTripRequest->        proposers
//   proposer  -PreElectionRequest->      acceptors
//   proposer <-PreElectionResponse-      acceptors
//   leader   <-RoundTripResponse-        proposers

/// <summary>Asks a standby proposer to measure its round trip to a quorum of acceptors.</summary>
internal sealed record RoundTripRequest : Message;

/// <summary>The response to a <see cref="RoundTripRequest"/>. It is not sent unless a quorum responds before the next request.</summary>
/// <param name="Milliseconds">The round trip.</param>
internal sealed record RoundTripResponse(long Milliseconds) : Message;

/// <summary>A leader offers its leadership to a proposer that is much nearer to the acceptors (rule Q3 in protocol.md).</summary>
/// <param name="Name">That proposer.</param>
/// <param name="Milliseconds">Its round trip to a quorum.</param>
/// <param name="LeaderMilliseconds">The leader's round trip to a quorum.</param>
public sealed record NearerProposerFound(string Name, long Milliseconds, long LeaderMilliseconds) : Event;

/// <summary>A leader outside the configured list of preferred leaders offers its leadership to a proposer in that list (rule Q4).</summary>
/// <param name="Name">That proposer.</param>
public sealed record PreferredLeaderFound(string Name) : Event;

/// <summary>A proposer starts an election because it and a quorum of acceptors find the leader late (rule Q5).</summary>
/// <param name="Milliseconds">The sum of the recent delays of the leader's heartbeats.</param>
public sealed record LateLeaderFound(string Leader, long Milliseconds) : Event;
