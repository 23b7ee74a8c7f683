using k8s.Models;
using Paxos.Node.Protos;

namespace Paxos.Operator.Planning.Observing;

/// <summary>What this process of the operator knows of the request that starts an attempt.</summary>
public enum RequestState
{
    /// <summary>It may have been sent, also by an earlier process, so it is never sent again.</summary>
    Unknown,
    Unsent,
    Accepted,
    Refused,
}

/// <param name="Refusal">The replica's reason, if it has refused.</param>
public readonly record struct SwitchoverRequest(RequestState State, string Refusal = "");

/// <param name="Replica">A linearizable status; null if it was not read.</param>
/// <param name="Etcd">The StatefulSet that the spec names; null if there is none.</param>
/// <param name="Failure">Why the status was not read.</param>
public sealed record SwitchoverEvidence(ReplicaInfo? Replica, V1StatefulSet? Etcd = null, string Failure = "no client node is ready")
{
    /// <summary>The pod that was asked.</summary>
    public string Pod { get; init; } = "";

    public SwitchoverRequest Request { get; init; }
}
