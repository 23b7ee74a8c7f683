namespace Paxos;

/// <summary>The bugs that can be planted; each is named for what the code then does wrong. With none, it is as it is shipped.</summary>
internal enum PlantedBug
{
    None = 0,

    // The acceptor.
    /// <summary>A promise is sent but not persisted.</summary>
    PromiseNotLogged,
    /// <summary>S4: a repeated Promise does not wait for the disk write of the first.</summary>
    RepeatedPromiseAtOnce,
    /// <summary>S4: a repeated Accept is answered before the first one's vote is durable.</summary>
    DuplicateAcceptedAtOnce,
    /// <summary>S4: a heartbeat raises the promise, so that the promise is never logged.</summary>
    HeartbeatRaisesPromise,
    /// <summary>S3: votes are sent to a learner before they are durable.</summary>
    VotesReadBeforeDurable,
    /// <summary>A Promise leaves out the highest slot's vote.</summary>
    PromiseOmitsHighestVote,
    /// <summary>An Accept below the promise is voted for.</summary>
    AcceptsBelowPromise,
    /// <summary>A leader is confirmed after a higher ballot was promised.</summary>
    ConfirmsDeposedLeader,
    /// <summary>A Promise does not name the damaged slots.</summary>
    PromiseHidesDamage,
    /// <summary>S1: a configuration is recorded before every initial acceptor has answered.</summary>
    FormsWithoutEveryName,
    /// <summary>S1: a disk is active in what it recorded, whatever the other initial acceptors have recorded.</summary>
    ActivatesUnheard,
    /// <summary>A disk that was emptied takes the place of the one that its name had in the formed cluster.</summary>
    ReformatRejoins,
    /// <summary>An acceptor ignores the journal positions that others remember of its disk, so it goes on after a rollback.</summary>
    RollbackNotNoticed,
    /// <summary>An acceptor promises and votes before others have confirmed its journal position.</summary>
    VotesUnconfirmed,
    /// <summary>An acceptor forgets the journal positions of other disks when it restarts.</summary>
    MarksNotRestored,
    /// <summary>Live3: an acceptor that refuses a pre-election does not tell the ballot to beat.</summary>
    RefusalHidesBallot,
    /// <summary>A promise does not say that votes below the watermark, trimmed ones too, are left out of it.</summary>
    PromiseHidesWatermark,
    /// <summary>An acceptor forgets at a ballot that it does not promise.</summary>
    TrimNotPromised,

    // The proposer.
    /// <summary>A candidate leads without having asked for promises.</summary>
    SkipsPhase1,
    /// <summary>One promise less than a phase-1 quorum is taken for one.</summary>
    Phase1QuorumTooSmall,
    /// <summary>Phase 1 takes the vote of the lowest ballot.</summary>
    LowestVoteWins,
    /// <summary>Phase 1 counts a damaged vote as the absence of one.</summary>
    FaultyCountsAsNoVote,
    /// <summary>Phase 1 skips slots in which every reported vote is damaged.</summary>
    FaultySlotsOverlooked,
    /// <summary>Where no vote lies above the watermark, the next slot begins at 1 again.</summary>
    NextSlotNotClamped,
    /// <summary>Ballots do not name their owner, so that two proposers share them.</summary>
    BallotsShared,
    /// <summary>Live2: phase 1 asks once, and waits for ever.</summary>
    PrepareNotRepeated,
    /// <summary>One acceptor's vote counts as two.</summary>
    CountsOneVoteTwice,
    /// <summary>What got no answer is not proposed again.</summary>
    AcceptsNotRepeated,
    /// <summary>A read index is sent without the acceptors' confirmation.</summary>
    ReadIndexNotConfirmed,
    /// <summary>S7: an answer to a frame sent before the read confirms it.</summary>
    AnyAnswerConfirmsRead,
    /// <summary>One acceptor confirms a read.</summary>
    OneAnswerConfirmsRead,
    /// <summary>R2: a confirmation counts whatever its acceptor has promised.</summary>
    AnyPromiseConfirmsRead,
    /// <summary>R2: the leader's own acceptor counts twice for its own learner.</summary>
    LocalAcceptorCountsTwice,
    /// <summary>A new leader tells read indexes before what it recovered is chosen.</summary>
    ReadIndexBeforeRecovery,
    /// <summary>A leader that stepped down goes on telling read indexes.</summary>
    ServesAfterStepDown,
    /// <summary>Live6: a leader cut off from every learner keeps its leadership.</summary>
    IgnoresSilentLearners,
    /// <summary>Live7: a leader that offered its leadership never takes it back.</summary>
    LeadershipTransferNeverEnds,
    /// <summary>Acceptors trim slots that are held by one learner too few.</summary>
    TrimsWithTooFewCopies,
    /// <summary>S6: what a learner said of a disk that it has lost goes on counting.</summary>
    TrimCountsLostCopies,

