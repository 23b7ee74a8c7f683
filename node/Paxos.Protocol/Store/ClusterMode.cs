namespace Paxos.Protocol.Store;

/// <summary>What a cluster is at present. <see cref="ModeRules"/> says what each mode allows.</summary>
internal enum ClusterMode
{
    /// <summary>The store is blank, and <c>StartRule</c> has not let it start.</summary>
    Waiting,

    /// <summary>The learners load a backup.</summary>
    Restoring,

    /// <summary>A replica whose copy of its source is incomplete.</summary>
    Copying,

    /// <summary>A replica with a complete state.</summary>
    Standby,

    /// <summary>A standby during a fence or its undo, on either side of it.</summary>
    Switching,

    /// <summary>The cluster accepts writes.</summary>
    Primary,

    /// <summary>A former primary that has seen its standby promoted in its absence. It keeps its data for salvage.</summary>
    Superseded,
}

/// <summary>Whose users may use a cluster's client ports.</summary>
internal enum UserOwner
{
    Nobody,
    Source,
    Cluster,
}
