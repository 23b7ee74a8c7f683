using Paxos.Primitives;

namespace Paxos.Store.Capacity;

/// <summary>The limit that makes a store refuse writes. The numbers are sent between nodes, and the names are metric labels.</summary>
public enum LimitKind
{
    /// <summary>Writes are accepted.</summary>
    None,

    /// <summary>The quota of a prefix. Writes to other keys are accepted.</summary>
    PrefixQuota,

    /// <summary>The quota of the whole store.</summary>
    Quota,

    /// <summary>The memory of the smallest learner.</summary>
    Memory,

    /// <summary>The disks of most learners.</summary>
    LearnerDisk,

    /// <summary>Too many acceptors have full disks to form a quorum.</summary>
    AcceptorDisk,

    /// <summary>The alarm NOSPACE with no known cause: a user raised it, or a node that has since restarted.</summary>
    Alarm,
}

/// <summary>A bound on the size of the store, or of a prefix.</summary>
/// <param name="Node">The node whose memory, disk or setting is the limit; empty if that does not matter.</param>
/// <param name="Bytes">The limit, counted like the quota.</param>
/// <param name="Setting">For a memory limit: the setting to raise, as shown in messages.</param>
public sealed record SizeLimit(LimitKind Kind, string Node, long Bytes, string Setting = "")
{
    /// <summary>
    /// Describes the limit and its remedy, as a sentence fragment. It omits the prefix, because any user may read a status.
    /// </summary>
    public string Describe() => Kind switch
    {
        LimitKind.Quota => $"the quota is {Bytes >> 10} KiB{(Node.Length > 0 ? $" at {Node}" : "")}; for more, raise quota-mebibytes",
        LimitKind.Memory => $"the memory of {Node} holds a store of {Bytes >> 20} MiB; for more, raise {Setting}",
        LimitKind.LearnerDisk => $"the disk of {Node} is nearly full; delete keys and compact old revisions, or enlarge it",
        LimitKind.PrefixQuota => $"a prefix refuses writes at its quota of {Bytes} bytes (see paxosctl quota list); "
            + "delete keys under it, or raise the quota with paxosctl quota set",
        _ => throw new System.Diagnostics.UnreachableException($"Unexpected kind of size limit: {Kind}."),
    };
}

/// <summary>The capacity that a node reports to the others.</summary>
public sealed record CapacityReport(string Node, RoleSet Roles)
{
    /// <summary>For how long it has been dead or stopped; null while it runs.</summary>
    public long? AwayMilliseconds { get; init; }

    /// <summary>The largest store, excluding values in value files, that fits into its learner's memory.</summary>
    public SizeLimit? Memory { get; init; }

    /// <summary>The largest store that fits on its learner's disk.</summary>
    public long? DiskBytes { get; init; }

    /// <summary>The size at which <see cref="DiskBytes"/>, which is cautious and rises with the store, is expected to end.</summary>
    public long? DiskForecastBytes { get; init; }

    /// <summary>Whether its learner's store has the alarm NOSPACE.</summary>
    public bool HasAlarm { get; init; }

    /// <summary>Whether that store is also larger than <see cref="Memory"/>.</summary>
    public bool IsBeyondMemory { get; init; }

    /// <summary>Whether its acceptor cannot vote for lack of disk space.</summary>
    public bool IsAcceptorFull { get; init; }

    /// <summary>The limit because of which this node, as a client node (API front end), refuses writes.</summary>
    public ReachedLimit Reached { get; init; }
}

/// <summary>A limit that a client node has found reached.</summary>
/// <param name="QuotaBytes">The quota, if the limit is one. The sizes of memory and disk limits are in the learners' reports.</param>
public readonly record struct ReachedLimit(LimitKind Kind, long QuotaBytes = 0);
