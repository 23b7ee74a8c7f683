using System.Globalization;
using Paxos.Consensus.Gossip;
using Paxos.Serving;

namespace Paxos.Node.Settings;

/// <summary>
/// Every setting of the node, once: the command line, the environment, the settings file, the help text and the checks are all
/// made from this table.
/// </summary>
internal static class SettingTable
{
    /// <summary>The mode that keeps history for a time.</summary>
    public const string Periodic = "periodic";

    /// <summary>The mode that keeps a number of revisions.</summary>
    public const string Revision = "revision";

    private const string Milliseconds = "milliseconds";
    private static readonly ProtocolOptions Defaults = new();
    private static readonly GossipOptions GossipDefaults = new();

    public static Setting Name { get; } = new(
        "name", "DNS label", null, SettingRule.Name, "This node's name, unique in its cluster");

    public static Setting Role { get; } = new(
        "role", "list", null, SettingRule.OneOf("proposer", "acceptor", "learner", "client"), "The roles that this process holds")
    {
        IsList = true,
    };

    public static Setting Acceptors { get; } = new(
        "acceptors",
        "list of name=host:port",
        null,
        SettingRule.Endpoint,
        "The acceptors that the cluster is formed with, at their peer ports. Until it has formed, every node needs the same list. "
            + "Afterwards nodes only find the cluster through it")
    {
        IsList = true,
    };

    public static Setting Peers { get; } = new(
        "peers", "list of name=host:port", null, SettingRule.Endpoint, "Other nodes to find the cluster through, at their peer ports")
    {
        IsList = true,
        DefaultText = "none",
    };

    public static Setting Data { get; } = new(
        "data", "folder", null, SettingRule.NotEmpty, "Where an acceptor or a learner keeps its data. Other roles reject this setting");

    public static Setting ListenAddress { get; } = new(
        "listen-address", "IP address", "127.0.0.1", SettingRule.ListenAddress, "The address that all ports are opened on");

    public static Setting AdvertiseAddress { get; } = new(
        "advertise-address",
        "host",
        null,
        SettingRule.Host,
        "The host that others reach this node at. It is required when listen-address is 0.0.0.0 or [::]")
    {
        DefaultText = "listen-address",
    };

    public static Setting WebPort { get; } = new(
        "web-port", "port", "8000", SettingRule.Number(1, 65_535), "The port for the web UI, status, metrics and probes (HTTP/1.1)");

    public static Setting MetricsPort { get; } = new(
        "metrics-port",
        "port",
        null,
        SettingRule.Number(1, 65_535),
        "A port for only the metrics and the probes, in plain HTTP and without a login. It names no key and no prefix")
    {
        DefaultText = "none",
    };

    public static Setting ClientPorts { get; } = new(
        "client-ports",
        "list of ports",
        "6001",
        SettingRule.Number(1, 65_535),
        "The ports for applications, etcd's clients and paxosctl, on a node with the role client. Each serves all APIs, and the "
            + "node advertises the first")
    {
        IsList = true,
    };

    public static Setting AdvertiseClientUrls { get; } = new(
        "advertise-client-urls",
        "list of URLs",
        null,
        SettingRule.ClientUrl,
        "The URLs that etcd's member list gives for this node. Client nodes read this setting")
    {
        IsList = true,
        DefaultText = "advertise-address with the first of client-ports",
    };

    public static Setting PeerPort { get; } = new(
        "peer-port", "port", "7000", SettingRule.Number(1, 65_535), "The port for other nodes and the admin service (gRPC)");

    public static Setting KeepAliveInterval { get; } = new(
        "grpc-keepalive-interval",
        "duration",
        "10s",
        SettingRule.Duration("0s", "8760h"),
        "How long a gRPC connection may be silent before the node pings it. 0 means no pings");

    public static Setting KeepAliveTimeout { get; } = new(
        "grpc-keepalive-timeout",
        "duration",
        "10s",
        SettingRule.Duration("0s", "8760h"),
        "How long the response to a ping may take before the node closes the connection. 0 means no pings");

    public static Setting ClusterId { get; } = new(
        "cluster-id", "16 hex digits", null, SettingRule.ClusterId, "The id of the only cluster that this node may join")
    {
        DefaultText = "whichever the acceptors form",
    };

    public static Setting JoinOnly { get; } = new(
        "join-only",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether an acceptor with an empty data folder only joins a formed cluster and never forms one. The option alone means "
            + "true")
    {
        IsSwitch = true,
    };

