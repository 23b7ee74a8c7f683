using k8s.Models;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds the rules that assign pods to hosts.</summary>
internal static class PodPlacement
{
    private const string HostLabel = "kubernetes.io/hostname";
    private const string ZoneLabel = "topology.kubernetes.io/zone";

    public static OrderedDictionary<string, string>? BuildSelector(PaxosCluster cluster, PodExtras extras) =>
        ClusterLabels.Merge(cluster.Spec.Placement.NodeSelector, extras.NodeSelector) is { Count: > 0 } selector ? selector : null;

    /// <summary>Returns the affinity of the resource, with the node's hosts and, for acceptors, the distance from each other.</summary>
    public static V1Affinity? BuildAffinity(PaxosCluster cluster, PodIdentity identity, PodExtras extras)
    {
        var placement = cluster.Spec.Placement;
        IReadOnlyList<string> hosts = identity.Role switch
        {
            NodeNames.Acceptor when placement.AcceptorNodes.Count > 0 => [placement.AcceptorNodes[identity.Number - 1]],
            NodeNames.Learner => placement.LearnerNodes,
            _ => [],
        };
        var affinity = extras.Affinity ?? new V1Affinity();
        if (hosts.Count > 0)
        {
            affinity.NodeAffinity = BindToHosts(affinity.NodeAffinity ?? new V1NodeAffinity(), hosts);
        }

        if (identity.IsAcceptor)
        {
            affinity.PodAntiAffinity = KeepApart(cluster, affinity.PodAntiAffinity ?? new V1PodAntiAffinity());
        }

        return affinity is { NodeAffinity: null, PodAffinity: null, PodAntiAffinity: null } ? null : affinity;
    }

    /// <summary>
    /// Returns the constraints that spread the nodes of a role over hosts and zones. Acceptors have an anti-affinity for hosts instead.
    /// </summary>
    public static List<V1TopologySpreadConstraint>? BuildSpread(PaxosCluster cluster, PodIdentity identity)
    {
        var constraints = new List<V1TopologySpreadConstraint>();
        if (!identity.IsAcceptor)
        {
            constraints.Add(SpreadEvenly(cluster, identity, cluster.Spec.Placement.TopologyKey, Spread.Preferred));
        }

        if (cluster.Spec.Placement.ZoneSpread is { } zones)
        {
            constraints.Add(SpreadEvenly(cluster, identity, ZoneLabel, zones));
        }

        return constraints.Count == 0 ? null : constraints;
    }

    private static V1TopologySpreadConstraint SpreadEvenly(
        PaxosCluster cluster, PodIdentity identity, string topologyKey, Spread spread) => new()
        {
            MaxSkew = 1,
            TopologyKey = topologyKey,
            WhenUnsatisfiable = spread == Spread.Required ? "DoNotSchedule" : "ScheduleAnyway",
            LabelSelector = new V1LabelSelector { MatchLabels = ObjectMetadata.Selector(cluster, identity.Role) },
        };

    // A host has to match only one of the terms, so each of them must name the node's hosts.
    private static V1NodeAffinity BindToHosts(V1NodeAffinity affinity, IReadOnlyList<string> hosts)
    {
        affinity.RequiredDuringSchedulingIgnoredDuringExecution ??= new V1NodeSelector { NodeSelectorTerms = [new V1NodeSelectorTerm()] };
        foreach (var term in affinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms)
        {
            term.MatchExpressions =
            [
                .. term.MatchExpressions ?? [],
                new() { Key = HostLabel, OperatorProperty = "In", Values = [.. hosts.Distinct()] },
            ];
        }

        return affinity;
    }

    private static V1PodAntiAffinity KeepApart(PaxosCluster cluster, V1PodAntiAffinity affinity)
    {
        var term = new V1PodAffinityTerm
        {
            TopologyKey = cluster.Spec.Placement.TopologyKey,
            LabelSelector = new V1LabelSelector { MatchLabels = ObjectMetadata.Selector(cluster, NodeNames.Acceptor) },
        };
        if (cluster.Spec.Placement.AcceptorSpread == Spread.Required)
        {
            affinity.RequiredDuringSchedulingIgnoredDuringExecution =
                [.. affinity.RequiredDuringSchedulingIgnoredDuringExecution ?? [], term];
        }
        else
        {
            affinity.PreferredDuringSchedulingIgnoredDuringExecution =
            [
                .. affinity.PreferredDuringSchedulingIgnoredDuringExecution ?? [],
                new V1WeightedPodAffinityTerm { Weight = 100, PodAffinityTerm = term },
            ];
        }

        return affinity;
    }
}
