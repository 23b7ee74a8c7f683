using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Messages;

/// <summary>
/// Which roles send which messages of consensus (rule N3 in protocol.md). A certificate proves the sender's role, and this table limits
/// what that role can do: a client node cannot lead, and a learner cannot vote.
/// </summary>
public static class MessageSenders
{
    /// <summary>
    /// Whether a role ever sends this message type to another role. False for gossip and for messages from the I/O layer, because no role
    /// sends those.
    /// </summary>
    public static bool MaySend(Role sender, Message message) => message is IdentityRequest || sender switch
    {
        Role.Proposer => message is Accept or Learn or Confirm or ReadIndexResponse or Heartbeat or Rejected or Trim
            or SnapshotStatusRequest or PreElectionRequest or ProgressRequest or Prepare or NominateSuccessor
            or RoundTripRequest or RoundTripResponse or ForwardedVotes or ReportsMissing or Submit or RouteProbe or RouteProbeResponse
            or CommandsInquiry or CommandsAbsent,

        // An acceptor fetches a chosen batch to repair a damaged vote.
        Role.Acceptor => message is Accepted or Confirmed or NoSpace or Nack or Trimmed or PreElectionResponse or Promise or VotesResponse
            or IdentityResponse or JournalPositionReport or JournalPositionResponse or FetchRequest,

        // A learner never submits client writes, only internal commands: advance the lease clock (PassTime), restore a backup (BeginFrom),
        // enable key-value separation (KeepValuesApart), and coordinate backups (ArchiveNote).
        Role.Learner => message is ReadIndexRequest or ProgressReport or FetchRequest or FetchResponse or VotesRequest
            or SnapshotStatusResponse or Submit { Commands: [PassTime or BeginFrom or KeepValuesApart or ArchiveNote] },
        Role.Client => message is Submit or RouteProbe or CommandsInquiry,
        _ => false,
    };
}
