using static Paxos.Node.Settings.Etcd.EtcdFlagType;

namespace Paxos.Node.Settings.Etcd;

/// <summary>Every flag of etcd 3.4 to 3.7. The parser, the help text and the table in the documentation are made from it.</summary>
internal static class EtcdFlagTable
{
    /// <summary>How long an unused token lasts in etcd.</summary>
    public const int TokenSeconds = 300;

    /// <summary>Many flags began with this prefix and lost it in a later version.</summary>
    public const string Experimental = "experimental-";

    public static IReadOnlyList<EtcdFlag> All { get; } =
        [.. Member(), .. Discovery(), .. Serving(), .. Security(), .. Storage(), .. Others(), .. Unsupported()];

    public static EtcdFlag? Find(string name) => All.FirstOrDefault(flag => flag.Name == name || Experimental + flag.Name == name);

    private static EtcdFlag[] Member() =>
    [
        Honoured("name", Text, "default", "The member's name"),
        Honoured("data-dir", Text, "", "The data folder; NAME.etcd unless given"),
        Honoured("config-file", Text, "", "A YAML or JSON file; with it, other flags and ETCD_ variables are not used"),
        Honoured("listen-peer-urls", Text, "http://localhost:2380", "Where other members connect"),
        Honoured("listen-client-urls", Text, "http://localhost:2379", "Where clients connect: gRPC, HTTP and the node's page /view-logs"),
        Honoured("listen-client-http-urls", Text, "", "Serves HTTP here, and only gRPC on listen-client-urls"),
        Honoured("listen-metrics-urls", Text, "", "Serves /metrics, /health, /livez, /readyz and /version here as well"),
        Honoured("initial-advertise-peer-urls", Text, "", "Where other members reach this one; only the first URL is used"),
        Honoured("advertise-client-urls", Text, "", "The client URLs in the member list; listen-client-urls unless given"),
        Honoured("initial-cluster", Text, "", "The members at the first start, as NAME=URL; this member alone unless given"),
        Honoured("initial-cluster-state", Text, "new", "With existing, an empty member only joins a cluster and never forms one"),
        Honoured("initial-cluster-token", Text, "etcd-cluster", "A member that forms a new cluster rejects members with another token"),
        Honoured("heartbeat-interval", Number, "100", "Milliseconds between a leader's heartbeats"),
        Honoured("election-timeout", Number, "1000", "An election starts after one to two times as many milliseconds without a heartbeat"),
        Honoured("set-member-localaddr", Switch, "false", "Dials other members from the IP address of initial-advertise-peer-urls"),
        Honoured("feature-gates", Text, "", "SetMemberLocalAddr=true is the same as that flag; other gates have no effect"),
    ];

    private static EtcdFlag[] Discovery() =>
    [
        Honoured("discovery-token", Text, "", "At the first start, finds the members that have this token, in place of initial-cluster"),
        Honoured("discovery-endpoints", Text, "", "The discovery service: a running store with etcd's API"),
        .. Honoured("The login at the discovery service", Of(Text, "discovery-user discovery-password")),
        .. Honoured("The CAs of the discovery service, and the client certificate and key for "
            + "it", Of(Text, "discovery-cacert discovery-cert discovery-key")),
        Honoured("discovery-insecure-transport", Switch, "true", "If false, or with TLS files, endpoints without a scheme use TLS"),
        Honoured("discovery-insecure-skip-tls-verify", Switch, "false", "Accepts any certificate of the discovery service"),
        Honoured("discovery-dial-timeout", Duration, "2s", "How long connecting to the discovery service may take, 1s to 1h"),
        Honoured("discovery-request-timeout", Duration, "5s", "How long the discovery service may take to respond, 1s to 1h"),
    ];

