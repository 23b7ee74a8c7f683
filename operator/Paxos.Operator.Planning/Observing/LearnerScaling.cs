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

    internal static LearnerScaling Decide(PaxosCluster cluster, ObservedState observed, AcceptorMembership acceptors, DateTimeOffset now)
    {
        // Learners that are acceptors too join and leave with those, so none is listed here.
        var listed = NodeNames.Roles(cluster).FirstOrDefault(nodes => nodes.Role == NodeNames.Learner).Replicas;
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
            return $"{silent} does not report what it has trimmed.";
        }

        var copies = new StoreCopies(observed, cluster.Status.FindUnreadySince() ?? now, now);
        return PodIdentity.ForRole(cluster, NodeNames.Learner, current - 1).Select(copies.FindLack).OfType<string>().FirstOrDefault("");
    }
}
