using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Whether the store accepts writes. The conditions Ready, QuorumAvailable and Degraded follow from this verdict.</summary>
/// <param name="AcceptsWrites">Null while too few nodes respond to the operator to know.</param>
internal sealed record Availability(bool? AcceptsWrites, string Reason, string Message)
{
    public const string NetworkAdvice =
        "Let the operator's pods connect to port 8000 of the cluster's pods: check network policies, the service mesh's "
        + "strict mTLS and firewalls. No running pod is replaced until then.";

    /// <summary>The roles that a write needs beside a leader and a quorum. Client nodes depend on learners, so those come first.</summary>
    private static readonly string[] ServingRoles = [NodeNames.Learner, NodeNames.Client];

    /// <summary>The nodes whose absence causes the outage.</summary>
    public IReadOnlyList<NodeView> Missing { get; private init; } = [];

    public static Availability Of(ClusterView view)
    {
        var result = Evaluate(view);
        var isAlarm = result.Reason is Reasons.StoreFull or Reasons.StoreCorrupt;

        // A cluster that has never been available is reported as still forming, not as an outage.
        return result.AcceptsWrites == false && !isAlarm && !view.Cluster.Status.HasServed()
            ? result with { Reason = Reasons.NotFormed }
            : result;
    }

    private static Availability Evaluate(ClusterView view)
    {
        var voting = view.Acceptors.Count(node => node.IsVoting);
        var counts = $"{voting} of {view.Acceptors.Count()} acceptors vote; {view.Majority} are needed";
        if (voting + view.Acceptors.Count(IsUnreachable) < view.Majority)
        {
            var reason = view.Acceptors.Any(node => CapacityRule.IsOutOfMemory(view, node)) ? Reasons.OutOfMemory : Reasons.QuorumLost;
            return new(false, reason, $"{counts}.") { Missing = [.. view.Acceptors.Where(node => !node.IsVoting)] };
        }

        // A proposer needs a learner to become leader, so learners that are down are listed as causes too.
        if (view.Leader is null && !view.OfRole(NodeNames.Proposer).Any(IsUnreachable))
        {
            return new(false, Reasons.NoLeader, $"{counts}, and no proposer leads.")
            {
                Missing = [.. view.OfRole(NodeNames.Learner).Union(view.OfRole(NodeNames.Proposer)).Where(node => !node.IsResponding)],
            };
        }

        // Check the pods as well as the leader's report: the leader learns of a failure by gossip, seconds later than Kubernetes.
        var rejectionReason = ServiceRule.FindReason(view);
        if (ServingRoles.FirstOrDefault(role => !view.OfRole(role).Any(node => ReportsReady(node) || IsUnreachable(node)))
            is { } downRole)
        {
            return new(false, rejectionReason ?? Reasons.NotServing, $"{counts}, and no {downRole} is ready.")
            {
                Missing = [.. view.OfRole(downRole)],
            };
        }

        if (rejectionReason is not null)
        {
            return new(false, rejectionReason, $"{counts}.");
        }

        return voting >= view.Majority && view.Leader is not null
            ? new(true, Reasons.QuorumHealthy, $"{counts}.")
            : new(null, Reasons.NodeNotHeard, $"{voting} of {view.Acceptors.Count()} acceptors report to the operator that they vote, and "
                + $"{(view.Leader is null ? "no" : "one")} proposer reports that it leads. The nodes that do not respond are Ready in "
                + $"Kubernetes. {NetworkAdvice}");
    }

    private static bool ReportsReady(NodeView node) => node is { IsRunning: true, Report.Ready: true };

    private static bool IsUnreachable(NodeView node) => node is { IsMember: true, IsPodReady: true, IsResponding: false };
}
