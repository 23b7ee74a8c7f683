using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>Timings and sizes of the protocol. Names, ranges and defaults are those of the node's settings.</summary>
public sealed record ConsensusSpec
{
    [Field(
        "The leader's heartbeat interval. Lower values detect a failed leader sooner but send more messages.",
        Unit = "milliseconds",
        Minimum = 10,
        Maximum = 1_000)]
    [NodeSetting("heartbeat-milliseconds")]
    public int HeartbeatMilliseconds { get; init; } = 100;

    [Field(
        "The minimum election timeout; at least four heartbeat intervals.",
        Unit = "milliseconds",
        Minimum = 40,
        Maximum = 60_000)]
    [NodeSetting("election-minimum-milliseconds")]
    public int ElectionMinimumMilliseconds { get; init; } = 500;

    [Field(
        "The maximum election timeout. It must exceed the minimum, so that proposers rarely campaign at the same time.",
        Unit = "milliseconds",
        Minimum = 41,
        Maximum = 120_000)]
    [NodeSetting("election-maximum-milliseconds")]
    public int ElectionMaximumMilliseconds { get; init; } = 1_000;

    [Field(
        "The size of one journal (write-ahead log) segment. One extra segment is preallocated.",
        Unit = "MiB",
        Minimum = 4,
        Maximum = 1_024)]
    [NodeSetting("journal-segment-mebibytes")]
    public int JournalSegmentMebibytes { get; init; } = 64;

    [Field(
        "How much log a learner writes before it takes the next snapshot.",
        Unit = "MiB",
        Minimum = 1,
        Maximum = 4_096)]
    [NodeSetting("snapshot-mebibytes")]
    public int SnapshotMebibytes { get; init; } = 64;

    [Field(
        "The store size at which the NOSPACE alarm blocks further growth; 0 for no quota. Defaults to what the learners' disks and memory "
            + "hold, and at most 2048.",
        Unit = "MiB",
        Minimum = 0,
        Maximum = 1_048_576)]
    [NodeSetting("quota-mebibytes")]
    public int? QuotaMebibytes { get; init; }

    [Field(
        "Compacts the oldest revisions before the store reaches its quota. If false, they are kept and the NOSPACE alarm blocks writes.")]
    [NodeSetting("quota-compaction")]
    public bool QuotaCompaction { get; init; } = true;

    [Field("Whether autoCompactionRetention is a duration or a number of revisions.", Values = ["periodic", "revision"])]
    [NodeSetting("auto-compaction-mode")]
    public string AutoCompactionMode { get; init; } = "periodic";

    [Field(
        "How much history automatic compaction keeps: a duration or a number of hours in periodic mode, otherwise a number of revisions. "
            + "\"0\" keeps everything up to the quota. Watches can resume within this history.",
        Pattern = "^([0-9]{1,9}|[0-9]{1,4}h([0-9]{1,5}m)?([0-9]{1,6}s)?|[0-9]{1,5}m([0-9]{1,6}s)?|[0-9]{1,6}s)$",
        PatternText = "a duration such as 1h30m or 45m, or a whole number in quotes",
        LengthMax = 18)]
    [NodeSetting("auto-compaction-retention")]
    public string AutoCompactionRetention { get; init; } = "1h";

    [Field(
        "How many learners must have a log entry in a durable snapshot before acceptors trim it. Defaults to one more than the "
            + "acceptors that may fail and at least 2, or to all learners if there are fewer.",
        Minimum = 1,
        Maximum = 8)]
    [NodeSetting("trim-copies")]
    public int? TrimCopies { get; init; }

    [Field(
        "How long an acceptor must be unreachable before a node with its name and an empty disk may take over its membership; 0 for "
        + "never. Defaults to 30. This delay does not apply when the operator replaces an acceptor.",
        Unit = "seconds",
        Minimum = 0,
        Maximum = 86_400)]
    [NodeSetting("replace-after-seconds")]
    public int? ReplaceAfterSeconds { get; init; }

    [Field(
        "How often an idle watch that asks for progress notifications gets one. Defaults to 10m. Use 5s if the cluster is the store of "
        + "a Kubernetes API server.",
        Pattern = "^([1-9][0-9]{2,4}ms|[1-9][0-9]{0,3}s|[1-9][0-9]{0,2}m|([1-9]|1[0-9]|2[0-4])h)$",
        PatternText = "a duration from 100ms to 24h in one unit, such as 500ms, 5s or 10m",
        LengthMax = 7)]
    [NodeSetting("watch-progress-notify-interval")]
    public string? WatchProgressNotifyInterval { get; init; }

    [Field(
        "The maximum number of comparisons, or of operations in one branch, of a transaction. Defaults to "
            + "128.", Minimum = 1, Maximum = 65_536)]
    [NodeSetting("max-txn-ops")]
    public int? MaxTxnOps { get; init; }

    [Field("The maximum size of a write request. Defaults to 1572864.", Unit = "bytes", Minimum = 1, Maximum = 4_000_000)]
    [NodeSetting("max-request-bytes")]
    public int? MaxRequestBytes { get; init; }
}

/// <summary>Timings of gossip, with names, ranges and defaults of the node's settings.</summary>
public sealed record GossipSpec
{
    [Field(
        "The interval between gossip probes. Lower values detect failures sooner but send more messages.",
        Unit = "milliseconds",
        Minimum = 50,
        Maximum = 10_000)]
    [NodeSetting("gossip-probe-interval-milliseconds")]
    public int ProbeIntervalMilliseconds { get; init; } = 500;

    [Field(
        "The timeout of a direct probe, after which other nodes probe indirectly. It must be below the probe interval.",
        Unit = "milliseconds",
        Minimum = 10,
        Maximum = 5_000)]
    [NodeSetting("gossip-ack-timeout-milliseconds")]
    public int AckTimeoutMilliseconds { get; init; } = 200;

    [Field("How many other nodes probe a node that missed a direct probe.", Minimum = 0, Maximum = 16)]
    [NodeSetting("gossip-indirect-probes")]
    public int IndirectProbes { get; init; } = 2;

    [Field(
        "A multiplier for the time that a node which missed its gossip probes has to respond before it is declared dead. Higher values "
        + "tolerate longer pauses but detect failures later.",
        Minimum = 1, Maximum = 20)]
    [NodeSetting("gossip-suspicion-multiplier")]
    public int SuspicionMultiplier { get; init; } = 4;
}

public sealed record LoggingSpec
{
    [Field("The lowest level that is logged.", Values = ["trace", "debug", "information", "warning", "error", "critical"])]
    [NodeSetting("log-level")]
    public string Level { get; init; } = "information";

    [Field("The log format.", Values = ["text", "json"])]
    [NodeSetting("log-format")]
    public string Format { get; init; } = "text";
}
