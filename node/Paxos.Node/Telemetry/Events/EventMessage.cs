using Paxos.Consensus.Gossip;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using static Microsoft.Extensions.Logging.LogLevel;

namespace Paxos.Node.Telemetry.Events;

/// <summary>
/// Maps an event of the protocol core to its log message. Critical: this node cannot work until an administrator acts. Warning: an
/// administrator may have to act. Information: changes of roles, leaders and members. Debug: routine protocol steps. In Raft's terms, a
/// slot is a log index, a ballot a term, a vote a log entry that an acceptor has stored, and trimming is log compaction. A learner is a
/// replica of the store.
/// </summary>
internal sealed record EventMessage(LogLevel Level, int Id, string Template, params object?[] Values)
{
    /// <summary>The message for an event that <paramref name="role"/> reported.</summary>
    public static EventMessage For(NodeId role, Event roleEvent) =>
        ForClusterFormation(role, roleEvent) ?? ForElection(role, roleEvent) ?? ForLearning(role, roleEvent) ?? ForMember(roleEvent)
        ?? ForSnapshot(role, roleEvent) ?? ForValueFiles(role, roleEvent)
        ?? new EventMessage(Information, 1099, "{Role}: {Event}.", role, roleEvent.GetType().Name);

    private static EventMessage? ForClusterFormation(NodeId role, Event roleEvent) => roleEvent switch
    {
        FormingWaits waits => new(Information, 1001, "{Role}: cluster formation is waiting for {Names}.", role, waits.Names),
        FormingContradicted wrong => new(Critical, 1002, "{Role}: cluster formation cannot continue: {Reason}", role, wrong.Reason),
        FormerLearnersHeard former => new(Error, 1013, "{Role}: {Obstacle}.", role, former.Obstacle),
        DiskStateChanged disk => new(
            Information, 1003, "{Role}: disk {Disk} is now {State}, configuration {Configuration}.",
            role, disk.Disk, disk.State, disk.Configuration ?? (object)"none"),
        BlankInFormedCluster blank => new(
            Warning, 1004, "{Role}: this disk, {Disk}, is not part of the formed cluster {Configuration}. It votes once it is "
                + "admitted; see paxosctl acceptors.",
            role, blank.Disk, blank.Configuration),
        Quarantined disk => new(
            Critical, 1005, "{Role}: the disk cannot be trusted and never votes again; replace it. {Reason}", role, disk.Reason),
        ConfigurationAdopted adopted => new(Information, 1006, "{Role}: joined the cluster {Configuration}.", role, adopted.Configuration),
        WrongCluster wrong => new(
            Critical, 1007, "{Role}: belongs to cluster {Expected:x16}, and {From} belongs to cluster {Found:x16}. Refusing to join. "
                + "Check the settings acceptors, peers and cluster-id, and the data folders of both nodes.",
            role, wrong.Expected, wrong.From, wrong.Found),
        ForeignFrameDropped frame => new(
            Warning, 1008, "{Role}: dropped data from {From} of cluster {ClusterId:x16}, epoch {Epoch}. ({Suppressed} more not logged.)",
            role, frame.From, frame.ClusterId, frame.Epoch),
        ForbiddenMessageDropped dropped => new(
            Warning, 1012, "{Role}: dropped {Kind} from {From}, whose role never sends that message. ({Suppressed} more not logged.)",
            role, dropped.Kind, dropped.From),
        OutdatedNodeIgnored node => new(
            Warning, 1014, "{Role}: ignoring {Name}, which runs {Program}. Upgrade it to {Needed}. ({Suppressed} more not logged.)",
            role, node.Name, node.Program, node.Needed),
        AcceptorChangeProposed change => new(
            Information, 1009, "{Role}: proposing new acceptors {Configuration}, because {Why}.", role, change.Next, change.Reason),
        ConfigurationLearned learned => new(Information, 1010, "{Role}: the acceptors are {Configuration}.", role, learned.Configuration),
        AcceptorChangeCompleted change => new(
            Information, 1011, "{Role}: the change to {Configuration} is complete; the disks of removed acceptors are no longer needed.",
            role, change.Configuration),
        _ => null,
    };

    private static EventMessage? ForValueFiles(NodeId role, Event roleEvent) => roleEvent switch
    {
        ValuesGoApart separation => new(
            Information, 1601, "{Role}: moving {Count} large values, {Mebibytes} MiB, into value files.",
            role, separation.Count, separation.Bytes >> 20),
        ValuesDamaged damaged => new(
            Warning, 1602,
                "{Role}: {Count} values are damaged, the last in value file {File}. Repairing them from other learners; check the disk.",
            role, damaged.Count, damaged.File),
        ValuesComplete complete => new(
            Information, 1603, "{Role}: has all values again; {Count} were fetched from other learners.", role, complete.Count),
        ValuesLost lost => new(
            Critical, 1604, "{Role}: no running learner can supply {Count} damaged values. The audit log names their keys. Start the other "
                + "learners, or write the keys again and compact, or restore a backup.",
            role, lost.Count),
        ValueDiskChanged { Failure: "" } => new(Information, 1605, "{Role}: values {Change}", role, "can be written again."),
        ValueDiskChanged full => new(
            Warning, 1605, "{Role}: values {Change}", role, $"cannot be written; free some disk space. {full.Failure}"),
        _ => null,
    };

