using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Decides how many learners to run now. Scaling up is immediate. Scaling down removes one at a time, and only when the remaining learners
/// have every slot that the acceptors have trimmed, because a departing learner may hold the only snapshot of them.
/// </summary>
/// <remarks>
/// Unlike etcd's learners, these are the only nodes that hold the key-value store. Acceptors, the voting members, store just the log, and
/// discard (trim) its old entries (slots). For another storage class, a learner with the next number is added, and then the first one
/// is removed, so there are never fewer copies.
/// </remarks>
/// <param name="Obstacle">What blocks a scale-down; empty if nothing does.</param>
public sealed record LearnerScaling(int Replicas, string Obstacle)
{
    /// <summary>The learners without a usable host. One extra learner runs for each.</summary>
    public IReadOnlyList<string> Stranded { get; private init; } = [];

    /// <summary>The number of the first learner.</summary>
    internal int First { get; private init; } = 1;

    /// <summary>The learner that is added for another storage class as soon as it has a claim of that class.</summary>
    internal PodIdentity? Next { get; private init; }

    /// <summary>Returns the number of the first learner so far. The claims have it too, because they outlive the resource.</summary>
    internal static int FindFirst(PaxosCluster cluster, ObservedState observed, RecoveryRecord? recovery) => observed.Objects
        .OfType<V1PersistentVolumeClaim>()
        .Select(claim => AcceptorNumbers.ParseAfter("", claim.GetAnnotation(ObjectMetadata.FirstLearnerAnnotation)))
        .Concat([WorkloadOf(cluster, observed)?.Ordinals?.Start, recovery?.FirstLearner])
        .Max() ?? 1;

    internal static LearnerScaling Decide(PaxosCluster cluster, ObservedState observed, AcceptorMembership acceptors, DateTimeOffset now)
    {
        // Zero in the Combined layout, where learners run in the acceptors' pods and scale with them.
        var specCount = NodeNames.Roles(cluster).FirstOrDefault(nodes => nodes.Role == NodeNames.Learner).Replicas;
        var first = acceptors.Layout.FirstLearner;
        if (acceptors.Layout.Recovery is { MountsClaim: true })
        {
            // Learners share a pod template, and only one pod can mount the survivor's volume.
            return new LearnerScaling(Math.Min(specCount, 1), "") { First = first };
        }

        var workload = WorkloadOf(cluster, observed);
        var current = (workload?.Ordinals?.Start ?? 1) + (workload?.Replicas ?? 0) - first;
        var stranded = FindStranded(cluster, acceptors, specCount);
        var desired = specCount + stranded.Count;
        var next = stranded.Count == 0 && IsClassDue(cluster, observed, acceptors, desired) ? LearnerOf(cluster, first + desired) : null;

        // Without its claim, the StatefulSet would create one from its template, whose class cannot change.
        var isMoving = next is not null && current <= desired + 1
            && observed.Find<V1PersistentVolumeClaim>(next.Claim!) is { Metadata.DeletionTimestamp: null } claim
            && !Claims.HasOtherClass(claim, cluster.Spec.Learners.Storage);
        var scaling = new LearnerScaling(isMoving ? desired + 1 : desired, "") { Stranded = stranded, First = first, Next = next };
        if (current <= desired)
        {
            return scaling;
        }

        var smaller = scaling with { Replicas = current - 1, First = isMoving ? first + 1 : first };
        var stopping = new[] { first - 1, first + current }.Select(number => LearnerOf(cluster, number))
            .FirstOrDefault(learner => observed.FindPod(learner.Pod) is not null);
        var blocker = stopping is null
            ? FindRemovalBlocker(cluster, observed, acceptors.Layout, smaller, now)
            : $"{stopping.Name} is still stopping.";
        return blocker.Length == 0 ? smaller : scaling with { Replicas = current, Obstacle = blocker };
    }

    private static PodIdentity LearnerOf(PaxosCluster cluster, int number) => PodIdentity.Of(cluster, NodeNames.Learner, number);

    private static V1StatefulSetSpec? WorkloadOf(PaxosCluster cluster, ObservedState observed) =>
        observed.Find<V1StatefulSet>(LearnerOf(cluster, 1).Workload)?.Spec;

    // A learner's PVC is tied to its name, and the operator deletes no data. So a learner on a lost host cannot move, and a temporary
    // learner with the next number is added instead.
    private static List<string> FindStranded(PaxosCluster cluster, AcceptorMembership acceptors, int specCount)
    {
        var stranded = new List<string>();
        for (var index = 0; acceptors.Hosts.AreReplaced && index < specCount + stranded.Count && stranded.Count < specCount; index++)
        {
            var learner = LearnerOf(cluster, acceptors.Layout.FirstLearner + index);
            if (acceptors.Hosts.IsStranded(learner, isUrgent: acceptors.Layout.NeedsLearners))
            {
                stranded.Add(learner.Name);
            }
        }

        return stranded;
    }

    // Learners move after the acceptors, whose changes need their snapshots.
    private static bool IsClassDue(PaxosCluster cluster, ObservedState observed, AcceptorMembership acceptors, int count) =>
        acceptors is { CanChange: true, Layout.NeedsLearners: false }
        && !acceptors.Layout.Members.Any(
            number => Claims.HasOtherClass(acceptors.Objects.NewestClaimOf(number)?.Claim, cluster.Spec.Acceptors.Storage))
        && PodIdentity.ForRole(cluster, NodeNames.Learner, count, acceptors.Layout.FirstLearner)
            .Select(learner => observed.Find<V1PersistentVolumeClaim>(learner.Claim!))
            .Any(claim => claim?.Status?.Phase == "Bound" && Claims.HasOtherClass(claim, cluster.Spec.Learners.Storage));

    private static string FindRemovalBlocker(
        PaxosCluster cluster, ObservedState observed, AcceptorLayout acceptors, LearnerScaling remaining, DateTimeOffset now)
    {
        if (!observed.AwaitsData.IsNo)
        {
            return observed.AwaitsData.IsYes
                ? "the cluster has not finished its restore or its copy."
                : "no client node reports whether a restore or a copy is under way.";
        }

        var members = acceptors.Members.Select(AcceptorNumbers.NameOf);
        if (members.FirstOrDefault(name => observed.ReportOf(name)?.Acceptor is null) is { } unresponsive)
        {
            return $"{unresponsive} has not reported how far it has trimmed its log.";
        }

        var copies = new StoreCopies(observed, cluster.Status.FindUnreadySince() ?? now, now);
        return PodIdentity.ForRole(cluster, NodeNames.Learner, remaining.Replicas, remaining.First)
            .Select(copies.FindCopyProblem).OfType<string>().FirstOrDefault("");
    }
}
