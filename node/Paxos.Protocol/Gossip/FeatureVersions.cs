namespace Paxos.Protocol.Gossip;

/// <summary>
/// The first version that has each feature. The operator compiles this file, so that it gives a node only the settings that its version
/// knows. Nodes ask the cluster version instead.
/// </summary>
#if OPERATOR_API
internal static class FeatureVersions
#else
public static class FeatureVersions
#endif
{
    /// <summary>The listen address <c>::</c> on hosts without IPv6.</summary>
    public static readonly Version AnyAddress = new(0, 2, 0);

    /// <summary>Changes of the set of acceptors.</summary>
    public static readonly Version Reconfiguration = new(0, 3, 0);

    /// <summary>Keys, values and transactions up to etcd's limits.</summary>
    public static readonly Version FullLimits = new(0, 3, 0);

    /// <summary>TLS, users, roles and permissions.</summary>
    public static readonly Version Users = new(0, 4, 0);

    /// <summary>Quotas for key prefixes.</summary>
    public static readonly Version Quotas = new(0, 5, 0);

    /// <summary>Large values in value files.</summary>
    public static readonly Version KeyValueSeparation = new(0, 5, 0);

    /// <summary>Refusing writes before the store outgrows a learner's memory.</summary>
    public static readonly Version MemoryBudget = new(0, 5, 0);

    /// <summary>Listing members without authentication.</summary>
    public static readonly Version AnonymousMemberList = new(0, 5, 0);

    /// <summary>Continuous archiving, and restoring from an archive.</summary>
    public static readonly Version Archive = new(0, 5, 0);

    /// <summary>The Combined layout (all roles in each process) on Kubernetes and Swarm.</summary>
    public static readonly Version CombinedLayout = new(0, 5, 0);

    /// <summary>Timelines, restoring from an empty archive, and a private CA and virtual-hosted addressing for S3.</summary>
    public static readonly Version Timelines = new(0, 6, 0);

    /// <summary>The volume's size and free space in the status.</summary>
    public static readonly Version DiskUsage = new(0, 6, 0);

    /// <summary>The setting <c>--preferred-leaders</c>.</summary>
    public static readonly Version PreferredLeaders = new(0, 6, 0);

    /// <summary>Recording the archive's uploader and progress in the replicated log.</summary>
    public static readonly Version ArchiveNotes = new(0, 6, 0);

    /// <summary>The votes that a leader forwards to learners.</summary>
    public static readonly Version VoteForwarding = new(0, 6, 0);

    /// <summary>The messages that move the leadership to a proposer with lower latency to the acceptors.</summary>
    public static readonly Version LeaderPlacement = new(0, 6, 0);

    /// <summary>Replica clusters, and being fenced by one.</summary>
    public static readonly Version Replicas = new(0, 6, 0);

    /// <summary>The setting <c>--initial-root-password-file</c>, and learners that prefer a source to a restore.</summary>
    internal static readonly Version Modes = new(0, 7, 0);

    /// <summary>The options of a fence, and a feeder that promotes its cluster.</summary>
    internal static readonly Version Switchover = new(0, 7, 0);

    /// <summary>Waiting with a blank store beside the archive's current history.</summary>
    internal static readonly Version ArchiveCheck = new(0, 9, 0);

    /// <summary>The applications' CA and passwords in the archive.</summary>
    internal static readonly Version ArchivedCredentials = new(0, 9, 0);

    /// <summary>A store's limit that follows from the learners' disks and memory, so that a new cluster needs no quota.</summary>
    internal static readonly Version FittedDefaults = new(0, 9, 0);
}
