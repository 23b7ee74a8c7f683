using System.Globalization;
using System.IO.Hashing;
using System.Text;
using System.Text.Json.Serialization;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Health;
using Paxos.Protocol.Log;
using Paxos.Protocol.Reports;
using Paxos.Protocol.Store;

namespace Paxos.Node.Telemetry;

/// <summary>Provides the node's status to everything that reports it.</summary>
internal interface INodeStatusSource
{
    /// <summary>
    /// The newest status. May be read from any thread, often, and never blocks: the node publishes an immutable record at least once a
    /// second, also when nothing has changed (see <see cref="NodeStatus.ReportedAt"/>).
    /// </summary>
    public NodeStatus Current { get; }

    /// <summary>The same, up to a second old. Unlike <see cref="Current"/>, it does not make the node publish more often.</summary>
    public NodeStatus Last => Current;

    /// <summary>For probes, which come all day. Only a node that is not ready publishes more often for them.</summary>
    public NodeStatus ForProbe => Last is { Ready: true } last ? last : Current;

    /// <summary>A status made after this call; the newest one if the node's loop is too busy for that.</summary>
    public Task<NodeStatus> ReadFreshAsync(CancellationToken cancellationToken) => Task.FromResult(Current);
}

/// <summary>
/// A node's state at one point in time: the single source of <c>/status.json</c>, the web UI, <c>/metrics</c>, <c>/readyz</c> and the
/// admin service. It never contains what users store. The JSON names are these in camel case; absent values are null, not left out.
/// </summary>
internal sealed record NodeStatus
{
    /// <summary>The node's name, unique in its cluster.</summary>
    public required string Name { get; init; }

    /// <summary>Its name from etcd's command-line flags, which need not be a DNS label; null if it was not started with them.</summary>
    public string? MemberName { get; init; }

    /// <summary>The setting <c>advertise-client-urls</c>.</summary>
    public IReadOnlyList<string> ClientUrls { get; init; } = [];

    /// <summary>The quota of the store in this node's settings; 0: none.</summary>
    public long QuotaBytes { get; init; }

    /// <summary>The largest store that fits into the memory of the smallest learner; null until a learner reports its capacity.</summary>
    [JsonIgnore]
    public SizeLimit? StoreMemory { get; init; }

    /// <summary><see cref="StoreMemory"/> as it appears in the JSON.</summary>
    public LearnerMemory? StoreRoom => StoreMemory is { } it ? new(it.Node, it.Bytes, CapacityMapping.SourceOf(it)) : null;

    /// <inheritdoc cref="StoreCapacity.DiskForecastBytes"/>
    public long? StoreDiskBytes { get; init; }

    [JsonIgnore]
    public EffectiveQuota EffectiveQuota => new(QuotaBytes, StoreMemory, StoreDiskBytes);

    /// <summary>Whether the store has capacity for writes (<c>Taken</c>: it has). <see cref="Service"/> describes it as text.</summary>
    [JsonIgnore]
    public WriteVerdict Writes { get; init; } = WriteVerdict.Taken;

    /// <summary>The process's roles, as in its settings: <c>proposer</c>, <c>acceptor</c>, <c>learner</c>, <c>client</c>.</summary>
    public required IReadOnlyList<string> Roles { get; init; }

    public required string Version { get; init; }

    /// <summary>The oldest program that may take part in the cluster, such as <c>0.8</c>; null while the node does not know it.</summary>
    public string? ClusterVersion { get; init; }

    /// <summary>16 hexadecimal digits; zeros while the cluster is unknown.</summary>
    public required string ClusterId { get; init; }

    /// <summary>The setting <c>cluster-name</c>; empty while that has its default, which tells no clusters apart.</summary>
    public string ClusterName { get; init; } = "";

    /// <summary>The newest epoch (version of the acceptor set) that the node knows.</summary>
    public required uint Epoch { get; init; }

    /// <summary>The acceptors of that epoch; none while the cluster is unknown.</summary>
    public IReadOnlyList<NamedDisk> Acceptors { get; init; } = [];

