using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Validation;

/// <summary>Validates the hosts of nodes and the preferred leaders.</summary>
internal static class PlacementRules
{
    private const string Acceptors = "spec.placement.acceptorNodes";
    private const string Learners = "spec.placement.learnerNodes";
    private const string Leaders = "spec.preferredLeaders";

    internal const string LeadersRule =
        $"{Leaders} must list only existing nodes with the proposer role: proposers, or acceptors in the Combined layout.";

    public static void Check(ClusterSpec spec, FindingList findings)
    {
        CheckCount(Acceptors, spec.Placement.AcceptorNodes, "spec.acceptors.replicas", spec.Acceptors.Replicas, findings);
        var learners = spec.Learners.Replicas ?? spec.Placement.LearnerNodes.Count;
        CheckCount(Learners, spec.Placement.LearnerNodes, "spec.learners.replicas", learners, findings);
        CheckPreferredLeaders(spec, findings);
        var repeated = spec.Placement.AcceptorNodes.GroupBy(host => host, StringComparer.Ordinal).Where(group => group.Count() > 1);
        foreach (var host in repeated.Select(group => group.Key))
        {
            if (spec.Placement.AcceptorSpread == Spread.Required)
            {
                findings.AddError(
                    "acceptor-hosts",
                    Acceptors,
                    $"{Acceptors} must not repeat a host when spec.placement.acceptorSpread is Required. '{host}' is repeated.",
                    "spec.placement.acceptorSpread");
            }
            else
            {
                findings.AddWarning(
                    "acceptor-hosts", Acceptors, $"{Acceptors} lists '{host}' more than once: losing that host loses several acceptors.");
            }
        }
    }

    private static void CheckPreferredLeaders(ClusterSpec spec, FindingList findings)
    {
        // The role after which the nodes that propose are named: proposer, or acceptor in the Combined layout (all roles in each node).
        var role = NodeNames.PodRoleOf(spec, NodeNames.Proposer);
        var proposers = Enumerable.Range(1, NodeNames.CountOf(spec, role)).Select(number => NodeNames.NameOf(role, number)).ToList();
        foreach (var unknown in spec.PreferredLeaders.Except(NodeSettings.WithSuccessors(spec, proposers)))
        {
            findings.AddError("preferred-leaders", Leaders,
                $"{LeadersRule} It lists {unknown}; choose from {string.Join(", ", proposers)}.",
                $"spec.{role}s.replicas");
        }
    }

    private static void CheckCount(string path, IReadOnlyList<string> hosts, string replicasPath, int replicas, FindingList findings)
    {
        if (hosts.Count > 0 && hosts.Count != replicas)
        {
            findings.AddError("hosts-count", path,
                $"{path} must name one host for each node, {replicas} ({replicasPath}), or none. It names {hosts.Count}.",
                replicasPath);
        }
    }
}
