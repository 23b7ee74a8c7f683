namespace Paxos.Simulator;

/// <summary>What a run is about. Each kind has a million seeds, in this order, and the last one all that are higher.</summary>
internal enum RunKind
{
    /// <summary>The acceptors stay the same, and there are no users.</summary>
    Plain,

    /// <summary>The acceptors change.</summary>
    Changing,

    /// <summary>Applications are users, whose rights change.</summary>
    Users,

    /// <summary>As a plain run, but ranges flow from views in small slices.</summary>
    Views,

    /// <summary>As a plain run, but prefixes have quotas that come, change and go.</summary>
    Quotas,

    /// <summary>As a run with views, but most values are large, and learners keep them in files.</summary>
    Values,

    /// <summary>Links, disks or processors are slow for good, and the timings are the defaults.</summary>
    Slow,

    /// <summary>The cluster is old and quiet, and leases live through outages.</summary>
    Leases,

    /// <summary>An archive lives through bad days, and a judge restores from it.</summary>
    Archive,

    /// <summary>Watches come and go at client nodes, and each is judged as if it were the only one.</summary>
    Watches,

    /// <summary>Greedy, slow and vanishing callers meet the limits of a store and of a client node.</summary>
    Flow,

    /// <summary>Three nodes are apart from each other, so the leader forwards its votes and has many slots in flight.</summary>
    Distance,

    /// <summary>Replica clusters follow an etcd or each other, through switchovers and bad days.</summary>
    Replicas,
}
