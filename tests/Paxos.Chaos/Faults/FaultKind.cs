namespace Paxos.Chaos.Faults;

/// <summary>The kinds of faults.</summary>
internal enum FaultKind
{
    /// <summary>SIGKILL, and a later start.</summary>
    Kill = 1,

    /// <summary>SIGSTOP, and a later SIGCONT.</summary>
    Pause = 2,

    /// <summary>Nothing passes between some nodes and the others.</summary>
    Partition = 3,

    /// <summary>Nothing passes in one direction.</summary>
    OneWay = 4,

    /// <summary>A share of packets is lost.</summary>
    Loss = 5,

    /// <summary>What a node sends is limited to a low rate.</summary>
    Bandwidth = 6,

    /// <summary>What a node sends arrives late.</summary>
    Delay = 7,

    /// <summary>A disk has no free space while large values are written.</summary>
    FullDisk = 8,

    /// <summary>A disk stalls again and again.</summary>
    SlowDisk = 9,

    /// <summary>A disk fails an fsync and takes no more writes.</summary>
    FailingDisk = 10,

    /// <summary>An acceptor's data is lost for good.</summary>
    LostDisk = 11,

    /// <summary>A node with a disk is dead for a third of the run, while the others write large values, take snapshots and trim.</summary>
    Absence = 12,
}