    private static EtcdFlag[] Serving() =>
    [
        Honoured("quota-backend-bytes", Number, "0", "The size at which the alarm NOSPACE is raised; 0: 2 GiB; below 0: no limit"),
        Honoured("auto-compaction-mode", Text, "periodic", "Whether the retention is a time (periodic) or a number (revision)"),
        Honoured("auto-compaction-retention", Text, "0", "How much history is kept; 0: all"),
        Honoured("watch-progress-notify-interval", Duration, "10m",
            "How often an idle watch receives a progress notification, if it requested them"),
        Honoured("max-txn-ops", Number, "128", "The maximum number of operations in a transaction"),
        Honoured("max-request-bytes", Number, "1572864", "The maximum size of a write request"),
        Honoured("grpc-keepalive-interval", Duration, "2h", "How long a connection may be silent before it is pinged; 0: no pings"),
        Honoured("grpc-keepalive-timeout", Duration, "20s",
            "How long the response to a ping may take before the connection is closed; 0: no pings"),
        Honoured("enable-grpc-gateway", Switch, "true", "Whether the JSON gateway under /v3 is served"),
        Honoured("log-level", Text, "info", "One of debug, info, warn, error, panic, fatal"),
        Honoured("warning-unary-request-duration", Duration, "300ms", "Slower calls are logged, one per method in 10 s; 0: none"),
        Honoured("debug", Switch, "false", "The same as log-level debug"),
        Honoured("log-format", Text, "json", "Either json, with the keys level, ts, caller and msg, or console"),
        Honoured("log-outputs", Text, "default", "Any of stdout, stderr and files; default and systemd/journal mean stderr"),
        Honoured("log-output", Text, "", "The former name of log-outputs"),
        Honoured("enable-log-rotation", Switch, "false", "Rotates the files of log-outputs"),
        Honoured("log-rotation-config-json", Text, "{}",
            "maxsize (100 MiB), maxage (days), maxbackups (10 if neither is given), compress and localtime"),
        Honoured("version", Switch, "false", "Prints the version of etcd's API and that of this program"),
    ];

    private static EtcdFlag[] Security() =>
    [
        .. Honoured("The certificate and key for client and metrics URLs with https or unixs", Of(Text, "cert-file key-file")),
        .. Honoured("The certificate and key for peer URLs with https", Of(Text, "peer-cert-file peer-key-file")),
        .. Honoured("A separate certificate and key for connecting to members", Of(Text, "peer-client-cert-file peer-client-key-file")),
        .. Honoured("Callers must present a certificate from one of these CAs", Of(Text, "trusted-ca-file peer-trusted-ca-file")),
        Honoured("client-cert-auth", Switch, "false", "The common name of a client's certificate is its user; needs trusted-ca-file"),
        Honoured("peer-client-cert-auth", Switch, "false", "Needs peer-trusted-ca-file, which implies it"),
        .. Honoured("A certificate revocation list, matched by issuer and serial number", Of(Text, "client-crl-file peer-crl-file")),
        .. Honoured(
            "A certificate must have one of these names",
            Of(Text, "client-cert-allowed-cn client-cert-allowed-hostname peer-cert-allowed-cn peer-cert-allowed-hostname")),
        Honoured("peer-skip-client-san-verification", Switch, "false", "A member's certificate need not name the address it calls from"),
        .. Honoured("A self-signed certificate in fixtures/ of the data folder; "
            + "it does not authenticate", Of(Switch, "auto-tls peer-auto-tls", "false")),
        Honoured("self-signed-cert-validity", Number, "1", "Years for which a self-signed certificate is valid"),
        .. Honoured("For clients; members always speak TLS 1.3", Of(Text, "tls-min-version tls-max-version cipher-suites")),
        Honoured("auth-token", Text, "simple",
            "Either simple (each use extends a token) or jwt (only ttl is used; the cluster signs all tokens)"),
        Honoured("auth-token-ttl", Number, $"{TokenSeconds}", "Seconds after which an unused simple token expires"),
        Honoured("cors", Text, "", "The sites whose pages may call the client URLs from a browser, or *; none unless given"),
        Honoured("host-whitelist", Text, "", "The only hosts that plain HTTP on the client URLs serves, or *"),
        Honoured("bcrypt-cost", Number, "10", "The cost of new password hashes, 4 to 31"),
        .. NoEffect("The JSON gateway needs no connection of its own", Of(Text, "client-cert-file client-key-file")),
    ];

    private static EtcdFlag[] Storage() =>
    [
        .. NoEffect("The journal is in acceptor/ of the data folder; mount a dedicated disk there", Of(Text, "wal-dir")),
        .. NoEffect(
            "Snapshots follow the size of the log; set PAXOS_SNAPSHOT_MEBIBYTES",
            Of(Number, "snapshot-count snapshot-catchup-entries snapshot-catch-up-entries max-snapshots max-wals")),
        .. NoEffect(
            "The store is in memory and has no bbolt file to tune or defragment",
            Of(Text, "backend-bbolt-freelist-type"),
            Of(Number, "backend-batch-limit bootstrap-defrag-threshold-megabytes compaction-batch-limit"),
            Of(Duration, "backend-batch-interval compaction-sleep-interval"),
            Of(Switch, "memory-mlock txn-mode-write-with-shared-buffer stop-grpc-service-on-defrag")),
        .. NoEffect("Every vote is synced to the disk", Of(Switch, "unsafe-no-fsync")),
        .. NoEffect(
            "Checksums are always verified, and the members always compare their stores",
            Of(Switch, "initial-corrupt-check compact-hash-check-enabled"),
            Of(Duration, "corrupt-check-time compact-hash-check-time")),
        .. NoEffect(
            "Remaining lease time is always replicated", Of(Switch, "enable-lease-checkpoint enable-lease-checkpoint-persist")),
    ];