    // The learner.
    /// <summary>Live8: a learner stops as soon as one other one has another hash.</summary>
    OneHashStopsAll,
    /// <summary>Batches of one watermark are applied backwards.</summary>
    AppliesOutOfOrder,
    /// <summary>A batch of an old ballot is applied by the watermark of a new one, and no hash is compared.</summary>
    LearnerMixesBallots,
    /// <summary>S3: a batch is applied when it is proposed.</summary>
    AppliesBeforeChosen,
    /// <summary>S3: a slot is read from votes that no leader has called chosen.</summary>
    TakesProposedForChosen,
    /// <summary>S3: one acceptor's vote is taken for the quorum's.</summary>
    ConcludesFromOneVote,
    /// <summary>Read indexes are asked for with the nonces of earlier questions.</summary>
    ReadNonceReused,
    /// <summary>A read joins a question that was sent before it came.</summary>
    ReadJoinsSentQuestion,
    /// <summary>S2: two sessions opened in one batch share an id.</summary>
    TwoSessionsShareId,
    /// <summary>A repeated command is executed again.</summary>
    DuplicateExecutedAgain,
    /// <summary>A late copy of an acknowledged command is executed.</summary>
    ForgottenExecuted,
    /// <summary>A compaction drops a deletion that stands exactly at its revision.</summary>
    TombstoneLostAtCompaction,
    /// <summary>A compaction drops the newest version at its revision.</summary>
    CompactionTakesTooMuch,
    /// <summary>A transaction's nested comparisons see what it has written before them.</summary>
    ComparesWithOwnWrites,
    /// <summary>A key that is put without a lease still ends with the one that it had.</summary>
    LeaseKeepsItsKeys,
    /// <summary>A lease ends when a learner's own clock says so, not when the log does.</summary>
    LeaseEndsByLocalClock,
    /// <summary>M5: a deletion frees nothing of a quota.</summary>
    DeletionKeepsQuota,

    // Watches.
    /// <summary>A watch's response reports a revision as complete before it is.</summary>
    ProgressBeforeChanges,
    /// <summary>An answer ends in the middle of a revision.</summary>
    RevisionSplit,
    /// <summary>A watch that goes on leaves out the revision with which it does.</summary>
    ResumedWatchSkips,

    // The client node.
    /// <summary>What was sent under an expired session is sent again under another.</summary>
    ResendsUnderNewSession,
    /// <summary>A response to an earlier incarnation is taken for one to the present one.</summary>
    AnswersLaterIncarnation,
    /// <summary>A write that got no answer in time is called surely not stored.</summary>
    ClaimsNotStored,

    // Snapshots.
    /// <summary>Clients' sessions are missing in a snapshot.</summary>
    SnapshotLacksSessions,
    /// <summary>What sessions were answered is missing in a snapshot.</summary>
    SnapshotLacksResponses,
    /// <summary>Leases are missing in a snapshot.</summary>
    SnapshotLacksLeases,
    /// <summary>M5: quotas are missing in a snapshot.</summary>
    SnapshotLacksQuotas,
    /// <summary>The revision of the last compaction is missing in a snapshot.</summary>
    SnapshotLacksCompaction,
    /// <summary>A learner says that it holds a snapshot before that is durable.</summary>
    SnapshotReportedBeforeSync,