    public static Setting ReplaceAfter { get; } = new(
        "replace-after-seconds",
        "seconds",
        Text(Defaults.ReplaceAfterMilliseconds / 1_000),
        SettingRule.Number(0, 86_400),
        "How long an acceptor must be unreachable before a node with its name and an empty data folder replaces it. 0 means never. "
        + "The leader's value applies, so give all proposers the same");

    public static Setting Heartbeat { get; } = new(
        "heartbeat-milliseconds",
        Milliseconds,
        Text(Defaults.HeartbeatMilliseconds),
        SettingRule.Number(10, 1_000),
        "How often a leader sends heartbeats; a lower value detects its failure sooner and costs more messages");

    public static Setting ElectionMinimum { get; } = new(
        "election-minimum-milliseconds",
        Milliseconds,
        Text(Defaults.ElectionMinimumMilliseconds),
        SettingRule.Number(40, 60_000),
        "The shortest time without a heartbeat before another proposer starts an election. It must be at least four heartbeats");

    public static Setting ElectionMaximum { get; } = new(
        "election-maximum-milliseconds",
        Milliseconds,
        Text(Defaults.ElectionMaximumMilliseconds),
        SettingRule.Number(41, 120_000),
        "The longest time without a heartbeat before an election. Keep it above the shortest, so that two proposers seldom start "
            + "elections together");

    public static Setting JournalSegment { get; } = new(
        "journal-segment-mebibytes",
        "MiB",
        "64",
        SettingRule.Number(4, 1_024),
        "The size of one file of the journal; one more of this size is kept in reserve");

    public static Setting Snapshot { get; } = new(
        "snapshot-mebibytes",
        "MiB",
        "64",
        SettingRule.Number(1, 4_096),
        "How much log may follow a learner's snapshot before the next one. A store that is larger than this is written less "
            + "often. Give all learners the same value");

    public static Setting TrimCopies { get; } = new(
        "trim-copies",
        "number",
        null,
        SettingRule.Number(1, 8),
        "How many learners must hold a slot in a durable snapshot before acceptors delete it. With fewer learners than this, the "
            + "acceptors' disks fill and no change of the acceptors completes")
    {
        DefaultText = "one more than the acceptors that may fail, as far as there are learners",
    };

    public static Setting TrimWithFewerCopies { get; } = new(
        "trim-with-fewer-copies",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether one learner's snapshot suffices for trimming when full disks are about to stop all writes. "
        + "If that learner's disk is then lost too, so is what was trimmed. Proposers read this setting");

    public static Setting PreferredLeaders { get; } = new(
        "preferred-leaders",
        "list of names",
        null,
        SettingRule.Name,
        "The proposers that should lead. Any other leader transfers the leadership to the first of them that has been healthy for a "
        + "minute. Give all proposers the same list")
    {
        IsList = true,
        DefaultText = "none",
    };

    public static Setting Memory { get; } = new(
        "memory-mebibytes",
        "MiB",
        null,
        SettingRule.Number(128, 1 << 24),
        "How much memory the process may take. The store, requests and responses get shares of it. If the container's limit is lower, "
        + "it applies instead")
    {
        DefaultText = "the container's limit, or the machine's memory",
    };

    public static Setting ValueCache { get; } = new(
        "value-cache-mebibytes",
        "MiB",
        null,
        SettingRule.Number(0, 1 << 24),
        "The maximum size of a learner's cache for values over 256 bytes. Uncached values are read from its disk")
    {
        DefaultText = "the store's share of memory, minus the index",
    };

    public static Setting Quota { get; } = new(
        "quota-mebibytes",
        "MiB",
        "2048",
        SettingRule.Number(0, 1 << 20),
        "How large the store may be before an alarm stops writes that enlarge it. 0 means no limit. Writes stop sooner if the "
            + "learners' memory or disks hold less. Client nodes read this setting");

    public static Setting QuotaCompaction { get; } = new(
        "quota-compaction",
        "word",
        "true",
        SettingRule.Boolean,
        "Whether the oldest revisions are compacted before the store reaches its quota. With false they stay, and the alarm stops "
            + "writes. Client nodes read this setting");

    public static Setting AutoCompactionMode { get; } = new(
        "auto-compaction-mode",
        "word",
        Periodic,
        SettingRule.OneOf(Periodic, Revision),
        "Whether auto-compaction-retention is a time or a number of revisions. Client nodes read this setting");