    private static EtcdFlag[] Others() =>
    [
        .. NoEffect(
            "Specific to Raft or to etcd's own releases",
            Of(Switch, "pre-vote initial-election-tick-advance next-cluster-version-compatible"),
            Of(Duration, "raft-read-timeout raft-write-timeout downgrade-check-time wait-cluster-ready-timeout"),
            Of(Text, "v2-deprecation")),
        .. NoEffect(
            "etcd ignores it too",
            Of(Obsolete, "cluster-active-size cluster-remove-delay cluster-sync-interval config force max-result-buffer"),
            Of(Obsolete, "max-retry-attempts peer-heartbeat-interval peer-election-timeout retry-interval snapshot v vv"),
            Of(Obsolete, "test.coverprofile test.outputdir")),
        .. NoEffect(
            "Changes of members are always checked, and up to 64 members may be learners",
            Of(Switch, "strict-reconfig-check"),
            Of(Number, "max-learners")),
        .. NoEffect("Clients may ping as often as they like", Of(Duration, "grpc-keepalive-min-time")),
        .. NoEffect("A connection accepts 10,000 calls at once", Of(Number, "max-concurrent-streams")),
        .. NoEffect("A port can be opened again at once, and is never shared", Of(Switch, "socket-reuse-address socket-reuse-port")),
        .. NoEffect(
            "There is one set of metrics and one logger, and neither profiles, traces nor timings of the store",
            Of(Text, "metrics logger log-package-levels"),
            Of(Duration, "warning-apply-duration"),
            Of(Switch, "enable-pprof enable-distributed-tracing"),
            Of(Text, "distributed-tracing-address distributed-tracing-service-name distributed-tracing-instance-id"),
            Of(Number, "distributed-tracing-sampling-rate")),
        .. NoEffect("No call to the discovery service stays open", Of(Duration, "discovery-keepalive-time discovery-keepalive-timeout")),
        .. NoEffect(
            "Only tunes a feature that is off, and whose own flag is refused",
            Of(Text, "discovery-fallback discovery-proxy discovery-srv-name"),
            Of(Number, "proxy-failure-wait proxy-refresh-interval proxy-dial-timeout proxy-write-timeout proxy-read-timeout")),
        .. NoEffect("There is no v2 API. Move its clients to v3", Of(Switch, "enable-v2", "false"), Of(Text, "enable-v2v3")),
    ];

    private static EtcdFlag[] Unsupported() =>
    [
        .. Refused(
            "There is no discovery by DNS or the v2 API. Use --discovery-token, or name the members in --initial-cluster",
            Of(Text, "discovery discovery-srv")),
        .. Refused("For a proxy run 'paxos-node --role client'", Of(Text, "proxy", "off")),
        .. Refused("After the loss of most members run 'paxosctl rescue plan'", Of(Switch, "force-new-cluster", "false")),
    ];

    private static EtcdFlag Honoured(string name, EtcdFlagType type, string defaultValue, string note) =>
        new(name, type, defaultValue) { Support = EtcdFlagSupport.Honoured, Note = note };

    private static IEnumerable<EtcdFlag> Honoured(string note, IEnumerable<EtcdFlag> group) =>
        group.Select(flag => Honoured(flag.Name, flag.Type, flag.Default, note));

    private static IEnumerable<EtcdFlag> NoEffect(string reason, params IEnumerable<EtcdFlag>[] groups) =>
        groups.SelectMany(group => group).Select(flag => flag with { Support = EtcdFlagSupport.NoEffect, Note = reason });

    private static IEnumerable<EtcdFlag> Refused(string advice, params IEnumerable<EtcdFlag>[] groups) =>
        groups.SelectMany(group => group).Select(flag => flag with { Support = EtcdFlagSupport.Refused, Note = advice });

    // Creates one flag for each of the space-separated names.
    private static IEnumerable<EtcdFlag> Of(EtcdFlagType type, string names, string defaultValue = "") =>
        names.Split(' ').Select(name => new EtcdFlag(name, type, defaultValue));
}
