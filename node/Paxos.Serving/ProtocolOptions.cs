using Paxos.Consensus;
using Paxos.Consensus.Starting;
using Paxos.Store;
using Paxos.Store.Work;

namespace Paxos.Serving;

/// <summary>The options of all four roles: those of consensus, and the durations, sizes and bounds of learners and client nodes.</summary>
public sealed record ProtocolOptions : ConsensusOptions
{
    /// <summary>What a learner has its host read before it serves a blank store.</summary>
    public StartReading StartReading { get; init; }

    /// <summary>A learner waits for a missing slot this long before it requests it, because it may only be late. Default 20.</summary>
    public int MissingSlotDelayMilliseconds { get; init; } = 20;

    /// <summary>A client node renews its subscription at a learner at this interval. Default 250.</summary>
    public int SubscribeMilliseconds { get; init; } = 250;

    /// <summary>A client node leaves a learner that was silent for this time. Default 1,000.</summary>
    public int LearnerSwitchMilliseconds { get; init; } = 1_000;

    /// <summary>
    /// A session that was idle for this long in cluster time (the replicated clock) expires. 60,000. It is part of the replicated state and
    /// must be equal on all learners, so it is not a setting.
    /// </summary>
    public int SessionTimeToLiveMilliseconds { get; init; } = 60_000;

    /// <summary>The maximum number of slots above the applied ones that a learner keeps; it fetches what it had to drop. 1,024.</summary>
    public int LearnWindowSlotsMax { get; init; } = 1_024;

    /// <summary>
    /// The maximum size of the unapplied batches that a learner buffers, not counting the last. 32 MiB: three times the maximum in flight.
    /// </summary>
    public long LearnWindowBytesMax { get; init; } = 32 << 20;

    /// <summary>The maximum number of chosen batches that a learner keeps in memory for other learners. 16,384.</summary>
    public int LogSlotsMax { get; init; } = 16_384;

    /// <summary>The maximum size of the chosen batches that a learner keeps in memory for other learners. 32 MiB.</summary>
    public int LogBytesMax { get; init; } = 32 << 20;

    /// <summary>
    /// The maximum number of read indexes that a learner requests at the same time: one travels while the next one gathers reads. 2.
    /// </summary>
    public int ReadIndexesInFlightMax { get; init; } = 2;

    /// <summary>
    /// The maximum number of watches that wait at a client node, and at a learner. 65,536: several times the watchers of the largest known
    /// clusters.
    /// </summary>
    public int WatchesMax { get; init; } = 65_536;

    /// <summary>
    /// A client node repeats a waiting watch at this interval. Default 10,000: broken connections are reported, and the watch is repeated
    /// then; this interval is for frames that are lost without a report.
    /// </summary>
    public int WatchResendMilliseconds { get; init; } = 10_000;

    /// <summary>
    /// While there are leases, a batch is chosen at least this often, even if nothing else happens. Default 500. Cluster time continues
    /// from the last batch, so a change of leader extends a lease by at most this time (rule C3).
    /// </summary>
    public int PassTimeMilliseconds { get; init; } = 500;

    /// <summary>
    /// While the memory of compacted revisions is being freed, which continues with each batch, a batch is chosen at least this often.
    /// Default 1,000.
    /// </summary>
    public int SweepMilliseconds { get; init; } = 1_000;

    /// <summary>The maximum number of requests that wait at a client node; it rejects more. 8,192.</summary>
    public int PendingRequestsMax { get; init; } = 8_192;

    /// <summary>The maximum size of the requests that wait at a client node. 64 MiB.</summary>
    public int PendingBytesMax { get; init; } = 64 << 20;

    /// <summary>The maximum number of a client node's sessions. 8: each allows 1,024 unanswered commands.</summary>
    public int SessionsMax { get; init; } = 8;

    /// <summary>
    /// The maximum number of slots between two snapshots of a small store. 16,384: at one disk block each they take 64 MiB on an
    /// acceptor, as much as <see cref="SnapshotBytes"/>.
    /// </summary>
    public int SnapshotSlots { get; init; } = 16_384;

    /// <summary>
    /// The maximum growth of log and store between two snapshots of a small store. 64 MiB, so that a start replays at most a second or
    /// two of log, and a small store is not written all the time. Snapshots of a larger store are less frequent.
    /// </summary>
    public long SnapshotBytes { get; init; } = 64 << 20;

    /// <summary>
    /// The work of costly writes after which a small store gets a snapshot, so that a start replays only some seconds of them.
    /// </summary>
    internal long ReplayVisitsMax { get; init; } = 16_000_000;

    /// <summary>
    /// The size of a snapshot's chunks. 1 MiB, as <see cref="ConsensusOptions.ChunkBytesMax"/>. It must be equal on all learners, so it is
    /// not a setting.
    /// </summary>
    public int SnapshotChunkBytes { get; init; } = 1 << 20;

    /// <summary>The maximum number of items that a learner adds to a snapshot in one tick. 8,192: a few milliseconds of work.</summary>
    public int SnapshotItemsPerTickMax { get; init; } = 8_192;

    /// <summary>The maximum number of chunks that wait to be written, so that a slow disk slows the snapshot and not the node. 4.</summary>
    public int SnapshotChunksWaitingMax { get; init; } = 4;

    /// <summary>
    /// The number of snapshots that a learner keeps. 2: the newest one, and an older one with the log after it, in case the newest is
    /// damaged.
    /// </summary>
    public int SnapshotsKept { get; init; } = 2;

    /// <summary>A learner repeats a failed snapshot after this time. Default 10,000.</summary>
    public int SnapshotRetryMilliseconds { get; init; } = 10_000;

    /// <summary>The interval at which learners report their states to each other for comparison. Default 1,000.</summary>
    public int StateReportMilliseconds { get; init; } = 1_000;

    /// <summary>A learner abandons a source of a snapshot that has not sent a requested chunk for this time. Default 2,000.</summary>
    public int ChunkTimeoutMilliseconds { get; init; } = 2_000;

    /// <summary>
    /// The maximum number of chunks that a learner requests at the same time, from all sources. 4: enough for a fast link.
    /// </summary>
    public int ChunksInFlightMax { get; init; } = 4;

    /// <summary>
    /// The maximum number of chunks that a learner reads for others at the same time. More requests are dropped and repeated. 16.
    /// </summary>
    public int ChunkReadsMax { get; init; } = 16;

    /// <summary>The memory limits of the views (immutable copies of the store) from which a learner streams large responses.</summary>
    public ViewLimits Views { get; init; } = ViewLimits.Default;

    /// <summary>
    /// The longest result of a write that a learner sends whole. A longer one is streamed, like a read of that size, so that a caller
    /// costs no more memory than the web server needs for any call.
    /// </summary>
    internal int WholeResultBytesMax { get; init; } = 32 << 10;

    /// <summary>The entries and versions that a learner visits before other work gets its turn: about a millisecond.</summary>
    internal int StepVisitsMax { get; init; } = WorkBudget.UsualVisits;

    /// <summary>The settings for key-value separation.</summary>
    public ValueLimits Values { get; init; } = new();

    /// <summary>From so many bytes of pending writes on, a client node asks whether late ones are lost before it repeats them.</summary>
    internal int InquiryBytesMin { get; init; } = 16 << 10;
}
