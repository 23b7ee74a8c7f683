using k8s.Models;
using Paxos.Node.Protos;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Planning.Switching;

internal enum SwitchoverCall
{
    Start,

    /// <summary>Tells the replica that etcd has stopped, which it cannot see: a deleted pod refuses no connection.</summary>
    Promote,
    Undo,
}

/// <summary>What this process of the operator knows of the request that starts an attempt.</summary>
internal enum RequestState
{
    /// <summary>It may have been sent, also by an earlier process, so it is never sent again.</summary>
    Unknown,
    Unsent,
    Accepted,
    Refused,
}

/// <param name="Refusal">The replica's reason, if it has refused.</param>
internal readonly record struct SwitchoverRequest(RequestState State, string Refusal = "");

/// <summary>A call to the replica. The next pass sees whether it has taken effect.</summary>
internal sealed record CallReplica(string Pod, SwitchoverCall Call) : PlannedAction(Reasons.SwitchoverRequested, $"Pod/{Pod}");

/// <param name="Condition">Null while no switchover is asked for.</param>
internal sealed record SwitchoverStep(StatusCondition? Condition, params IReadOnlyList<PlannedAction> Actions);

/// <param name="Replica">A linearizable status; null if it was not read.</param>
/// <param name="Etcd">The StatefulSet that the spec names; null if there is none.</param>
/// <param name="Failure">Why the status was not read.</param>
internal sealed record SwitchoverEvidence(ReplicaInfo? Replica, V1StatefulSet? Etcd = null, string Failure = "no client node is ready")
{
    /// <summary>The pod that was asked.</summary>
    public string Pod { get; init; } = "";

    public SwitchoverRequest Request { get; init; }
}