    // The journal.
    /// <summary>S5: segments are deleted before the superblock says so.</summary>
    SegmentsDeletedFirst,
    /// <summary>A group is acknowledged before it is synced.</summary>
    AcknowledgesBeforeSync,
    /// <summary>With a group, the submission that follows it is acknowledged too.</summary>
    AcknowledgesOneEarly,
    /// <summary>A sync that failed is tried again, and believed.</summary>
    RetriesFailedSync,
    /// <summary>A file system that became read-only is taken for one that has synced.</summary>
    SwallowsReadOnly,
    /// <summary>A new segment's name is not synced.</summary>
    SegmentNameNotSynced,
    /// <summary>The superblock is written and not synced.</summary>
    SuperblockNotSynced,
    /// <summary>The last segment is not written anew at a start.</summary>
    TailNotRewritten,
    /// <summary>S9: damage before a seal is taken for a torn write.</summary>
    SealedTailIsTorn,
    /// <summary>All damage is taken for a torn write.</summary>
    RotIsTorn,
    /// <summary>What a damaged group promised is forgotten.</summary>
    DamagedPromiseForgotten,
    /// <summary>The hash of a group's records is not compared.</summary>
    RecordsNotHashed,
    /// <summary>Live5: a full disk cannot start.</summary>
    FullDiskCannotStart,
    /// <summary>E1: a second change from an epoch replaces the first.</summary>
    EveryChangeCounts,
    /// <summary>E1: the leader acts on a change that it has only proposed.</summary>
    SwitchesToUnchosen,
    /// <summary>E2: a replaced disk's vote counts for its successor.</summary>
    CountsNames,
    /// <summary>E2: the acceptors of the epoch before confirm reads.</summary>
    ReadsByOldSet,
    /// <summary>E3: phase 1 does without the set before.</summary>
    NewSetOnly,
    /// <summary>E3: the set before promises, and its votes do not bind.</summary>
    OldVotesUnused,
    /// <summary>E4: an epoch starts where it is decided.</summary>
    DecidedIsStarted,
    /// <summary>E4: a candidate takes one vote for the start of the epoch as the start.</summary>
    OneVoteStarts,
    /// <summary>E4: the epoch's start goes into the first slot without a vote, before what phase 1 found.</summary>
    StartedTooEarly,
    /// <summary>E5: a change is taken before the epoch has started.</summary>
    ChangeBeforeStarted,
    /// <summary>E5: a change is taken before the epoch's start is trimmed.</summary>
    ChangeBeforeTrimmed,
    /// <summary>E5: a change is complete when acceptors may trim, not when they have.</summary>
    LeaderTrimsAlone,
    /// <summary>E5: former disks may go when the epoch has started.</summary>
    DeletesWhenStarted,
    /// <summary>A disk that has left joins again.</summary>
    ReturningDisk,
    /// <summary>E5: a leader proposes a change from an epoch that is only decided.</summary>
    ChangeFromNextEpoch,
    /// <summary>E6: an acceptor takes part in an epoch that it does not know.</summary>
    UnknownEpochPromised,
    /// <summary>E6: an acceptor keeps a newer configuration in memory only.</summary>
    ConfigurationNotDurable,
    /// <summary>L5: a learner does without the votes of the set before.</summary>
    LearnerAsksNewSetOnly,
    /// <summary>L5: a learner waits for the acceptors of an epoch that is only decided.</summary>
    LearnerCountsInDecided,
    /// <summary>L5: a learner counts in the epoch that it knows to have started, whatever was promised since.</summary>
    LearnerIgnoresPromises,
    /// <summary>K3: an acceptor joins at the first answer.</summary>
    JoinsUnheard,
    /// <summary>K3: an acceptor joins without writing the positions down.</summary>
    PositionsNotDurable,
    /// <summary>K3: positions are reported to the newest set alone.</summary>
    PositionsToNewSetOnly,
    /// <summary>U2: a write is checked against the rights of two batches earlier.</summary>
    RightsCheckedWhenProposed,
    /// <summary>U2: only the list of a transaction that is executed needs rights.</summary>
    OnlyRunBranchChecked,
    /// <summary>U2: a nested transaction needs no rights.</summary>
    NestedTransactionUnchecked,
    /// <summary>U2: any user may revoke a lease, whatever its keys are.</summary>
    LeaseKeysUnchecked,
    /// <summary>A token is valid beyond its end.</summary>
    TokenNeverExpires,
    /// <summary>A snapshot has the roles and no users.</summary>
    SnapshotLacksUsers,
    /// <summary>All users of a snapshot have the first stamp.</summary>
    SnapshotLacksStamps,
    /// <summary>A new password leaves the user's tokens valid.</summary>
    PasswordKeepsStamp,
    /// <summary>The users of a deleted role keep its ranges until the next change.</summary>
    DeletedRoleKeepsRanges,
    /// <summary>U1: a watch's caller is checked only when it arrives.</summary>
    WatchCheckedOnce,
    /// <summary>U1: changes do not say that users have changed, so a client node would not confirm its callers.</summary>
    ChangesHideAccessVersion,
    /// <summary>U1: a learner that is behind answers a user's serializable read.</summary>
    StaleLearnerServesUser,
    /// <summary>A command that is sent again has no caller.</summary>
    ResendDropsCaller,
    /// <summary>U3: an operation with a caller has the command kind that older learners apply.</summary>
    UsersInOlderCommandKind,

