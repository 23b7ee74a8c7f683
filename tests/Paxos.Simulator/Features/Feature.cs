namespace Paxos.Simulator.Features;

/// <summary>The switches of a scenario.</summary>
[Flags]
internal enum Feature
{
    None = 0,

    /// <summary>Networks, processes, clocks and disks fail at random, and limits are small. Without it, timings are the defaults.</summary>
    Faults = 1 << 0,

    /// <summary>Acceptors are added, removed and replaced.</summary>
    AcceptorChanges = 1 << 1,

    /// <summary>Applications are users, whose rights change.</summary>
    Users = 1 << 2,

    /// <summary>Ranges are streamed from views, in small slices.</summary>
    Views = 1 << 3,

    /// <summary>Prefixes have quotas that come, change and go.</summary>
    Quotas = 1 << 4,

    /// <summary>Most values are large, and learners keep them in files.</summary>
    ValueFiles = 1 << 5,

    /// <summary>Nodes are apart from each other, so the leader forwards its votes and has many slots in flight.</summary>
    Distance = 1 << 6,

    /// <summary>Cluster time is about to pass 2³¹ or 2³² ms, or has counted up to a year.</summary>
    OldClock = 1 << 7,

    /// <summary>Links, disks or processors are permanently slow.</summary>
    Slowness = 1 << 8,

    /// <summary>Leases are granted, renewed and revoked, and expire.</summary>
    Leases = 1 << 9,

    /// <summary>Applications watch ranges.</summary>
    Watches = 1 << 10,

    /// <summary>The history is compacted.</summary>
    Compaction = 1 << 11,

    /// <summary>The cluster has an archive.</summary>
    Archive = 1 << 12,

    /// <summary>The archive is encrypted.</summary>
    Encryption = 1 << 13,

    /// <summary>The archive's key is rotated.</summary>
    KeyRotation = 1 << 14,

    /// <summary>A cluster is restored from an archive.</summary>
    Restore = 1 << 15,

    /// <summary>A cluster loses all its disks.</summary>
    DiskLoss = 1 << 16,

    /// <summary>A standby follows a primary.</summary>
    Standby = 1 << 17,

    /// <summary>The first primary is an etcd.</summary>
    EtcdSource = 1 << 18,

    /// <summary>A standby is promoted without force.</summary>
    Switchover = 1 << 19,

    /// <summary>A standby is promoted by force.</summary>
    Failover = 1 << 20,

    /// <summary>Members run two versions of the program, and change them at restarts.</summary>
    TwoVersions = 1 << 21,
}