    private static EventMessage? ForElection(NodeId role, Event roleEvent) => roleEvent switch
    {
        PreElectionStarted started => new(
            Debug, 1101, "{Role}: starting a pre-vote: {Why}.", role, started.Reason),
        PrepareStarted prepare => new(
            Debug, 1102, "{Role}: starting an election with ballot {Ballot} from slot {From}.", role, prepare.Ballot, prepare.From),
        PrepareWaits waits => new(
            Warning, 1103, "{Role}: election {Ballot} stalls: too few intact copies of slot {Slot}. Start any stopped acceptors and "
                + "learners, and check the acceptors' disks.",
            role, waits.Ballot, waits.Slot),
        LeadershipWon won => new(
            Information, 1104,
            "{Role}: leads at ballot {Ballot}. The log was committed up to slot {Base}; any later slots up to {RecoveredTo} are "
                + "proposed again. The election took {ElectionMilliseconds} ms.",
            role, won.Ballot, won.Base, won.RecoveredTo, won.ElectionMilliseconds),
        LeadershipLost lost => new(Information, 1105, "{Role}: no longer leads at ballot {Ballot}: {Why}.", role, lost.Ballot, lost.Reason),
        LeaderChanged leader => new(
            Information, 1106, "{Role}: the leader is {Leader} at ballot {Ballot}.", role, leader.Leader, leader.Ballot),
        NearerProposerFound nearer => new(
            Information, 1110, "{Role}: this leader reaches a quorum of acceptors in {LeaderMilliseconds} ms, but {Name} needs only "
                + "{Milliseconds} ms and would be a faster leader.",
            role, nearer.LeaderMilliseconds, nearer.Name, nearer.Milliseconds),
        LateLeaderFound late => new(
            Warning, 1112, "{Role}: replacing the leader {Leader}: its heartbeats were {Milliseconds} ms late in total, while the others "
                + "are on time. Check its CPU, memory and network.",
            role, late.Leader, late.Milliseconds),
        PreferredLeaderFound preferred => new(
            Information, 1111, "{Role}: the preferred leader {Name} has been healthy for a minute.", role, preferred.Name),
        HandOverStarted started => new(Information, 1107, "{Role}: transfers the leadership to {Target}.", role, started.Target),
        HandOverFailed { Target: "" } => new(Warning, 1108, "{Role}: knows no other proposer to transfer the leadership to.", role),
        HandOverFailed failed => new(
            Warning, 1108, "{Role}: did not transfer the leadership to {Target}: {Why}.", role, failed.Target, failed.Reason),
        QuorumSpaceChanged { HasSpace: true } => new(
            Information, 1109, "{Role}: a quorum of acceptors {Space}.", role, "has space again"),
        QuorumSpaceChanged => new(
            Warning, 1109, "{Role}: a quorum of acceptors {Space}.", role, "cannot be formed, because too many disks are full: "
                + "writes are refused until space is freed"),
        _ => null,
    };

    private static EventMessage? ForLearning(NodeId role, Event roleEvent) => roleEvent switch
    {
        FaultySlotRepaired repaired => new(Information, 1201, "{Role}: slot {Slot} was damaged and is repaired.", role, repaired.Slot),
        VotesDamaged damaged => new(
            Warning, 1210, "{Role}: {Count} of the slots {Slots} are damaged on its disk. Repairing them from learners; check the disk.",
            role, damaged.Count, damaged.Slots),
        VotesNotRead failed => new(Warning, 1211, "{Role}: cannot read its journal; retrying: {Reason}", role, failed.Reason),
        CatchUpStarted started => new(
            Debug, 1202, "{Role}: fetching the missing slots {Slots} from {Source}.", role, started.Slots, started.Source),
        CaughtUp caught => new(Debug, 1203, "{Role}: has caught up to slot {AppliedTo}.", role, caught.AppliedTo),
        LearnerHashMismatch mismatch => new(
            Warning, 1204,
            "{Role}: the log entries received up to slot {ChosenTo} differ from those of the leader at ballot {Ballot}. "
                + "Fetching them again.",
            role, mismatch.ChosenTo, mismatch.Ballot),
        SessionReady ready => new(Debug, 1205, "{Role}: session {Session} {Change}.", role, ready.Session, "is open"),
        SessionLost lost => new(Warning, 1205, "{Role}: session {Session} {Change}.", role, lost.Session, "has expired"),
        LearnerChosen chosen => new(
            Information, 1206, "{Role}: reads from learner {Learner} from now on. ({Untold} more not logged.)", role, chosen.Learner),
        RouteChanged { Relay: "" } direct => new(Information, 1220, "{Role}: reaches the leader {Leader} again.", role, direct.Leader),
        RouteChanged relayed => new(
            Warning, 1221, "{Role}: does not reach the leader {Leader}, and sends writes through {Relay}. Check the network between them.",
            role, relayed.Leader, relayed.Relay),
        LeaderFound found => new(Information, 1207, "{Role}: forwarding writes to the leader {Leader}.", role, found.Leader),
        _ => null,
    };

