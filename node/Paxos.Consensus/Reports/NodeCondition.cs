namespace Paxos.Consensus.Reports;

/// <summary>The state of a node in one word. Only <see cref="Ready"/> means that it can do its role's work.</summary>
public enum NodeCondition
{
    /// <summary>The process has started and reads its disk or looks for its peers.</summary>
    Starting = 1,

    /// <summary>The cluster is being formed: not all of the initial acceptors have responded yet.</summary>
    Forming = 2,

    /// <summary>The acceptor's disk is blank in a formed cluster; it does not vote until it is admitted.</summary>
    Blank = 3,

    /// <summary>The acceptor's disk cannot be trusted; it must not vote until it is replaced.</summary>
    Quarantined = 4,

    /// <summary>The node knows no leader.</summary>
    NoLeader = 5,

    /// <summary>The learner, or the client node's learner, is too far behind what is chosen.</summary>
    CatchingUp = 6,

    /// <summary>The disk is full: the acceptor promises but does not vote, or too many acceptors do so.</summary>
    NoSpace = 7,

    /// <summary>The node is shutting down and accepts no new work.</summary>
    Stopping = 8,

    /// <summary>The node does its role's work.</summary>
    Ready = 9,

    /// <summary>Another running node has the same name; an administrator must stop or rename one of them.</summary>
    NameConflict = 10,

    /// <summary>
    /// The learner's state differs from another learner's at the same slot; it serves nothing until an administrator decides.
    /// </summary>
    Diverged = 11,

    /// <summary>A sync of the acceptor's disk has been in flight for too long; the acceptor does not vote until it ends.</summary>
    DiskStalled = 12,

    /// <summary>A reconfiguration has removed this acceptor's disk from the cluster.</summary>
    Removed = 13,

    /// <summary>Calls through the node fail, although none of its roles knows a reason.</summary>
    NotServing = 14,

    /// <summary>The node's program is too old for the cluster, so the others ignore it. No node says this of itself.</summary>
    Outdated = 15,
}
