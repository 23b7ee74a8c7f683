namespace Paxos.Operator.Planning.Actions;

public enum SwitchoverCall
{
    Start,

    /// <summary>Tells the replica that etcd has stopped, which it cannot see: a deleted pod refuses no connection.</summary>
    Promote,
    Undo,
}

/// <summary>A call to the replica. The next pass sees whether it has taken effect.</summary>
public sealed record CallReplica(string Pod, SwitchoverCall Call) : PlannedAction(Reasons.SwitchoverRequested, $"Pod/{Pod}");
