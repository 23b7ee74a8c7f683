namespace Paxos.Operator.Api.Nodes;

/// <summary>A ready learner's copy of the store. Acceptors trim old slots, so these copies are the only complete ones.</summary>
/// <param name="SnapshotSlot">The last slot in its newest durable snapshot.</param>
/// <param name="AppliedTo">The last slot in the log that follows the snapshot.</param>
public readonly record struct StoreCopy(long SnapshotSlot, long AppliedTo)
{
    /// <summary>A learner does not sync its log, and Linux writes dirty pages back within 35 seconds.</summary>
    public static readonly TimeSpan WritebackTime = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Whether this copy durably contains every slot that the acceptors have trimmed. A learner that caught up from the log takes no
    /// snapshot while the cluster is idle, so its log also counts once <see cref="WritebackTime"/> has passed.
    /// </summary>
    /// <param name="waited">How long the removal of another learner has waited while this learner was ready.</param>
    public bool Covers(long trimmedTo, TimeSpan waited) => SnapshotSlot >= trimmedTo || (AppliedTo >= trimmedTo && waited >= WritebackTime);
}
