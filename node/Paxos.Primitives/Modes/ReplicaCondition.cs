namespace Paxos.Primitives.Modes;

/// <summary>The state of a replica cluster in one word. The names are public. The numbers are serialized; 21 is not free.</summary>
public enum ReplicaCondition
{
    /// <summary>The cluster accepts writes: it was promoted, or the cluster that it names as its source is its own replica.</summary>
    Primary = 0,

    /// <summary>The initial copy is in progress, and no reads are served.</summary>
    Copying = 1,

    /// <summary>The replica follows its source.</summary>
    Streaming = 2,

    /// <summary>Both stores are compared before a fence.</summary>
    Checking = 3,

    /// <summary>The source is being fenced, and its last changes are copied.</summary>
    Fencing = 4,

    /// <summary>The source accepts no writes, and both are equal.</summary>
    Fenced = 5,

    /// <summary>The fence is being lifted.</summary>
    Unfencing = 6,

    /// <summary>This cluster was fenced by its replica, which is not promoted yet.</summary>
    AwaitingPromotion = 7,

    /// <summary>The replica is far behind its source. This and all later values are unhealthy.</summary>
    Lagging = 8,

    /// <summary>The source does not respond.</summary>
    SourceUnreachable = 9,

    /// <summary>The source refuses the replica's user or certificate, or is not trusted.</summary>
    SourceDenied = 10,

    /// <summary>Another cluster responds at the source's address.</summary>
    SourceReplaced = 11,

    /// <summary>The cluster names itself as its source.</summary>
    SourceIsSelf = 12,

    /// <summary>The source has compacted changes that the replica lacks.</summary>
    SourceCompacted = 13,

    /// <summary>The source has lost or rewritten revisions that the replica has.</summary>
    SourceRestored = 14,

    /// <summary>The two stores differ.</summary>
    Diverged = 15,

    /// <summary>The source has outgrown the replica's quota, memory or disk.</summary>
    NoSpace = 16,

    /// <summary>A key with its value, or the users, exceed a limit of the replica.</summary>
    TooLarge = 17,

    /// <summary>No client node reads from the source, or this node cannot read the replica's state.</summary>
    NoFeeder = 18,

    /// <summary>A source is configured, but the store had data of its own, and accepts writes.</summary>
    Ignored = 19,

    /// <summary>This cluster's standby was promoted in its absence, or it was retired for etcd, so it accepts no writes.</summary>
    Superseded = 20,

    /// <summary>This primary accepts no writes, because another cluster may be the primary.</summary>
    AwaitingPartner = 22,

    /// <summary>This primary accepts writes, but does not hear its partner, and would wait for it after a stop of all nodes.</summary>
    PartnerAway = 23,

    /// <summary>The source has another standby, or is no primary.</summary>
    SourceRefuses = 24,
}
