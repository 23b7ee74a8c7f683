using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// The status of a node, from its <c>/status.json</c>, as far as planning needs it. A test checks the names with a real node.
/// </summary>
/// <remarks>
/// A node has a section for each role that it runs: <c>Proposer</c> (the leader or a candidate), <c>Acceptor</c> (a voting member) and
/// <c>Learner</c> (holds the key-value store). In Raft's terms, a slot is a log index, a ballot a term, and trimming is log compaction.
/// </remarks>
public sealed partial record NodeReport
{
    /// <summary>The id that a node reports before it knows its cluster.</summary>
    private const string UnknownCluster = "0000000000000000";

    public required string Name { get; init; }

    public string Version { get; init; } = "";

    public string ClusterId { get; init; } = UnknownCluster;

    /// <summary>The epoch (acceptor membership version) that the node knows.</summary>
    public long Epoch { get; init; }

    /// <summary>The leader, as far as the node knows.</summary>
    public string? Leader { get; init; }

    /// <summary>The log slot up to which the node knows that everything is committed.</summary>
    public long ChosenSlot { get; init; }

    /// <summary>The node's state in one word, such as <c>CatchingUp</c>.</summary>
    public string Condition { get; init; } = "";

    /// <summary>Why it is not ready; empty when it is.</summary>
    public string Reason { get; init; } = "";

    public bool Ready { get; init; }

    /// <summary>Whether the cluster serves requests, from the node's point of view; null if its version does not report it.</summary>
    public ServiceReport? Service { get; init; }

    /// <summary>The store's alarms: NOSPACE, CORRUPT.</summary>
    public IReadOnlyList<string>? Alarms { get; init; }

    /// <summary>The nodes that it knows by gossip.</summary>
    public IReadOnlyList<MemberState>? Members { get; init; }

    public ProposerReport? Proposer { get; init; }

    public AcceptorReport? Acceptor { get; init; }

    public LearnerReport? Learner { get; init; }

    /// <summary>Null for a node without certificates.</summary>
    public TlsReport? Tls { get; init; }

    /// <summary>Null unless the node is a learner with an archive.</summary>
    public ArchiveReport? Archive { get; init; }

    /// <summary>Null unless the node is a client node of a cluster that names a source, or is a replica.</summary>
    public ReplicaReport? Replica { get; init; }

    /// <summary>The cluster's mode, such as <c>Waiting</c>; null unless it is a client node of version 0.7.0 or later.</summary>
    public string? Mode { get; init; }

    /// <summary>The file system of its data folder; null for a diskless node, and before version 0.6.0.</summary>
    public DiskReport? Disk { get; init; }

    /// <summary>The cluster's id; null before the node knows it.</summary>
    [JsonIgnore]
    public string? KnownCluster => ClusterId.Length == 0 || ClusterId == UnknownCluster ? null : ClusterId;

    /// <summary>The oldest version that can run the cluster; null while the node does not know it, and before version 0.8.0.</summary>
    [JsonInclude]
    internal string? ClusterVersion { get; init; }

    /// <summary>Why a learner refuses to start with an empty store, such as <c>WaitBesideBackups</c>; null if it does not.</summary>
    [JsonInclude]
    internal string? Start { get; init; }

    [JsonIgnore]
    internal bool WaitsForOwner => !Ready && Start is not null;

    /// <summary>More of the node's assessment; null before version 0.7.0.</summary>
    [JsonInclude]
    internal HealthReport? Health { get; init; }

    /// <summary>The last export for a recovery that this process was asked for.</summary>
    [JsonInclude]
    internal RescueReport? Rescue { get; init; }

    /// <summary>Whether this node considers the named node alive, according to gossip.</summary>
    public bool Hears(string node) =>
        Members?.Any(member => member.Name == node && member.State is not ("Suspect" or "Dead" or "Left")) == true;

    /// <summary>Returns the leader's report. An old leader may not know yet that it was replaced, so the highest ballot counts.</summary>
    public static NodeReport? FindLeader(IEnumerable<NodeReport?> reports) =>
        reports.Where(report => report?.Proposer?.State == "Leading").MaxBy(report => ReportedBallot.Parse(report!.Proposer!.Ballot));

    /// <exception cref="JsonException">The text is not the status of a node.</exception>
    public static NodeReport Parse(string json) =>
        JsonSerializer.Deserialize(json, ReportJson.Default.NodeReport)
            ?? throw new JsonException("A node's /status.json must be a JSON object. It is null.");

    /// <summary>Whether the cluster serves requests.</summary>
    /// <param name="State">Serves (available), ServesWithoutSpare (no failure is tolerated), ReadsOnly or DoesNotServe.</param>
    /// <param name="MayFail">How many nodes of any role may fail at once.</param>
    /// <param name="Sentence">A human-readable summary, such as <c>serves, and 1 may fail</c>.</param>
    public sealed record ServiceReport(string State, int MayFail, string Sentence);

    public sealed record MemberState(string Name, string State);

    /// <param name="State">Standby, Preparing or Leading.</param>
    /// <param name="Ballot">The ballot that it prepares or leads at.</param>
    public sealed record ProposerReport(string State, string Ballot);

    /// <param name="DiskId">The disk's id; empty while the disk is blank.</param>
    /// <param name="DiskState">Blank (empty), Recorded (has an id, but does not vote yet) or Active (votes).</param>
    /// <param name="TrimmedTo">The last slot whose votes it has trimmed.</param>
    /// <param name="DiskFullInSeconds">The estimated time until its disk is full; set only while log trimming is blocked.</param>
    public sealed record AcceptorReport(string DiskId, string DiskState, long TrimmedTo, long? DiskFullInSeconds = null);

