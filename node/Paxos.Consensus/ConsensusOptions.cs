namespace Paxos.Consensus;

/// <summary>
/// Every duration, size and bound of proposers and acceptors, each with its reason. The timeouts are those for a local network and fast
/// disks; the roles add what they measure (rule Q2 in protocol.md). Only some durations are offered as settings.
/// </summary>
public record ConsensusOptions
{
    /// <summary>
    /// The interval of the leader's heartbeats. A shorter one detects a dead leader sooner and costs more messages. Default 100, range 10
    /// to 1,000.
    /// </summary>
    public int HeartbeatMilliseconds { get; init; } = 100;

    /// <summary>
    /// The shortest silence of a leader after which a proposer asks for a pre-election (pre-vote), and the time after contact with a leader
    /// during which an acceptor rejects pre-elections. Default 500; at least four heartbeats, so that one lost frame deposes no leader.
    /// </summary>
    public int ElectionMinimumMilliseconds { get; init; } = 500;

    /// <summary>The longest such silence. Default 1,000; above the minimum, so that two proposers seldom start at once.</summary>
    public int ElectionMaximumMilliseconds { get; init; } = 1_000;

    /// <summary>
    /// Replaces <see cref="ElectionMinimumMilliseconds"/> at startup, when there may never have been a leader. A long timeout only protects
    /// an existing leader, and acceptors that know one still refuse the pre-election.
    /// </summary>
    public int FirstElectionMilliseconds => Math.Min(ElectionMinimumMilliseconds, Math.Max(500, 2 * HeartbeatMilliseconds));

    /// <summary>A leader without responses from a phase-2 quorum of acceptors steps down after this time. Default 500.</summary>
    public int QuorumTimeoutMilliseconds { get; init; } = 500;

    /// <summary>A leader whose chosen slots no learner acknowledges steps down after this time. Default 2,000.</summary>
    public int LearnerTimeoutMilliseconds { get; init; } = 2_000;

    /// <summary>A leader that stepped down because it reached no learner does not campaign for this time. Default 5,000.</summary>
    public int LearnerTimeoutPenaltyMilliseconds { get; init; } = 5_000;

    /// <summary>A transfer of leadership must succeed within this time, or the leader remains the leader. Default 1,000.</summary>
    public int LeadershipTransferMilliseconds { get; init; } = 1_000;

    /// <summary>A node repeats a request without a response after this time. Default 100: a local round trip with a slow fsync.</summary>
    public int ResendMilliseconds { get; init; } = 100;

    /// <summary>
    /// The interval at which bootstrapping acceptors, and roles without a configuration, ask acceptors for their identity. Default 200.
    /// </summary>
    public int IdentityRequestMilliseconds { get; init; } = 200;

    /// <summary>
    /// A blank disk under a member's name takes that member's place when the former disk has been silent for this time. Default 30,000,
    /// for a volume that is only mounted late; 0: never.
    /// </summary>
    public int ReplaceAfterMilliseconds { get; init; } = 30_000;

    /// <summary>Whether a blank acceptor only joins a formed cluster, and never forms one. Default false.</summary>
    public bool JoinOnly { get; init; }

    /// <summary>Why <see cref="JoinOnly"/> holds although nobody has asked for it, and what to do; null if somebody has.</summary>
    public string? FoundingObstacle { get; init; }

    /// <summary>
    /// Blank acceptors form a cluster without having heard from a learner only after this time. Default 5,000: longer than a learner that
    /// runs needs to notice that they are back.
    /// </summary>
    public int LearnerWaitMilliseconds { get; init; } = 5_000;

    /// <summary>
    /// A learner that applies nothing new reports its progress to the leader at this interval, and so does the leader to idle learners.
    /// Default 250: far below the timeouts of both.
    /// </summary>
    public int ProgressReportMilliseconds { get; init; } = 250;

    /// <summary>
    /// The maximum number of slots that are proposed and not yet chosen. More slots make batches smaller and fsyncs more frequent; fewer
    /// leave the disk idle while a frame travels. Default 4: one being written, one or two travelling, one forming.
    /// </summary>
    public int InFlightSlotsMax { get; init; } = 4;

    /// <summary>
    /// Multiplies <see cref="InFlightSlotsMax"/> when commits are slow. The byte limit and <see cref="FenceSlots"/> still apply.
    /// Default 8: a command then waits for its batch about an eighth of a commit at most.
    /// </summary>
    public int PipelineDepthMax { get; init; } = 8;

    /// <summary>Whether a leader forwards the votes of its own process where that saves a round trip (rule L6). Default true.</summary>
    public bool ForwardsVotes { get; init; } = true;

    /// <summary>The proposers that should lead, in order of preference (rule Q4). Default: none.</summary>
    public IReadOnlyList<string> PreferredLeaders { get; init; } = [];

    /// <summary>
    /// Before its first command, a new leader fills this many slots after those that phase 1 found with no-ops (rule C2). It is not a
    /// setting: no earlier leader, including adjacent versions, may have had more slots in flight. 32.
    /// </summary>
    public int FenceSlots { get; init; } = 32;

