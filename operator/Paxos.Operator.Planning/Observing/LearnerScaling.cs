using k8s.Models;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// The number of learners for now. New ones are added at once. They are removed one by one, and only when the remaining ones have
/// everything that acceptors have trimmed: acceptors trim what some learners have in durable snapshots, and these may be the ones to
/// remove.
/// </summary>
/// <param name="Obstacle">Why there are still more than in the spec; empty if nothing prevents the removal.</param>
public sealed record LearnerScaling(int Replicas, string Obstacle)
{
    /// <summary>The learners that have no host, and for each of which there is one more than in the spec.</summary>
    public IReadOnlyList<string> Stranded { get; private init; } = [];

    internal static LearnerScaling Decide(PaxosCluster cluster, ObservedState observed, AcceptorMembership acceptors)
    {
        var listed = cluster.Spec.Learners.Replicas;
        var workload = new PodIdentity(cluster.Metadata.Name, NodeNames.Learner, 1).Workload;
        var current = observed.Find<V1StatefulSet>(workload)?.Spec?.Replicas ?? 0;

        // A learner's claim is tied to its name, and the operator deletes no data. So another one stands in, under the next name.
        var stranded = new List<string>();
        for (var number = 1; acceptors.Hosts.AreReplaced && number <= listed + stranded.Count && stranded.Count < listed; number++)
        {
            var learner = new PodIdentity(cluster.Metadata.Name, NodeNames.Learner, number);
            if (acceptors.Hosts.IsStranded(learner, isUrgent: acceptors.Layout.NeedsLearners))
            {
                stranded.Add(learner.Name);
            }
        }

        var desired = listed + stranded.Count;
        var obstacle = current <= desired ? "" : ObstacleTo(cluster, observed, acceptors.Layout, current);
        return new LearnerScaling(Math.Max(desired, obstacle.Length == 0 ? current - 1 : current), obstacle) { Stranded = stranded };
    }

    private static string ObstacleTo(PaxosCluster cluster, ObservedState observed, AcceptorLayout acceptors, int current)
    {
        var leaving = new PodIdentity(cluster.Metadata.Name, NodeNames.Learner, current + 1);
        if (observed.Pods.Any(pod => pod.Metadata.Name == leaving.Pod))
        {
            return $"{leaving.Name} is still stopping.";
        }

        var trimmedTo = 0L;
        foreach (var acceptor in acceptors.All.Where(identity => acceptors.Members.Contains(identity.Number)))
        {
            if (observed.ReportOf(acceptor.Name)?.Acceptor is not { } report)
            {
                return $"{acceptor.Name} does not report what it has trimmed.";
            }

            trimmedTo = Math.Max(trimmedTo, report.TrimmedTo);
        }

        foreach (var staying in PodIdentity.ForRole(cluster, NodeNames.Learner, current - 1))
        {
            if (observed.ReportOf(staying.Name) is not { Ready: true, Learner: { } learner })
            {
                return $"{staying.Name}, which stays, is not ready.";
            }

            if (learner.SnapshotSlot < trimmedTo)
            {
                return $"{staying.Name}, which stays, has a snapshot to slot {learner.SnapshotSlot}, and acceptors trimmed to slot "
                        + $"{trimmedTo}.";
            }
        }

        return "";
    }
}
