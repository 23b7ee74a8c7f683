namespace Paxos.Primitives.Modes;

/// <summary>What a cluster is at present. <c>ModeRules</c> says what each mode allows. The numbers are sent; 7 is not free.</summary>
public enum ClusterMode
{
    /// <summary>The store is blank, and <c>StartRule</c> has not let it start.</summary>
    Waiting = 0,

    /// <summary>The learners load a backup.</summary>
    Restoring = 1,

    /// <summary>A replica whose copy of its source is incomplete.</summary>
    Copying = 2,

    /// <summary>A replica with a complete state.</summary>
    Standby = 3,

    /// <summary>A standby during a fence or its undo, on either side of it.</summary>
    Switching = 4,

    /// <summary>The cluster accepts writes.</summary>
    Primary = 5,

    /// <summary>A former primary whose standby was promoted in its absence, or that was retired for etcd. It keeps its data.</summary>
    Superseded = 6,

    /// <summary>A primary that takes no writes, because another cluster may be the primary.</summary>
    AwaitingPartner = 8,
}

/// <summary>Whose users may use a cluster's client ports.</summary>
public enum UserOwner
{
    Nobody,
    Source,
    Cluster,
}