    // Votes that are only in the journal.
    /// <summary>V1: votes that are not known to be chosen leave the memory, and promises omit them.</summary>
    EvictsUnchosenVotes,
    /// <summary>V2: a vote that is not in memory counts as no vote.</summary>
    EvictedIsNoVote,
    /// <summary>V2: a vote that cannot be read counts as no vote.</summary>
    UnreadableIsNoVote,
    /// <summary>V2: of a slot's records in the journal the first one counts.</summary>
    FirstRecordCounts,
    /// <summary>V2: the journal is read before the votes that have left the memory are in it.</summary>
    JournalReadBeforeDurable,
    /// <summary>V2: a slot that was trimmed during a read counts as damaged.</summary>
    TrimmedMeanwhileIsDamaged,
    /// <summary>V3: an Accept for a slot whose vote is only in the journal is answered without a vote.</summary>
    AcceptsUnloadedUnwritten,

    // Frozen views.
    /// <summary>M2: a view reads the present store, which a compaction changes under it.</summary>
    ViewNotFrozen,
    /// <summary>M2: a new call reads a compacted revision from the view of another one.</summary>
    NewCallReadsHeldView,
    /// <summary>The count at an older revision does not add the keys that were deleted since.</summary>
    CountForgetsDeletions,

    // Value files.
    /// <summary>W1: a snapshot becomes durable before its values are.</summary>
    SealsBeforeValuesAreDurable,
    /// <summary>W1: a snapshot is reported although the learner lacks some of its values.</summary>
    ReportsSnapshotWithoutValues,
    /// <summary>W2: only the newest snapshot keeps value files.</summary>
    DeletesValuesOfOlderSnapshot,
    /// <summary>W2: open views keep no value files.</summary>
    DeletesValuesOfOpenView,
    /// <summary>W3: a value is used without its checksum.</summary>
    UsesValueUnchecked,
    /// <summary>W4: a command gets zeroes for a value that was not loaded beforehand.</summary>
    UnforeseenValueIsZeroes,
    /// <summary>A value leaves the cache before it is in its file.</summary>
    EvictsUnwrittenValue,

    // Progress.
    /// <summary>Q1: a read index that comes after its time-out is ignored.</summary>
    LateReadIndexIgnored,
    /// <summary>Q1: a session that is opened after its time-out is ignored.</summary>
    LateSessionIgnored,
    /// <summary>Q1: a learner takes the subscription of a restarted client node for an outdated one.</summary>
    RestartedClientIgnored,
    /// <summary>Q2: no time-out follows the round trips.</summary>
    RoundTripsIgnored,
    /// <summary>Q2: a candidate gives up while acceptors write their promises.</summary>
    CandidateLeavesSlowDisks,
    /// <summary>Q2: stalls depose one leader after another.</summary>
    ElectionsNeverBackOff,
    /// <summary>Q3: a leader stays however far away it is.</summary>
    FarLeaderStays,
    /// <summary>Q3: a far leader gives way to a proposer that is hardly nearer, or not at all.</summary>
    LeaderGivesWayToAnybody,

