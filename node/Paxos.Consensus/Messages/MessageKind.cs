namespace Paxos.Consensus.Messages;

/// <summary>The first byte of an encoded message. The kinds of all roles are in this one list, so that no number is given twice.</summary>
public enum MessageKind : byte
{
    // Forming, finding the cluster, and electing a leader.
    IdentityRequest = 1,
    IdentityResponse = 2,
    PreElectionRequest = 3,
    PreElectionResponse = 4,
    Heartbeat = 5,
    NominateSuccessor = 6,
    JournalPositionReport = 7,
    JournalPositionResponse = 8,
    NominatePinnedSuccessor = 9,

    // Both phases, the leader's confirmation and placement, and trimming.
    Prepare = 10,
    Promise = 11,
    Nack = 12,
    Accept = 13,
    Accepted = 14,
    NoSpace = 15,
    Confirm = 16,
    Confirmed = 17,
    Trim = 18,
    Trimmed = 19,
    RoundTripRequest = 20,
    RoundTripResponse = 21,

    // Learners.
    Learn = 30,
    ProgressRequest = 31,
    ProgressReport = 32,
    FetchRequest = 33,
    FetchResponse = 34,
    VotesRequest = 35,
    VotesResponse = 36,
    ForwardedVotes = 37,
    ReportsMissing = 38,

    // Client nodes, with leaders and learners.
    Submit = 50,
    Rejected = 51,
    SubscribeRequest = 52,
    SubscribeResponse = 53,
    CommandResponses = 54,
    SessionOpened = 55,
    Query = 56,
    QueryResponse = 57,
    ReadIndexRequest = 58,
    ReadIndexResponse = 59,
    ConfirmedReadIndexRequest = 60,
    RouteProbe = 61,
    RouteProbeResponse = 62,
    CommandsInquiry = 65,
    CommandsAbsent = 66,
    TimedReadIndexResponse = 67,

    // Snapshots.
    SnapshotStatusRequest = 70,
    SnapshotStatusResponse = 71,
    StateReport = 72,
    OfferRequest = 73,
    OfferResponse = 74,
    ChunkRequest = 75,
    ChunkResponse = 76,
    ValuesRequest = 77,
    ValuesResponse = 78,

    // A GossipKind follows.
    Gossip = 100,
}
