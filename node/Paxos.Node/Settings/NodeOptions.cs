using System.Net;
using Paxos.Backup.Origins;
using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Node.Settings.Memory;
using Paxos.Primitives;
using Paxos.Serving;

namespace Paxos.Node.Settings;

/// <summary>
/// The node's settings after every check; <see cref="SettingTable"/> has the rules. A node holds any of four roles: a proposer can lead, an
/// acceptor votes and writes the journal (WAL), a learner holds the store, and the role client serves applications.
/// </summary>
internal sealed record NodeOptions
{
    public const int DefaultMaxTxnOps = 128;
    public const int DefaultMaxRequestBytes = 1_572_864;
    public const int DefaultAuthTokenSeconds = 86_400;
    public const int DefaultBcryptCost = 10;

    /// <summary>The process's name, a DNS label.</summary>
    public required string Name { get; init; }

    /// <summary>The roles that it holds, at least one, ordered by number.</summary>
    public required IReadOnlyList<Role> Roles { get; init; }

    /// <summary>The ports that it opens.</summary>
    public required IReadOnlyList<NodeListener> Listeners { get; init; }

    /// <summary>host:port where others reach the peer port.</summary>
    public required string PeerAddress { get; init; }

    /// <summary>host:port of the web UI, for others; empty if it is only on a Unix socket.</summary>
    public required string WebAddress { get; init; }

    /// <summary>host:port where applications reach this node; empty without the role client, or with only a Unix socket.</summary>
    public required string ClientAddress { get; init; }

    /// <summary>This node's URLs in etcd's member list; if empty, a URL is derived from <see cref="ClientAddress"/>.</summary>
    public IReadOnlyList<string> AdvertiseClientUrls { get; init; } = [];

    /// <summary>How long an HTTP/2 connection may be silent before it is pinged; zero: no pings.</summary>
    public TimeSpan KeepAliveInterval { get; init; }

    /// <summary>How long the response to a ping may take; zero: no pings.</summary>
    public TimeSpan KeepAliveTimeout { get; init; }

    /// <summary>The data folder; null when no role stores data. With etcd's flags it is <c>member</c> in etcd's data folder.</summary>
    public required string? Data { get; init; }

    /// <summary>Null unless the data folder is a volume that its host may have replaced.</summary>
    public StampOptions? Stamps { get; init; }

    /// <summary>The acceptors that the cluster is formed with.</summary>
    public required IReadOnlyList<NamedEndpoint> Acceptors { get; init; }

    /// <summary>Further nodes to find the cluster through; may repeat acceptors, and name this node.</summary>
    public required IReadOnlyList<NamedEndpoint> Peers { get; init; }

    /// <summary>With etcd's flags, the addresses that the data folder has for the members; none if the flags are newer.</summary>
    public IReadOnlyList<NamedEndpoint> SavedMembers { get; init; } = [];

    /// <summary>The only cluster to belong to; 0 for whichever the acceptors form.</summary>
    public required ulong ClusterId { get; init; }

    /// <summary>etcd's initial cluster token; null without etcd's flags.</summary>
    public ClusterToken? Token { get; init; }

    public required ProtocolOptions Protocol { get; init; }

    public required GossipOptions Gossip { get; init; }

    /// <summary>Bytes of one file of a journal.</summary>
    public required long JournalSegmentBytes { get; init; }

    /// <summary>Bytes that the process may take; null: as the container or the machine allows.</summary>
    public long? MemoryBytes { get; init; }

    /// <summary>The effective memory limit, determined at startup from that setting and the system; unlimited until then.</summary>
    public MemoryLimit MemoryLimit { get; init; } = new(1L << 44, MemorySource.Machine);

    /// <summary>How the memory limit is divided among the roles.</summary>
    public MemoryShares Memory => MemoryShares.For(MemoryLimit, Roles, archives: Archive is not null);

    /// <summary>The continuous archive; null if none is configured, or the node is not a learner.</summary>
    public LearnerArchive? Archive { get; init; }

    /// <summary>The restore source for an empty store; null if there is none, or the node is not a learner.</summary>
    public OriginSource? RestoreFrom { get; init; }

    public ReplicaOptions Replica { get; init; } = new();

    /// <summary>Bytes that the store may take before an alarm stops writes that enlarge it; 0: no limit.</summary>
    public required long QuotaBytes { get; init; }

    /// <summary>Whether a user has set the quota. The default is only an upper bound, below which memory and disk decide.</summary>
    public bool IsQuotaGiven { get; init; }

    /// <summary>Whether old revisions are compacted before the store reaches its quota.</summary>
    public bool CompactsForQuota { get; init; } = true;

    /// <summary>How long old revisions are kept at least; zero: no time limit.</summary>
    public TimeSpan RetainedTime { get; init; }

    /// <summary>How many revisions are kept at least; 0: no limit.</summary>
    public int RetainedRevisions { get; init; }