    // Time.
    /// <summary>C1: a leader's clock stays behind the time that learners report.</summary>
    ClockIgnoresReports,
    /// <summary>C2: a leader proposes commands in front of slots that a former one may have used.</summary>
    LeaderLeavesOrphans,
    /// <summary>C2: a batch bears the time of the last tick, which is before its commands arrived.</summary>
    BatchBearsTimeOfTick,
    /// <summary>C3: no batch records the time while leases run.</summary>
    QuietTimeIsLost,
    /// <summary>C4: cluster time goes on while no renewal can be chosen.</summary>
    ClockRunsWhileDisksStall,

    // The archive.
    /// <summary>H1: a learner takes over from an uploader that works.</summary>
    EveryLearnerUploads,
    /// <summary>H1: an uploader gives up slots that another learner has.</summary>
    GapWithoutWaiting,
    /// <summary>H1: nobody uploads while no takeover can be chosen.</summary>
    NoUploadWithoutQuorum,
    /// <summary>H1: the uploader does not report a damaged value.</summary>
    DamageIsNotRepaired,
    /// <summary>H1: nobody takes over from an uploader with a damaged disk.</summary>
    DamagedUploaderStays,
    /// <summary>H2: the archive's hash is continued instead of compared.</summary>
    HashIsContinued,
    /// <summary>H2: an uploader that lags takes the archive for another history.</summary>
    LagBeginsTimeline,
    /// <summary>H2: an audit does not compare segments that overlap.</summary>
    CloneIsNotNoticed,
    /// <summary>H3: a batch has the date at which the uploader applied it, by that one's clock.</summary>
    DatedWhenApplied,
    /// <summary>H3: the leader's own clock dates the batches.</summary>
    OneClockIsBelieved,
    /// <summary>H4: a step back of the clock is not recorded.</summary>
    DatesAreForcedToRise,
    /// <summary>H4: a step forward is not matched with the step back.</summary>
    WrongClockIsAnOutage,
    /// <summary>H5: a restore takes the history that wrote last.</summary>
    LastWriterIsMeant,
    /// <summary>H6: uploads go to the bare mount point.</summary>
    UnmountedIsEmpty,
    /// <summary>H6: damage that a verification has found changes nothing.</summary>
    VerifiedDamageIgnored,
    /// <summary>H6: an audit overlooks a missing segment.</summary>
    LostSegmentIgnored,
    /// <summary>H6: a learner believes the record of disks that were put back.</summary>
    OldRecordIsHealthy,
    /// <summary>H7: retention believes the wall clock alone.</summary>
    ExpiresByWallClock,
    /// <summary>H7: retention takes the parts of an earlier backup for unfinished.</summary>
    DeletesPartsOfListedBase,

    // Flow control.
    /// <summary>S1: a check gives back the credit of writes that it has not seen.</summary>
    CheckForgetsWritesUnderWay,
    /// <summary>S1: a write is taken while the store is below the quota, whatever its size.</summary>
    WritePassesQuota,
    /// <summary>S2: the verdict names a disk only when it has no byte left.</summary>
    DiskIsFullOnlyAtZero,
    /// <summary>S3: a check refuses a write that came after it began.</summary>
    EarlierCheckRefuses,
    /// <summary>S3: before the first check a node has credit for one mebibyte.</summary>
    BurstWaitsForFirstCheck,
    /// <summary>S4: a large request that has waited is read whether it fits or not.</summary>
    QueuedRequestIgnoresShare,
    /// <summary>S5: one connection may hold all memory for responses.</summary>
    ConnectionTakesAllResponses,
    /// <summary>S5: all responses are of one class.</summary>
    SmallResponseWaitsForLarge,
    /// <summary>S6: a request whose caller has gone still gets its memory.</summary>
    VanishedRequestStaysQueued,
}