    /// <summary>
    /// Cluster time stalls while the oldest slot in flight has taken this much longer than three usual commits (rule C4). Default 500.
    /// </summary>
    public int OverdueMilliseconds { get; init; } = 500;

    /// <summary>
    /// A candidate waits this long for acceptors that respond but are still syncing their promise. Default 30,000: after that the disk
    /// counts as hung, and another candidate may reach other acceptors.
    /// </summary>
    public int PromiseSyncMilliseconds { get; init; } = 30_000;

    /// <summary>The maximum size of the commands in a batch, not counting the first, which may be as large as a value. 1 MiB.</summary>
    public int BatchBytesMax { get; init; } = 1 << 20;

    /// <summary>The maximum number of commands that wait at a leader; it rejects more. 20,000: ten full batches.</summary>
    public int QueuedCommandsMax { get; init; } = 20_000;

    /// <summary>The maximum size of the commands that wait at a leader. 64 MiB.</summary>
    public int QueuedBytesMax { get; init; } = 64 << 20;

    /// <summary>
    /// The maximum size of the batches in one message, not counting the first. 1 MiB, so that no message blocks a stream for long.
    /// </summary>
    public int ChunkBytesMax { get; init; } = 1 << 20;

    /// <summary>
    /// The maximum size of the chosen votes that an acceptor keeps in memory; older ones are read from its journal. 16 MiB: a learner that
    /// has missed a few messages is answered without the disk.
    /// </summary>
    public long VoteTailBytesMax { get; init; } = 16 << 20;

    /// <summary>
    /// The maximum number of journal read results (pages of votes) that an acceptor caches. Each covers one learner's request:
    /// <see cref="FetchResponsesMax"/> times <see cref="ChunkBytesMax"/>. 3: one for each learner that catches up at the same time.
    /// </summary>
    public int VotePagesMax { get; init; } = 3;

    /// <summary>An acceptor caches a page of votes for this time. Default 5,000: a learner has asked all its sources by then.</summary>
    public int VotePageMilliseconds { get; init; } = 5_000;

    /// <summary>The maximum number of messages that wait at an acceptor for its journal. More are dropped and repeated. 1,024.</summary>
    public int VoteWaitersMax { get; init; } = 1_024;

    /// <summary>The maximum number of slots that a learner requests in one message. 1,024.</summary>
    public int FetchSlotsMax { get; init; } = 1_024;

    /// <summary>
    /// The maximum number of responses, each of <see cref="ChunkBytesMax"/>, to one request for missing slots. 4, so that the learner
    /// applies one while the next ones travel.
    /// </summary>
    public byte FetchResponsesMax { get; init; } = 4;

    /// <summary>
    /// The maximum number of reads that wait at a learner, and of read indexes at a leader. More are dropped and requested again. 20,000.
    /// </summary>
    public int WaitingReadsMax { get; init; } = 20_000;

    /// <summary>
    /// The number of learners that must hold a slot in a durable snapshot before acceptors may trim it. Default 2, so that one learner's
    /// disk may be lost; 1 for a cluster with a single learner. Range 1 to 8.
    /// </summary>
    public int TrimCopies { get; init; } = 2;

    /// <summary>Whether the numbers of acceptors and learners adjust <see cref="TrimCopies"/>, which a user has not set.</summary>
    public bool TrimCopiesFollowCluster { get; init; }

    /// <summary>
    /// Whether fewer copies than <see cref="TrimCopies"/>, but at least one, suffice when trimming is blocked and full disks are about to
    /// stop all writes. Default false: if the remaining learner's disk is lost too, the trimmed data is lost.
    /// </summary>
    public bool TrimsWithFewerCopiesWhenFull { get; init; }

    /// <summary>
    /// Whether <see cref="TrimCopies"/> is capped at the number of acceptors, and counts only learners that share a process with an
    /// acceptor. For clusters whose processes hold all roles, so that they can grow from or shrink to one process with the same settings.
    /// </summary>
    public bool LimitsTrimCopiesToAcceptors { get; init; }

    /// <summary>
    /// The interval at which the leader asks learners for their snapshots, and tells acceptors what to trim. Default 1,000: trimming is not
    /// urgent. A response counts for <see cref="LearnerTimeoutMilliseconds"/> from its request on.
    /// </summary>
    public int SnapshotStatusMilliseconds { get; init; } = 1_000;

    /// <summary>
    /// The interval at which an acceptor reports its journal position to the others. Default 250. A disk rollback that loses only the votes
    /// since the last report is not detected.
    /// </summary>
    public int JournalPositionMilliseconds { get; init; } = 250;

    /// <summary>
    /// The shortest interval at which an acceptor records the journal positions of other disks. Default 10,000: writing the superblock (the
    /// journal's metadata) takes two fdatasyncs, during which no vote is written.
    /// </summary>
    public int KnownPositionsMilliseconds { get; init; } = 10_000;

    /// <summary>
    /// Trimming that waits for a learner this long is reported. Default 10,000: learners make snapshots at about the same time.
    /// </summary>
    public int TrimStallMilliseconds { get; init; } = 10_000;
}