    /// <param name="AppliedTo">The last slot that it applied.</param>
    /// <param name="SnapshotSlot">The last slot in its newest durable snapshot.</param>
    /// <param name="Quotas">Null before version 0.5.0.</param>
    public sealed record LearnerReport(string DiskId, long AppliedTo, long SnapshotSlot, QuotaCounts? Quotas = null)
    {
        public long Revision { get; init; }

        public long SnapshotBytes { get; init; }

        /// <summary>The backup that this process restored; null after a restart, and before version 0.6.0.</summary>
        public RestoreReport? RestoredFrom { get; init; }
    }

    public sealed record RestoreReport(string ClusterId, long Revision);

    public sealed record DiskReport(long TotalBytes, long FreeBytes);

    /// <param name="Managed">How many quotas come from the resource.</param>
    public sealed record QuotaCounts(int Managed);

    /// <param name="Uploads">Whether this learner is the uploader: the one that writes to the backup archive.</param>
    /// <param name="Sentence">A human-readable explanation of the archive's health.</param>
    /// <param name="Damaged">Whether the verification at <paramref name="VerifiedAt"/> found damage.</param>
    public sealed record ArchiveReport(bool Uploads, bool Healthy, string Sentence, DateTimeOffset? VerifiedAt, bool Damaged)
    {
        public DateTimeOffset? BackupAt { get; init; }

        /// <summary>
        /// A warning if the cluster started empty although the archive has another cluster's data. Version 0.5.0 lacks this and the
        /// following fields.
        /// </summary>
        public string? OtherClusters { get; init; }

        /// <summary>The ID of the archive's current history branch, like a PostgreSQL timeline.</summary>
        public string? Timeline { get; init; }

        /// <summary>What a restore would meet, such as <c>MissingKey</c>; null before version 0.7.0.</summary>
        public string? Verdict { get; init; }

        /// <summary>The start of the newest window that can be restored; only the uploader knows it.</summary>
        public DateTimeOffset? RestorableFrom { get; init; }

        public DateTimeOffset? RestorableTo { get; init; }

        /// <summary>The slot up to which this learner knows that the archive is complete.</summary>
        public long ArchivedSlot { get; init; }

        /// <summary>None, Good, Damaged, Failed or Overdue.</summary>
        public string? Verification { get; init; }

        public string? VerificationSentence { get; init; }

        /// <summary>What the learner has read in the archive during this outage; null before version 0.8.0.</summary>
        [JsonInclude]
        internal ArchiveEndReport? End { get; init; }
    }

    /// <param name="State">The state of replication in one word, such as Streaming.</param>
    /// <param name="Source">The source's client URLs, separated by commas.</param>
    /// <param name="Feeder">The client node that reads from the source; empty if none does.</param>
    public sealed record ReplicaReport(bool ReadOnly, string State, bool Healthy, string Sentence, string Source, string Feeder)
    {
        public long Revision { get; init; }

        public long SourceRevision { get; init; }

        public long LagMilliseconds { get; init; }

        public DateTimeOffset? ComparedAt { get; init; }
    }

    public sealed record TlsReport(IReadOnlyList<PairReport> Certificates, PlainReport PlainConnections)
    {
        public PairReport? Find(bool isForPeers) => Certificates.FirstOrDefault(one => one.Pair == (isForPeers ? "peer" : "server"));
    }

    /// <summary>A certificate and key pair that the node uses: <c>peer</c> or <c>server</c>.</summary>
    /// <param name="Trusted">The fingerprints of the CAs that it trusts on the same ports.</param>
    /// <param name="Refused">Why the node rejected the newest certificate files; null if it loaded them.</param>
    public sealed record PairReport(
        string Pair, string Fingerprint, DateTimeOffset NotAfter, IReadOnlyList<string> Trusted, string? Refused);

    /// <summary>The numbers of open plaintext connections.</summary>
    public sealed record PlainReport(int Client, int Peer);

    /// <param name="Motion">Watched (too early to tell), Growing, Still or Unknown.</param>
    internal sealed record ArchiveEndReport(string Motion, long? Slot = null, DateTimeOffset? LastWrite = null, string? Failure = null);

    /// <summary>The export still runs while it has neither a revision nor a failure.</summary>
    internal sealed record RescueReport(string Request, long? Revision, string? Failure);

    /// <param name="BrokenLinks">The two ends of each link that calls may need, and that is down.</param>
    internal sealed record HealthReport(IReadOnlyList<string[]>? BrokenLinks);

    [JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
    [JsonSerializable(typeof(NodeReport))]
    private sealed partial class ReportJson : JsonSerializerContext;
}

/// <summary>A ballot as nodes report it: <c>epoch.round.owner</c>. Ballots are compared in this order.</summary>
internal readonly record struct ReportedBallot(ulong Epoch, ulong Round, string Owner) : IComparable<ReportedBallot>
{
    /// <summary>Parses a ballot. A string that is not one gives the lowest ballot.</summary>
    public static ReportedBallot Parse(string text)
    {
        var parts = text.Split('.', 3);
        return parts.Length == 3
            && ulong.TryParse(parts[0], NumberStyles.None, CultureInfo.InvariantCulture, out var epoch)
            && ulong.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out var round)
                ? new ReportedBallot(epoch, round, parts[2])
                : default;
    }

    public int CompareTo(ReportedBallot other) => (Epoch, Round).CompareTo((other.Epoch, other.Round)) is not 0 and var order
        ? order
        : string.CompareOrdinal(Owner, other.Owner);
}
