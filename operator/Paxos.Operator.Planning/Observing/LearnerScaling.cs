using k8s.Models;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Decides how many learners to run now. Scaling up is immediate. Scaling down removes one at a time, and only when the remaining learners
/// have every slot that the acceptors have trimmed, because a departing learner may hold the only snapshot of them.
/// </summary>
/// <remarks>
/// Unlike etcd's learners, these are the only nodes that hold the key-value store. Acceptors, the voting members, store just the log, and
/// discard (trim) its old entries (slots).
/// </remarks>
/// <param name="Obstacle">What blocks a scale-down; empty if nothing does.</param>
public sealed record LearnerScaling(int Replicas, string Obstacle)
{
    /// <summary>The learners without a usable host. One extra learner runs for each.</summary>
    public IReadOnlyList<string> Stranded { get; private init; } = [];

    internal static LearnerScaling Decide(PaxosCluster cluster, ObservedState observed, AcceptorMembership acceptors, DateTimeOffset now)
    {
        // Zero in the Combined layout, where learners run in the acceptors' pods and scale with them.
        var specCount = NodeNames.Roles(cluster).FirstOrDefault(nodes => nodes.Role == NodeNames.Learner).Replicas;
        var workload = new PodIdentity(cluster.Metadata.Name, NodeNames.Learner, 1).Workload;
        var current = observed.Find<V1StatefulSet>(workload)?.Spec?.Replicas ?? 0;

        // A learner's PVC is tied to its name, and the operator deletes no data. So a learner on a lost host cannot move, and a temporary
        // learner with the next number is added instead.
        var stranded = new List<string>();
        for (var number = 1; acceptors.Hosts.AreReplaced && number <= specCount + stranded.Count && stranded.Count < specCount; number++)
        {
            var learner = new PodIdentity(cluster.Metadata.Name, NodeNames.Learner, number);
            if (acceptors.Hosts.IsStranded(learner, isUrgent: acceptors.Layout.NeedsLearners))
            {
                stranded.Add(learner.Name);
            }
        }

        var desired = specCount + stranded.Count;
        var blocker = current <= desired ? "" : FindRemovalBlocker(cluster, observed, acceptors.Layout, current, now);
        return new LearnerScaling(Math.Max(desired, blocker.Length == 0 ? current - 1 : current), blocker) { Stranded = stranded };
    }

    private static string FindRemovalBlocker(
        PaxosCluster cluster, ObservedState observed, AcceptorLayout acceptors, int current, DateTimeOffset now)
    {
        var leaving = new PodIdentity(cluster.Metadata.Name, NodeNames.Learner, current + 1);
        if (observed.Pods.Any(pod => pod.Metadata.Name == leaving.Pod))
        {
            return $"{leaving.Name} is still stopping.";
        }

        if (observed.AwaitsData)
        {
            return "the cluster has not finished its restore or its copy.";
        }

        var members = acceptors.Members.Select(AcceptorNumbers.NameOf);
        if (members.FirstOrDefault(name => observed.ReportOf(name)?.Acceptor is null) is { } unresponsive)
        {
            return $"{unresponsive} has not reported how far it has trimmed its log.";
        }

        var copies = new StoreCopies(observed, cluster.Status.FindUnreadySince() ?? now, now);
        return PodIdentity.ForRole(cluster, NodeNames.Learner, current - 1)
            .Select(copies.FindCopyProblem).OfType<string>().FirstOrDefault("");
    }
}
