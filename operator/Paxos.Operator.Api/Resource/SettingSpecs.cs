using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Api.Resource;

/// <summary>Timings and sizes of the protocol. Names, ranges and defaults are those of the node's settings.</summary>
public sealed record ConsensusSpec
{
    [Field(
        "How often a leader shows that it lives; lower notices its end sooner and costs more messages.",
        Unit = "milliseconds",
        Minimum = 10,
        Maximum = 1_000)]
    [NodeSetting("heartbeat-milliseconds")]
    public int HeartbeatMilliseconds { get; init; } = 100;

    [Field(
        "The shortest silence of a leader before another campaigns; at least four heartbeats.",
        Unit = "milliseconds",
        Minimum = 40,
        Maximum = 60_000)]
    [NodeSetting("election-minimum-milliseconds")]
    public int ElectionMinimumMilliseconds { get; init; } = 500;

    [Field(
        "The longest such silence; above the shortest, so that two proposers seldom campaign together.",
        Unit = "milliseconds",
        Minimum = 41,
        Maximum = 120_000)]
    [NodeSetting("election-maximum-milliseconds")]
    public int ElectionMaximumMilliseconds { get; init; } = 1_000;

    [Field(
        "The size of one file of a disk's journal; one more of this size is kept in reserve.",
        Unit = "MiB",
        Minimum = 4,
        Maximum = 1_024)]
    [NodeSetting("journal-segment-mebibytes")]
    public int JournalSegmentMebibytes { get; init; } = 64;

    [Field(
        "How much log may follow a learner's snapshot before the next.",
        Unit = "MiB",
        Minimum = 1,
        Maximum = 4_096)]
    [NodeSetting("snapshot-mebibytes")]
    public int SnapshotMebibytes { get; init; } = 64;

    [Field(
        "How large the store may grow before an alarm stops what makes it larger; 0 for no bound. It is limited to about a third of a "
            + "learner's memory.",
        Unit = "MiB",
        Minimum = 0,
        Maximum = 1_048_576)]
    [NodeSetting("quota-mebibytes")]
    public int QuotaMebibytes { get; init; } = 2_048;

    [Field("Whether old revisions are given up, the oldest first, before the store reaches its quota; false keeps them, and the alarm "
        + "stops the writes.")]
    [NodeSetting("quota-compaction", Since = "0.2.0")]
    public bool QuotaCompaction { get; init; } = true;

    [Field("Whether autoCompactionRetention is a time or a number of revisions.", Values = ["periodic", "revision"])]
    [NodeSetting("auto-compaction-mode", Since = "0.2.0")]
    public string AutoCompactionMode { get; init; } = "periodic";

    [Field(
        "How much history is kept; older revisions are given up by themselves. When periodic a time or whole hours, else as many "
            + "revisions; \"0\" keeps all up to the quota. A watch can go on from what is kept.",
        Pattern = "^([0-9]{1,9}|[0-9]{1,4}h([0-9]{1,5}m)?([0-9]{1,6}s)?|[0-9]{1,5}m([0-9]{1,6}s)?|[0-9]{1,6}s)$",
        PatternText = "a time such as 1h30m or 45m, or a whole number in quotes",
        LengthMax = 18)]
    [NodeSetting("auto-compaction-retention", Since = "0.2.0")]
    public string AutoCompactionRetention { get; init; } = "1h";

    [Field(
        "How many learners must hold something in a durable snapshot before acceptors forget it; 2 where it is not given, and 1 where "
            + "there is one learner.",
        Minimum = 1,
        Maximum = 8)]
    [NodeSetting("trim-copies")]
    public int? TrimCopies { get; init; }

    [Field(
        "How long an acceptor's disk must be silent before an empty one under its name takes its place; 0 for never, and 30 where it is "
            + "not given. A disk that the operator makes for a lost one does not wait.",
        Unit = "seconds",
        Minimum = 0,
        Maximum = 86_400)]
    [NodeSetting("replace-after-seconds", Since = "0.3.0")]
    public int? ReplaceAfterSeconds { get; init; }

    [Field(
        "How often an idle watch that asks for progress notifications gets one; 10m where it is not given. 5s suits Kubernetes.",
        Pattern = "^([1-9][0-9]{2,4}ms|[1-9][0-9]{0,3}s|[1-9][0-9]{0,2}m|([1-9]|1[0-9]|2[0-4])h)$",
        PatternText = "a time from 100ms to 24h in one unit, such as 500ms, 5s or 10m",
        LengthMax = 7)]
    [NodeSetting("watch-progress-notify-interval", Since = "0.3.0")]
    public string? WatchProgressNotifyInterval { get; init; }

    [Field(
        "The most comparisons, or operations of one branch, in a transaction; 128 where it is not given.", Minimum = 1, Maximum = 65_536)]
    [NodeSetting("max-txn-ops", Since = "0.3.0")]
    public int? MaxTxnOps { get; init; }

    [Field("The largest request that writes; 1572864 where it is not given.", Unit = "bytes", Minimum = 1, Maximum = 4_000_000)]
    [NodeSetting("max-request-bytes", Since = "0.3.0")]
    public int? MaxRequestBytes { get; init; }
}

/// <summary>Timings of gossip, with names, ranges and defaults of the node's settings.</summary>
public sealed record GossipSpec
{
    [Field(
        "From one probe to the next; lower finds the dead sooner and costs more messages.",
        Unit = "milliseconds",
        Minimum = 50,
        Maximum = 10_000)]
    [NodeSetting("gossip-probe-interval-milliseconds")]
    public int ProbeIntervalMilliseconds { get; init; } = 500;

    [Field(
        "How long a probed node may take to respond before others are asked to try; below the probe interval.",
        Unit = "milliseconds",
        Minimum = 10,
        Maximum = 5_000)]
    [NodeSetting("gossip-ack-timeout-milliseconds")]
    public int AckTimeoutMilliseconds { get; init; } = 200;

    [Field("How many other nodes are asked to try one that did not respond.", Minimum = 0, Maximum = 16)]
    [NodeSetting("gossip-indirect-probes")]
    public int IndirectProbes { get; init; } = 2;

    [Field("Scales how long a suspected node has to object, in probe intervals.", Minimum = 1, Maximum = 20)]
    [NodeSetting("gossip-suspicion-multiplier")]
    public int SuspicionMultiplier { get; init; } = 4;
}

public sealed record LoggingSpec
{
    [Field("The lowest level that is logged.", Values = ["trace", "debug", "information", "warning", "error", "critical"])]
    [NodeSetting("log-level")]
    public string Level { get; init; } = "information";

    [Field("How log lines are written.", Values = ["text", "json"])]
    [NodeSetting("log-format")]
    public string Format { get; init; } = "text";
}