    /// <summary>The members added through etcd's member API. Only client nodes know them.</summary>
    [JsonIgnore]
    public ExpectMembers Expected { get; init; } = ReconfigurationState.Initial.Expected;

    /// <summary>The name of the leading proposer; null while none is known.</summary>
    public required string? Leader { get; init; }

    /// <summary>The highest ballot that the node knows, <c>epoch.round.owner</c>.</summary>
    public required string Ballot { get; init; }

    /// <summary>The last slot up to which all are known to be chosen; 0 before the first.</summary>
    public required ulong ChosenSlot { get; init; }

    /// <summary>The last slot that this node's learner applied, or the newest that another learner reported; 0 before the first.</summary>
    public required ulong AppliedSlot { get; init; }

    /// <summary>All that the node claims about its health. The following fields render it.</summary>
    [JsonIgnore]
    public Assessment Assessment { get; init; } = Assessment.Starting;

    /// <summary>The node's state in one word.</summary>
    public NodeCondition Condition => Assessment.Condition;

    /// <summary>What the node waits for or what blocks it, as a sentence; empty when nothing does.</summary>
    public string Reason => Progress ?? Assessment.Reason;

    /// <summary>How far a restore has come; null unless one runs.</summary>
    [JsonIgnore]
    public string? Progress { get; init; }

    /// <summary>Whether the node can do its role's work.</summary>
    public bool Ready => Assessment.IsReady;

    /// <summary>Whether the cluster as a whole is available, as this node sees it.</summary>
    public ClusterHealth Service => Assessment.Cluster;

    public HealthStatus Health => HealthStatus.Of(Assessment);

    /// <summary>The store's alarms, named as in etcd: <c>NOSPACE</c>, <c>CORRUPT</c>.</summary>
    public IReadOnlyList<string> Alarms => [.. Assessment.Alarms.Select(NameOf)];

    /// <summary>Null without certificates.</summary>
    public TlsStatus? Tls { get; init; }

    /// <summary>Whether authentication is enabled; false on a node whose roles do not know.</summary>
    public bool UsersEnabled { get; init; }

    /// <summary>Whether anybody on the network can read and write through this node.</summary>
    public bool AdmitsAnybody { get; init; }

    /// <summary>Whether the web UI asks for neither a password nor a certificate.</summary>
    public bool PageIsOpen { get; init; }

    /// <summary>
    /// Warnings about certificates, passwords and space that an administrator should act on. They do not affect readiness.
    /// </summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>
    /// How far this node's wall clock is ahead of the median of the nodes' clocks; 0 if the offset is within half a second.
    /// </summary>
    public long ClockOffsetMilliseconds { get; init; }

    /// <summary>When the process started, UTC.</summary>
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>When the node's loop made this report, UTC. If it is too old, <c>/healthz</c> reports the process as stuck.</summary>
    public required DateTimeOffset ReportedAt { get; init; }

    /// <summary>Milliseconds since the process started.</summary>
    public required long UptimeMilliseconds { get; init; }

    /// <summary>Bytes of memory that the process occupies. It is slow to read, so that happens on demand.</summary>
    public long ResidentBytes { get => field > 0 ? field : Environment.WorkingSet; init; }

    public MemoryStatus? Memory { get; init; }

    /// <summary>Null without a data folder, and before the first measurement.</summary>
    public DiskStatus? Disk { get; init; }

    /// <summary>All members that gossip knows, this node among them, by name.</summary>
    public required IReadOnlyList<ClusterMember> Members { get; init; }

    /// <summary>Null where the process is not a proposer.</summary>
    public ProposerStatus? Proposer { get; init; }

    /// <summary>Null where the process is not an acceptor.</summary>
    public AcceptorStatus? Acceptor { get; init; }

    /// <summary>Null where the process is not a learner.</summary>
    public LearnerStatus? Learner { get; init; }

    /// <summary>Null where the process is not a client node.</summary>
    public ClientStatus? Client { get; init; }

    /// <summary>Null where the process is not a learner with an archive.</summary>
    public ArchiveStatus? Archive { get; init; }

    /// <summary>Null unless this is a client node, and its cluster is a replica or the node has the setting <c>replica-of</c>.</summary>
    public ReplicaStatus? Replica { get; init; }

