using k8s;
using k8s.Models;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Actions;

/// <summary>A step of a plan. Steps do not depend on each other, so the others continue when one fails.</summary>
/// <param name="Reason">Why, as one of <see cref="Reasons"/>. It is also the reason of the event.</param>
/// <param name="Subject">The changed object, such as <c>Pod/orders-learner-1</c>.</param>
public abstract record PlannedAction(string Reason, string Subject)
{
    /// <summary>Returns the action, its object and its reason, for logs and the reviewed plans of tests.</summary>
    public sealed override string ToString() => $"{GetType().Name} {Subject} ({Reason})";
}

/// <summary>Writes a whole object by server-side apply.</summary>
/// <param name="IsNew">
/// Whether it does not exist yet. If there is an object with this name after all, it must belong to the cluster, or it is not overwritten.
/// </param>
public sealed record ApplyObject(IKubernetesObject<V1ObjectMeta> Target, bool IsNew, string Reason)
    : PlannedAction(Reason, Repair.SubjectOf(Target));

/// <summary>Makes a disk larger by applying its claim with the new size. The storage class may reject that.</summary>
/// <param name="Target">The claim with its new size.</param>
public sealed record GrowClaim(V1PersistentVolumeClaim Target, string Reason)
    : PlannedAction(Reason, Repair.SubjectOf(Target));

/// <summary>Deletes an object that the spec does not need any more, if it has not changed.</summary>
/// <param name="Target">The object as it was read.</param>
public sealed record DeleteObject(IKubernetesObject<V1ObjectMeta> Target, string Reason)
    : PlannedAction(Reason, Repair.SubjectOf(Target));

/// <summary>
/// Deletes a pod, so that its workload creates a new one with the desired template. Before the deletion, the cluster must be read again
/// without caches, and the new plan must still contain this action.
/// </summary>
public sealed record DeletePod(string Node, string Pod, string Uid, string Reason)
    : PlannedAction(Reason, $"Pod/{Pod}");

/// <summary>Requests the leading proposer to transfer its leadership.</summary>
/// <param name="Target">The node that should lead next.</param>
public sealed record RequestLeadershipTransfer(string Leader, string Pod, string Target, string Reason)
    : PlannedAction(Reason, $"Pod/{Pod}");
