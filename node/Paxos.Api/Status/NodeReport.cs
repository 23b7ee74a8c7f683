using System.Text.Json;
using System.Text.Json.Serialization;

namespace Paxos.Api.Status;

/// <summary>
/// A node's state at one point in time, as <c>/status.json</c> and the admin service give it. The node writes it, and the operator, Swarm's
/// rollout and paxosctl read it. It never contains what users store. The JSON names are these in camel case; absent values are null.
/// </summary>
/// <remarks>
/// A field that the last release lacks must be nullable, because <see cref="Parse"/> refuses a document that lacks any other. States are
/// words and not enums, so that a newer node may have more. The node computes the virtual members from facts that only it has.
/// </remarks>
public record NodeReport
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
    public virtual LearnerMemory? StoreRoom { get; init; }

    /// <summary>The largest store that the learners' disks will hold; null while unknown, and from nodes of 0.8.0.</summary>
    public long? StoreDiskBytes { get; init; }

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

    /// <summary>The name of the leading proposer; null while none is known.</summary>
    public required string? Leader { get; init; }

    /// <summary>The highest ballot that the node knows, <c>epoch.round.owner</c>.</summary>
    public required string Ballot { get; init; }

    /// <summary>The last slot up to which all are known to be chosen; 0 before the first.</summary>
    public required long ChosenSlot { get; init; }

    /// <summary>The last slot that this node's learner applied, or the newest that another learner reported; 0 before the first.</summary>
    public required long AppliedSlot { get; init; }

    /// <summary>The node's state in one word.</summary>
    public virtual string Condition { get; init; } = "";

    /// <summary>What the node waits for or what blocks it, as a sentence; empty when nothing does.</summary>
    public virtual string Reason { get; init; } = "";

    /// <summary>Whether the node can do its role's work.</summary>
    public virtual bool Ready { get; init; }

    /// <summary>Whether the cluster as a whole is available, as this node sees it.</summary>
    public virtual ServiceStatus? Service { get; init; }

    public virtual HealthStatus? Health { get; init; }

    /// <summary>The store's alarms, named as in etcd: <c>NOSPACE</c>, <c>CORRUPT</c>.</summary>
    public virtual IReadOnlyList<string> Alarms { get; init; } = [];

    /// <summary>Null without certificates.</summary>
    public TlsStatus? Tls { get; init; }

    /// <summary>Whether authentication is enabled; false on a node whose roles do not know.</summary>
    public bool UsersEnabled { get; init; }

    /// <summary>Whether anybody on the network can read and write through this node; null from nodes of 0.8.0.</summary>
    public bool? AdmitsAnybody { get; init; }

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

    /// <summary>Bytes of memory that the process occupies.</summary>
    public virtual long ResidentBytes { get; init; }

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
    public virtual string? Mode { get; init; }

    /// <summary>Why a learner neither restores nor starts blank, such as <c>WaitBesideBackups</c>; otherwise null.</summary>
    public string? Start { get; init; }

    /// <summary>The last export that the operator has requested of this process; null if there was none.</summary>
    public RescueStatus? Rescue { get; init; }

    /// <summary>The cluster's id; null before the node knows it.</summary>
    [JsonIgnore]
    public string? KnownCluster => ClusterId.Any(digit => digit != '0') ? ClusterId : null;

    [JsonIgnore]
    public bool IsLeading => Proposer?.State == "Leading";

    /// <summary>Whether this is a learner that does not start until somebody decides about its store.</summary>
    [JsonIgnore]
    public bool WaitsForOwner => !Ready && Start is not null;

    /// <exception cref="JsonException">The text is not the status of a node, or lacks a field.</exception>
    public static NodeReport Parse(string json) => JsonSerializer.Deserialize(json, ReportJson.Strict)
        ?? throw new JsonException("A node's /status.json must be a JSON object. It is null.");

    /// <summary>The status as one line of JSON.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, ReportJson.Default.NodeReport);
}

/// <summary>Whether the cluster serves requests.</summary>
/// <param name="State">Serves, ServesWithoutSpare (no failure is tolerated), ReadsOnly or DoesNotServe.</param>
/// <param name="MayFail">How many nodes of any role may fail at once.</param>
/// <param name="Sentence">The state as text, such as <c>serves, and 1 may fail</c>.</param>
public sealed record ServiceStatus(string State, int MayFail, string Sentence)
{
    public const string DoesNotServe = "DoesNotServe";
}

/// <summary>More of what a node concludes about its health.</summary>
/// <param name="BrokenLinks">The two ends of each link that calls may need, and that is down.</param>
public sealed record HealthStatus(
    bool ServesReads, bool ServesWrites, string? Mode, IReadOnlyList<string> Problems, IReadOnlyList<string[]> BrokenLinks);

/// <summary>An export to a learner's own disk. It is still running while it has neither a revision nor a failure.</summary>
public sealed record RescueStatus(string Request, long? Revision = null, string? Failure = null);

/// <summary>An acceptor of a configuration.</summary>
/// <param name="DiskId">32 hexadecimal digits.</param>
public sealed record NamedDisk(string Name, string DiskId);

/// <summary>What a node knows about a member of its cluster, by gossip.</summary>
public sealed record ClusterMember
{
    public required string Name { get; init; }

    /// <summary>Its roles, as in <see cref="NodeReport.Roles"/>.</summary>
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
    public required long Applied { get; init; }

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
