namespace Paxos.Protocol.FlowControl;

/// <summary>What keeps a store from taking a write. The names travel between nodes, and are the values of a metric's label.</summary>
public enum LimitKind
{
    /// <summary>Writes are taken.</summary>
    None,

    /// <summary>The quota of a prefix. Writes to other keys are taken.</summary>
    PrefixQuota,

    /// <summary>The quota of the whole store.</summary>
    Quota,

    /// <summary>The memory of the smallest learner.</summary>
    Memory,

    /// <summary>The disks of most learners.</summary>
    LearnerDisk,

    /// <summary>The disks of so many acceptors that no quorum votes.</summary>
    AcceptorDisk,

    /// <summary>The alarm NOSPACE, which a person has raised, or a node that has restarted since.</summary>
    Alarm,
}

/// <summary>A bound on the size of the store, or of a prefix.</summary>
/// <param name="Node">Whose memory, disk or setting it is; empty where that does not matter.</param>
/// <param name="Bytes">As the quota counts them.</param>
/// <param name="Setting">What raises a limit of memory, as the object of "raise".</param>
public sealed record SizeLimit(LimitKind Kind, string Node, long Bytes, string Setting = "")
{
    /// <summary>The limit and what raises it, as a part of a sentence. It names no prefix, because anybody may read a status.</summary>
    public string Describe() => Kind switch
    {
        LimitKind.Quota => $"the quota is {Bytes >> 10} KiB{(Node.Length > 0 ? $" at {Node}" : "")}; for more, raise quota-mebibytes",
        LimitKind.Memory => $"the memory of {Node} holds a store of {Bytes >> 20} MiB; for more, raise {Setting}",
        LimitKind.LearnerDisk => $"the disk of {Node} is nearly full; delete keys and compact old revisions, or enlarge it",
        LimitKind.PrefixQuota => $"a prefix refuses writes at its quota of {Bytes} bytes (see paxosctl quota list); "
            + "delete keys under it, or raise the quota with paxosctl quota set",
        _ => throw new System.Diagnostics.UnreachableException($"A size limit of kind {Kind}."),
    };
}

/// <summary>What a node tells the others of its capacity. An older version leaves out what it does not know.</summary>
public sealed record CapacityReport(string Node, RoleSet Roles)
{
    /// <summary>For how long it has been dead or stopped; null while it runs.</summary>
    public long? AwayMilliseconds { get; init; }

    /// <summary>How large an index its learner's memory holds.</summary>
    public SizeLimit? Memory { get; init; }

    /// <summary>How large a store its learner's disk holds.</summary>
    public long? DiskBytes { get; init; }

    /// <summary>Whether its learner's store has the alarm NOSPACE.</summary>
    public bool HasAlarm { get; init; }

    /// <summary>Whether that store is also larger than <see cref="Memory"/>.</summary>
    public bool IsBeyondMemory { get; init; }

    /// <summary>Whether its acceptor cannot vote for lack of disk space.</summary>
    public bool IsAcceptorFull { get; init; }

    /// <summary>The limit for which it refuses writes as a client node.</summary>
    public ReachedLimit Reached { get; init; }
}

/// <summary>A limit that a client node has found reached.</summary>
/// <param name="QuotaBytes">The size of a quota. Other limits are in the learners' reports.</param>
public readonly record struct ReachedLimit(LimitKind Kind, long QuotaBytes = 0);
