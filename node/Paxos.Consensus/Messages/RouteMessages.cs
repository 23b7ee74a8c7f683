using Paxos.Primitives;

namespace Paxos.Consensus.Messages;

// A client node goes around a broken link to the leader
//   client  -RouteProbe->          leader                                     no response
//   client  -RouteProbe->          proposer  -RouteProbe->           leader
//   client <-RouteProbeResponse-   proposer <-RouteProbeResponse-    leader
//   client  -Submit->              proposer  -Submit->               leader
//
// A learner that hears the leader finds out that it is not heard
//   learner  -ProgressReport->     leader                                     lost
//   learner <-ReportsMissing-      leader

/// <summary>Asks the leader to respond. A standby proposer passes it on, and then relays this client node's commands too.</summary>
/// <param name="Client">The name of the client node that asks.</param>
/// <param name="SentAt">Its clock, by which it tells a late response.</param>
public sealed record RouteProbe(string Client, long SentAt) : Message;

/// <summary>The leader's response, which returns the way that the <see cref="RouteProbe"/> came, with its fields.</summary>
public sealed record RouteProbeResponse(string Client, long SentAt) : Message;

/// <summary>The leader gets progress reports from other learners, but not from this one. Repeated with each heartbeat.</summary>
public sealed record ReportsMissing : Message;