    /// <summary>The cluster's mode, such as <c>Standby</c>; null unless this is a client node that knows it.</summary>
    public ClusterMode? Mode { get; init; }

    /// <summary>Whether this is a client node that has asked its cluster's partner, or need not.</summary>
    [JsonIgnore]
    public bool HasAskedPartner { get; init; }

    /// <summary>Why a learner neither restores nor starts blank, such as <c>WaitBesideBackups</c>; otherwise null.</summary>
    public string? Start { get; init; }

    /// <summary>The last export that the operator has requested of this process; null if there was none.</summary>
    public RescueStatus? Rescue { get; init; }

    /// <summary>Whether this node is what etcd calls a learner: a member that votes only after its promotion.</summary>
    [JsonIgnore]
    public bool AwaitsPromotion =>
        Expected.Members.Any(member => member.AwaitsPromotion && member.Name == Name) && Acceptors.All(acceptor => acceptor.Name != Name);

    [JsonIgnore]
    public ulong ClusterNumber => ulong.Parse(ClusterId, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);

    /// <summary>
    /// A node's member id in etcd's API. All nodes compute the same id, it differs between clusters, and it is never 0 ("no member").
    /// </summary>
    public ulong MemberIdOf(string name) => Expected.Members.FirstOrDefault(member => member.Name == name)?.Id
        ?? Math.Max(1, XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(name), (long)ClusterNumber));

    /// <summary>The name that etcd gives to an alarm.</summary>
    public static string NameOf(AlarmKind alarm) => alarm == AlarmKind.StoreFull ? "NOSPACE" : alarm.ToString().ToUpperInvariant();

    /// <summary>The round in <c>epoch.round.owner</c>.</summary>
    public static ulong RoundOf(string ballot) => ulong.Parse(ballot.Split('.')[1], CultureInfo.InvariantCulture);
}

/// <summary>An acceptor of a configuration.</summary>
/// <param name="DiskId">32 hexadecimal digits.</param>
internal sealed record NamedDisk(string Name, string DiskId);

/// <summary>What a node knows about a member of its cluster, by gossip.</summary>
internal sealed record ClusterMember
{
    public required string Name { get; init; }

    /// <summary>Its roles, as in <see cref="NodeStatus.Roles"/>.</summary>
    public required IReadOnlyList<string> Roles { get; init; }

    /// <summary>
    /// Alive, Suspect, Dead or Left according to gossip; or the condition that the member reports, such as Blank or Forming.
    /// </summary>
    public required string State { get; init; }

    /// <summary>How often it had to refute a rumour of its death (SWIM, section 4.2).</summary>
    public required ulong Incarnation { get; init; }

    /// <summary>host:port of its web UI; empty while unknown.</summary>
    public required string WebAddress { get; init; }

    /// <summary>host:port where it receives frames; empty while unknown.</summary>
    public required string PeerAddress { get; init; }

    /// <summary>host:port where it serves clients; empty where it has no client role.</summary>
    public required string ClientAddress { get; init; }

    /// <summary>Whether it leads, as far as this node knows.</summary>
    public required bool Leader { get; init; }

    /// <summary>The slot that it applied up to (learners), voted in (acceptors) or chose (the leader).</summary>
    public required ulong Applied { get; init; }

    public required string Version { get; init; }

    /// <summary>Milliseconds since its process started, as it reports.</summary>
    public required long AgeMilliseconds { get; init; }

    /// <summary>Milliseconds since any node last had contact with it; 0 while it responds.</summary>
    public long AwayMilliseconds { get; init; }

    /// <summary>Milliseconds since the cluster passed the slot that this learner is at; 0 while it keeps up.</summary>
    public long BehindMilliseconds { get; init; }

    /// <summary>Its acceptor's current fsync latency in milliseconds; null if not reported, as when it is idle.</summary>
    public double? SyncMilliseconds { get; init; }

    /// <summary>Its current round-trip time to the leader in milliseconds; null for the leader itself, or if not reported.</summary>
    public double? RoundTripMilliseconds { get; init; }
}