    /// <summary>How often an idle watch that asks for progress notifications gets one.</summary>
    public TimeSpan WatchProgressNotifyInterval { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>Calls on the client ports that take longer are logged; null: none is.</summary>
    public TimeSpan? SlowCallTime { get; init; }

    /// <summary>The maximum number of comparisons, or operations of one branch, in a transaction.</summary>
    public int MaxTxnOps { get; init; } = DefaultMaxTxnOps;

    /// <summary>The maximum size of a write request.</summary>
    public int MaxRequestBytes { get; init; } = DefaultMaxRequestBytes;

    public TlsOptions Tls { get; init; } = new();

    /// <summary>Whether the owner has said that anybody on the network may be admitted.</summary>
    public bool IsInsecure { get; init; }

    public SiteOptions Sites { get; init; } = new(Origins: [], Hosts: []);

    /// <summary>Whether any client or peer port accepts unencrypted connections.</summary>
    public bool TakesPlaintext => Listeners.Any(listener => listener is { TakesPlaintext: true, Kind: not PortKind.Web });

    /// <summary>How long the token of a login is valid.</summary>
    public TimeSpan AuthTokenTimeToLive { get; init; } = TimeSpan.FromSeconds(DefaultAuthTokenSeconds);

    /// <summary>Whether a token expires at a fixed time, even while it is in use.</summary>
    public bool HasFixedTokens { get; init; }

    /// <summary>Whether etcd's member list needs no login.</summary>
    public bool ListsMembersToAnybody { get; init; }

    /// <summary>Whether the web UI shows keys while there are no users.</summary>
    public bool ShowsKeys { get; init; }

    public string? InitialRootPasswordFile { get; init; }

    /// <summary>Takes the place of <see cref="InitialRootPasswordFile"/>.</summary>
    public SecretVariable? RootPasswordVariable { get; init; }

    public bool HasInitialRootPassword => InitialRootPasswordFile is not null || RootPasswordVariable is not null;

    /// <summary>The cost of new password hashes.</summary>
    public int BcryptCost { get; init; } = DefaultBcryptCost;

    public required LogLevel LogLevel { get; init; }

    public required LogFormat LogFormat { get; init; }

    /// <summary>Where the log goes: <c>stdout</c>, <c>stderr</c> or files; none means standard output.</summary>
    public IReadOnlyList<string> LogOutputs { get; init; } = [];

    /// <summary>How the files among them are rotated; null if they are not.</summary>
    public LogRotation? LogRotation { get; init; }

    /// <summary>Whether the node was started with etcd's flags.</summary>
    public bool IsEtcd { get; init; }

    /// <summary>The address that connections to other nodes come from; null: the system chooses.</summary>
    public IPAddress? LocalAddress { get; init; }

    /// <summary>Whether the user has configured the peer port for other members, as opposed to leaving it at its local default.</summary>
    public bool ExpectsPeers { get; init; }

    /// <summary>Whether the peer address of every member is the name of a Unix socket.</summary>
    public bool HasPeerSockets { get; init; }

    /// <summary>Maps node names to the member names in etcd's flags, which need not be DNS labels.</summary>
    public IReadOnlyDictionary<string, string> MemberNames { get; init; } = new Dictionary<string, string>();

    /// <summary>This node's etcd member name; null without etcd's flags.</summary>
    public string? MemberName => MemberNames.GetValueOrDefault(Name);

    /// <summary>Sentences about settings that are not used as they were given, for the log.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>A role's name in settings and pages.</summary>
    public static string NameOf(Role role) => role switch
    {
        Role.Proposer => "proposer",
        Role.Acceptor => "acceptor",
        Role.Learner => "learner",
        Role.Client => "client",
        _ => throw new System.Diagnostics.UnreachableException($"Unknown role {(int)role}."),
    };

    /// <summary>The address of a role in this process; null if the node does not have the role.</summary>
    public NodeId? FindRole(Role role) => Roles.Contains(role) ? new NodeId(Name, role) : null;
}

/// <summary>etcd's <c>--initial-cluster-token</c>, which keeps a new cluster apart from an old one at the same addresses.</summary>
/// <param name="Hash">Sent in a header instead of the token, which may contain any characters.</param>
/// <param name="IsRequired">
/// Whether nodes with another token are rejected until this one has a cluster. Only when it is to form one: a stale token at a restart or
/// at a join must not partition the cluster.
/// </param>
internal sealed record ClusterToken(string Hash, bool IsRequired);

/// <summary>How the process writes its log to standard output.</summary>
internal enum LogFormat
{
    /// <summary>One line of text per message: UTC time, level, category, event id, message. For people.</summary>
    Text = 1,

    /// <summary>One JSON object per line. For collectors.</summary>
    Json = 2,

    /// <summary>One JSON object per line, with the keys of etcd's log.</summary>
    Zap = 3,
}
