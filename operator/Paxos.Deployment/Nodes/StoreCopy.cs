namespace Paxos.Deployment.Nodes;

/// <summary>
/// How far a ready learner (a replica of the store) has the data on its disk. It is checked before another learner is removed: the
/// acceptors (voting members) delete, or trim, old log entries, after which only learners have that data. A slot is a log index.
/// </summary>
/// <param name="SnapshotSlot">The last slot in its newest durable snapshot.</param>
/// <param name="AppliedTo">The last slot in the log that follows the snapshot.</param>
public readonly record struct StoreCopy(long SnapshotSlot, long AppliedTo)
{
    /// <summary>
    /// The time after which a learner's log counts as durable. A learner does not fsync its log, but Linux writes dirty pages back within
    /// 35 seconds.
    /// </summary>
    public static readonly TimeSpan WritebackTime = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Whether this copy durably contains every slot that the acceptors have trimmed. A learner that caught up from the log takes no
    /// snapshot while the cluster is idle, so its log also counts once <see cref="WritebackTime"/> has passed.
    /// </summary>
    /// <param name="waited">How long the removal of another learner has waited while this learner was ready.</param>
    public bool Covers(long trimmedTo, TimeSpan waited) => SnapshotSlot >= trimmedTo || (AppliedTo >= trimmedTo && waited >= WritebackTime);
}
