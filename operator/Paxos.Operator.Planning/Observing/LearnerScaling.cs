using k8s.Models;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Decides how many learners to run now. Scaling up is immediate. Scaling down removes one at a time, and only when the remaining learners
/// have every slot that the acceptors have trimmed, because a departing learner may hold the only snapshot of them.
/// </summary>
/// <param name="Obstacle">Why there are still more than in the spec; empty if nothing prevents the removal.</param>
public sealed record LearnerScaling(int Replicas, string Obstacle)
{
    /// <summary>The learners without a usable host. One extra learner runs for each.</summary>
    public IReadOnlyList<string> Stranded { get; private init; } = [];

    internal static LearnerScaling Decide(PaxosCluster cluster, ObservedState observed, AcceptorMembership acceptors, DateTimeOffset now)
    {
        // In the Combined layout, learners join and leave as acceptors, so none is listed here.
        var listed = NodeNames.Roles(cluster).FirstOrDefault(nodes => nodes.Role == NodeNames.Learner).Replicas;
        var workload = new PodIdentity(cluster.Metadata.Name, NodeNames.Learner, 1).Workload;
        var current = observed.Find<V1StatefulSet>(workload)?.Spec?.Replicas ?? 0;

        // A learner's claim is tied to its name, and the operator deletes no data. So a temporary learner replaces it, under the next name.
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
        var obstacle = current <= desired ? "" : ObstacleTo(cluster, observed, acceptors.Layout, current, now);
        return new LearnerScaling(Math.Max(desired, obstacle.Length == 0 ? current - 1 : current), obstacle) { Stranded = stranded };
    }

    private static string ObstacleTo(
        PaxosCluster cluster, ObservedState observed, AcceptorLayout acceptors, int current, DateTimeOffset now)
    {
        var leaving = new PodIdentity(cluster.Metadata.Name, NodeNames.Learner, current + 1);
        if (observed.Pods.Any(pod => pod.Metadata.Name == leaving.Pod))
        {
            return $"{leaving.Name} is still stopping.";
        }

        var members = acceptors.Members.Select(AcceptorNumbers.NameOf);
        if (members.FirstOrDefault(name => observed.ReportOf(name)?.Acceptor is null) is { } silent)
        {
            return $"{silent} has not reported how far it has trimmed its log.";
        }

        var copies = new StoreCopies(observed, cluster.Status.FindUnreadySince() ?? now, now);
        return PodIdentity.ForRole(cluster, NodeNames.Learner, current - 1)
            .Select(copies.FindCopyProblem).OfType<string>().FirstOrDefault("");
    }
}
