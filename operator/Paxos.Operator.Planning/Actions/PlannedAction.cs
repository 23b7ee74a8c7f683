using k8s;
using k8s.Models;
using Paxos.Deployment.Access;
using Paxos.Deployment.Quotas;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Actions;

/// <summary>A step of a plan. Steps do not depend on each other, so the others continue when one fails.</summary>
/// <param name="Reason">Why, as one of <see cref="Reasons"/>. It is also the reason of the event.</param>
/// <param name="Subject">The changed object, such as <c>Pod/orders-learner-1</c>.</param>
public abstract record PlannedAction(string Reason, string Subject)
{
    /// <summary>Returns the action, its object and its reason, for logs and tests' golden files.</summary>
    public sealed override string ToString() => $"{GetType().Name} {Subject} ({Reason})";
}

/// <summary>Writes a whole object by server-side apply.</summary>
/// <param name="IsNew">
/// Whether it does not exist yet. If there is an object with this name after all, it must belong to the cluster, or it is not overwritten.
/// </param>
public sealed record ApplyObject(IKubernetesObject<V1ObjectMeta> Target, bool IsNew, string Reason)
    : PlannedAction(Reason, Repair.SubjectOf(Target));

/// <summary>Makes a disk larger by applying its claim (PVC) with the new size. The storage class may reject that.</summary>
/// <param name="Target">The claim with its new size.</param>
public sealed record GrowClaim(V1PersistentVolumeClaim Target, string Reason)
    : PlannedAction(Reason, Repair.SubjectOf(Target))
{
    /// <summary>Returns the message for a request that the API server has refused.</summary>
    public string DescribeRefusal(string cause) =>
        $"The claim {Target.Metadata.Name} of the storage class '{Target.Spec.StorageClassName}' cannot grow to "
            + $"{Target.Spec.Resources.Requests["storage"]}: {cause.TrimEnd('.')}.{AdviseOnRefusal(cause)}";

    /// <summary>Returns the sentence that follows the API server's reason to refuse a larger claim; empty for an unknown reason.</summary>
    private static string AdviseOnRefusal(string cause)
    {
        (string Words, string Advice)[] known =
        [
            ("exceeded quota", " Raise that ResourceQuota, or take the size back."),
            ("maximum storage usage", " Raise the namespace's LimitRange, or take the size back."),
            ("support resize", " The class needs allowVolumeExpansion: true."),
        ];
        return Array.Find(known, entry => cause.Contains(entry.Words, StringComparison.Ordinal)).Advice ?? "";
    }
}

/// <summary>Deletes an object that the spec does not need any more, if it has not changed.</summary>
/// <param name="Target">The object as it was read.</param>
public sealed record DeleteObject(IKubernetesObject<V1ObjectMeta> Target, string Reason)
    : PlannedAction(Reason, Repair.SubjectOf(Target));

/// <summary>
/// Deletes a pod, so that its workload creates a new one with the desired template. Before the deletion, the cluster must be read again
/// without caches, and the new plan must still contain this action.
/// </summary>
public sealed record DeletePod(string Node, string Pod, string Uid, string Reason)
    : PlannedAction(Reason, $"Pod/{Pod}")
{
    /// <summary>Whether to force the deletion without waiting for the kubelet.</summary>
    public bool IsForced { get; init; }
}

/// <summary>Sets annotations of a running pod.</summary>
/// <param name="Patch">Has the version that was read, so that no later pod of that name is changed.</param>
public sealed record AnnotatePod(V1Pod Target, V1Pod Patch, string Reason) : PlannedAction(Reason, $"Pod/{Target.Metadata.Name}");

/// <summary>Requests the leading proposer to transfer its leadership.</summary>
/// <param name="Target">The node that should lead next.</param>
public sealed record RequestLeadershipTransfer(string Leader, string Pod, string Target, string Reason)
    : PlannedAction(Reason, $"Pod/{Pod}");

/// <summary>Changes users and roles, in this order.</summary>
/// <param name="Pod">The pod of a client node.</param>
public sealed record ChangeAccess(string Pod, IReadOnlyList<AccessChange> Changes) : PlannedAction(Reasons.UsersChanged, "spec.auth");

/// <summary>Changes the quotas of prefixes, in this order.</summary>
/// <param name="Pod">The pod of a client node.</param>
public sealed record ChangeQuotas(string Pod, IReadOnlyList<QuotaChange> Changes) : PlannedAction(Reasons.QuotasChanged, "spec.quotas");

/// <summary>A step in changing the acceptors. As for <see cref="DeletePod"/>, a plan made without caches must still contain it.</summary>
/// <param name="Message">The Kubernetes event text. It fully describes the step, so equal messages mean the same step.</param>
public abstract record AcceptorAction(string Reason, string Subject, string Message) : PlannedAction(Reason, Subject);

/// <summary>Creates a replacement claim for an acceptor. Its StatefulSet and pod then switch to that claim.</summary>
/// <param name="Cause">A sentence that describes what happened to the current claim.</param>
public sealed record ReplaceClaim(V1PersistentVolumeClaim Target, string Cause)
    : AcceptorAction(Reasons.DiskReplaced, Repair.SubjectOf(Target), $"{Cause} The empty claim {Target.Metadata.Name} replaces it.");

/// <summary>Labels a claim as retired, once the leader no longer needs its disk.</summary>
public sealed record RetireClaim(V1PersistentVolumeClaim Target) : AcceptorAction(
    Reasons.ClaimRetired,
    Repair.SubjectOf(Target),
    $"The claim {Target.Metadata.Name} is not needed any more: kubectl delete pvc {Target.Metadata.Name} -n {Target.Namespace()}.");

/// <summary>Deletes the StatefulSet and pod of an acceptor that has been removed from the membership.</summary>
public sealed record RemoveAcceptor(V1StatefulSet Target)
    : AcceptorAction(Reasons.AcceptorRemoved, $"StatefulSet/{Target.Metadata.Name}", $"Deleted StatefulSet/{Target.Metadata.Name}.");

/// <summary>
/// Requests a membership change from the leader. The request includes the expected epoch (membership version), so repeating it is safe.
/// </summary>
/// <param name="Pod">The leader's pod.</param>
/// <param name="Names">All acceptors afterwards.</param>
/// <param name="Replace">The existing members whose old disk is replaced by a new, empty one.</param>
public sealed record ChangeAcceptors(string Pod, long FromEpoch, IReadOnlyList<string> Names, IReadOnlyList<string> Replace)
    : AcceptorAction(
        Reasons.AcceptorsChanged,
        string.Join(',', Names),
        $"The acceptors of epoch {FromEpoch + 1} are "
            + $"{string.Join(", ", Names.Select(name => Replace.Contains(name) ? $"{name} with a new disk" : name))}.");