    private static EventMessage? ForMember(Event roleEvent) => roleEvent switch
    {
        MemberJoined joined => new(
            Information, 1301, "Member {Name} ({Roles}) joined at {Address}.", joined.Name, joined.Roles, joined.PeerAddress),
        MemberSuspected member => new(Information, 1302, "Member {Name} may be down, reports {Accuser}.", member.Name, member.Accuser),
        MemberCleared member => new(
            Information, 1303, "Member {Name} was suspected to be down, but is alive (gossip incarnation {Incarnation}).",
            member.Name, member.IncarnationNumber),
        MemberDied died => new(Warning, 1304, "Member {Name} was declared dead by {Accuser}.", died.Name, died.Accuser),
        MemberReturned member => new(
            Information, 1305, "Member {Name} is back (gossip incarnation {Incarnation}).", member.Name, member.IncarnationNumber),
        MemberRestarted member => new(
            Information, 1306, "Member {Name} restarted; its new run has the id {BootNonce:x}.", member.Name, member.IncarnationId),
        MemberLeft left => new(Information, 1307, "Member {Name} left.", left.Name),
        MemberForgotten member => new(Information, 1308,
            "Member {Name} has been gone for a long time and was dropped from the member list.", member.Name),
        SelfRefuted refuted => new(
            Debug, 1309, "This node was reported as {Claimed} by {Accuser}, and announced that it is alive "
                + "(gossip incarnation {Incarnation}).",
            refuted.ClaimedState, refuted.Accuser, refuted.IncarnationNumber),
        NameConflict conflict => new(
            Critical, 1310, "Two nodes are named {Name}: at {Elder} and, started later, at {Younger}. Stop or rename one of them.",
            conflict.Name, conflict.Older.PeerAddress, conflict.Newer.PeerAddress),
        _ => null,
    };

    private static EventMessage? ForSnapshot(NodeId role, Event roleEvent) => roleEvent switch
    {
        VotesTrimmed trimmed => new(Information, 1401, "{Role}: trimmed its journal up to slot {Slot}.", role, trimmed.TrimmedTo),
        TrimRefused trim => new(
            Warning, 1402, "{Role}: {From} requested to delete votes up to slot {TrimTo}, past the commit index {ChosenTo}. "
                + "The request is refused, and nothing is deleted.",
            role, trim.From, trim.TrimTo, trim.ChosenTo),
        TrimBlocked { WaitsFor.Length: > 0 } blocked => new(
            Warning, 1403, "{Role}: trim blocked by {WaitsFor}: acceptors keep every vote after slot {TrimTo}, and their disks fill until "
                + "that learner has a snapshot.",
            role, blocked.WaitsFor, blocked.TrimTo),
        TrimBlocked => new(Information, 1404, "{Role}: trimming is no longer blocked.", role),
        TrimmedWithFewerCopies trim => new(
            Warning, 1420, "{Role}: the acceptors' disks are nearly full, so they delete their votes up to slot {TrimTo}, which only "
                + "{Copies} of {Wanted} learners hold. Make a backup, and start the missing learner.",
            role, trim.TrimTo, trim.Copies, trim.Wanted),
        SnapshotReady ready => new(
            Information, 1405, "{Role}: saved the snapshot {Snapshot}, {Chunks} chunks, {How}.",
            role, ready.Snapshot, ready.Chunks, ready.IsFetched ? "fetched from another learner" : "made from its own store"),
        SnapshotFailed failed => new(
            Warning, 1406, "{Role}: could not write a snapshot of slot {Slot} and keeps the last good one: {Reason} Retrying.",
            role, failed.Slot, failed.Reason),
        SnapshotFetchStarted fetch => new(
            Information, 1407, "{Role}: fetching the snapshot {Snapshot}, {Chunks} chunks, from {Source}.",
            role, fetch.Snapshot, fetch.Chunks, fetch.Source),
        SnapshotRefused refused => new(
            Warning, 1408, "{Role}: refused a snapshot of {Source}: {Reason} Trying another source.", role, refused.Source, refused.Reason),
        SnapshotInstalled installed => new(Information, 1409, "{Role}: continues from the snapshot {Snapshot}.", role, installed.Snapshot),
        StoreBegun restored => new(Information, 1412,
            "{Role}: restored the store from {Origin}, with {Keys} keys.", role, restored.Origin, restored.Keys),
        Diverged diverged => new(
            Critical, 1410, "{Role}: has stopped, because its state differs from another learner's: {Reason}. Find out which is right, and "
                + "move aside the data folder of the learner that is wrong.",
            role, diverged.Reason),
        DivergenceOver resolved => new(
            Information, 1411, "{Role}: resumes. It had stopped because its store differed from that of {Learner}, whose data "
                + "folder has since been emptied.",
            role, resolved.Learner),
        _ => null,
    };
}