    public static Setting AutoCompactionRetention { get; } = new(
        "auto-compaction-retention",
        "duration or number",
        "0",
        SettingRule.Retention,
        "How much history is kept before it is compacted automatically. In the mode periodic it is a duration or whole hours, and "
            + "otherwise a number of revisions. 0 keeps all, up to the quota. Client nodes read this setting");

    public static Setting WatchProgressNotifyInterval { get; } = new(
        "watch-progress-notify-interval",
        "duration",
        "10m",
        SettingRule.Duration("100ms", "24h"),
        "How often an idle watch that asks for progress notifications gets one. Use 5s for Kubernetes. Client nodes read this "
            + "setting");

    public static Setting MaxTxnOps { get; } = new(
        "max-txn-ops",
        "number",
        Text(NodeOptions.DefaultMaxTxnOps),
        SettingRule.Number(1, 1 << 16),
        "The maximum number of comparisons, or operations of one branch, in a transaction. Client nodes read this setting");

    public static Setting MaxRequestBytes { get; } = new(
        "max-request-bytes",
        "bytes",
        Text(NodeOptions.DefaultMaxRequestBytes),
        SettingRule.Number(1, 4_000_000),
        "The maximum size of a write request through etcd's API. Client nodes read this setting");

    public static Setting SlowCallTime { get; } = new(
        "warning-unary-request-duration",
        "duration",
        "300ms",
        SettingRule.Duration("0s", "24h"),
        "Slower calls are logged with a latency breakdown, at most one per method in 10 s. 0 logs none. Client nodes read "
            + "this setting");

    public static Setting GossipProbeInterval { get; } = new(
        "gossip-probe-interval-milliseconds",
        Milliseconds,
        Text(GossipDefaults.ProbeIntervalMilliseconds),
        SettingRule.Number(50, 10_000),
        "The time between two probes of gossip. A lower value detects failures sooner and costs more messages. Give all nodes the "
            + "same value");

    public static Setting GossipAckTimeout { get; } = new(
        "gossip-ack-timeout-milliseconds",
        Milliseconds,
        Text(GossipDefaults.AckTimeoutMilliseconds),
        SettingRule.Number(10, 5_000),
        "How long a probed node may take to respond before others probe it, too. Keep it below the probe interval, "
        + "and above nearly every round trip of the network");

    public static Setting GossipIndirectProbes { get; } = new(
        "gossip-indirect-probes",
        "number",
        Text(GossipDefaults.IndirectProbes),
        SettingRule.Number(0, 16),
        "How many other nodes probe one that did not respond; a higher value tolerates more loss between two nodes");

    public static Setting GossipSuspicionMultiplier { get; } = new(
        "gossip-suspicion-multiplier",
        "number",
        Text(GossipDefaults.SuspicionMultiplier),
        SettingRule.Number(1, 20),
        "Scales how long a suspected node has to refute the suspicion, in probe intervals; a higher value tolerates longer pauses and "
            + "detects failures later");

    public static Setting LogLevel { get; } = new(
        "log-level",
        "word",
        "information",
        SettingRule.OneOf("trace", "debug", "information", "warning", "error", "critical"),
        "The lowest level that is logged");

    public static Setting LogFormat { get; } = new(
        "log-format", "word", "text", SettingRule.OneOf("text", "json"), "How log lines are written to standard output");

    public static Setting Config { get; } = new(
        "config", "file", null, SettingRule.NotEmpty, "A YAML file with any of the settings above")
    {
        IsInFile = false,
        DefaultText = "none",
    };

    /// <summary>All of them, in the order of the help text.</summary>
    public static IReadOnlyList<Setting> All { get; } =
    [
        Name, Role, Acceptors, Peers, Data, ListenAddress, AdvertiseAddress, WebPort, MetricsPort, ClientPorts, AdvertiseClientUrls,
        PeerPort, KeepAliveInterval, KeepAliveTimeout, ClusterId, JoinOnly, ReplaceAfter, Heartbeat, ElectionMinimum, ElectionMaximum,
        JournalSegment, Snapshot, TrimCopies, TrimWithFewerCopies, PreferredLeaders, Memory, ValueCache, Quota, QuotaCompaction,
        AutoCompactionMode, AutoCompactionRetention,
        WatchProgressNotifyInterval, MaxTxnOps, MaxRequestBytes, SlowCallTime, GossipProbeInterval, GossipAckTimeout, GossipIndirectProbes,
        GossipSuspicionMultiplier, .. StampSettings.All, .. ArchiveSettings.All, .. ReplicaSettings.All, .. SecuritySettings.All,
        LogLevel, LogFormat, Config,
    ];

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
}
