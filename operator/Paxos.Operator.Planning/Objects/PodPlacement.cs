using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds the rules that assign pods to hosts.</summary>
internal static class PodPlacement
{
    private const string HostLabel = "kubernetes.io/hostname";
    private const string ZoneLabel = "topology.kubernetes.io/zone";

    /// <summary>More hosts than Kubernetes supports. With fewer domains than its minDomains, a spread allows one pod in each.</summary>
    private const int MoreThanAllHosts = 100_000;

    public static OrderedDictionary<string, string>? BuildSelector(PaxosCluster cluster, PodExtras extras) =>
        ClusterLabels.Merge(cluster.Spec.Placement.NodeSelector, extras.NodeSelector) is { Count: > 0 } selector ? selector : null;

    /// <summary>
    /// Returns the host that the spec assigns to an acceptor, or null. A replacement acceptor has its predecessor's position in that list.
    /// </summary>
    public static string? HostOf(PaxosCluster cluster, int number) =>
        cluster.Spec.Placement.AcceptorNodes.ElementAtOrDefault(AcceptorNumbers.PositionOf(number) - 1);

    /// <summary>Returns the host that an acceptor's StatefulSet is bound to; null if there is none.</summary>
    public static string? HostOf(V1StatefulSet? workload) =>
        workload?.Spec?.Template?.Spec?.Affinity?.NodeAffinity?.RequiredDuringSchedulingIgnoredDuringExecution?.NodeSelectorTerms
            is [{ MatchExpressions: [.., { Key: HostLabel, OperatorProperty: "In", Values: [var host] }] }, ..] ? host : null;

    /// <summary>
    /// Keeps a replacement acceptor off the hosts of all other acceptors. Kubernetes may not know yet that the old host is lost, and
    /// rebooting one of three hosts must not permanently put two acceptors on another.
    /// </summary>
    /// <remarks>
    /// A required anti-affinity would also keep the other acceptors off the successor's host, even one whose volume is there. And GKE
    /// Autopilot refuses it below 500m of CPU. A spread constraint does neither.
    /// </remarks>
    /// <param name="move">
    /// Not null if only the storage class changes. That needs no spare host: the successor stays near its predecessor, so that the
    /// acceptors end up spread as they were.
    /// </param>
    public static void PlaceSuccessor(PaxosCluster cluster, V1PodSpec pod, ClassMove? move)
    {
        var affinity = pod.Affinity;
        var apart = SpreadOverHosts(cluster, NodeNames.Acceptor);
        apart.MinDomains = MoreThanAllHosts;
        if (move is not null)
        {
            var predecessor = AcceptorNumbers.NameOf(move.Number);
            apart.LabelSelector.MatchExpressions = [new() { Key = ClusterLabels.Node, OperatorProperty = "NotIn", Values = [predecessor] }];
            var selector = new V1LabelSelector { MatchLabels = ObjectMetadata.Selector(cluster, NodeNames.Acceptor, predecessor) };
            var near = new[] { cluster.Spec.Placement.TopologyKey, ZoneLabel }.Distinct().Select(key =>
                new V1WeightedPodAffinityTerm { Weight = 100, PodAffinityTerm = new() { TopologyKey = key, LabelSelector = selector } });
            affinity.PodAffinity ??= new V1PodAffinity();
            affinity.PodAffinity.PreferredDuringSchedulingIgnoredDuringExecution =
                [.. affinity.PodAffinity.PreferredDuringSchedulingIgnoredDuringExecution ?? [], .. near];
        }

        if (move?.HasOwnHost != false)
        {
            RequireSpread(pod, apart);
        }
    }

    /// <summary>Returns the constraint that a pod goes to a host with the fewest of its role. Tainted hosts do not count.</summary>
    public static V1TopologySpreadConstraint SpreadOverHosts(PaxosCluster cluster, string role)
    {
        var constraint = SpreadEvenly(cluster, role, HostLabel, Spread.Required);
        constraint.NodeTaintsPolicy = "Honor";
        return constraint;
    }

    public static void RequireSpread(V1PodSpec pod, V1TopologySpreadConstraint constraint) =>
        pod.TopologySpreadConstraints = [.. pod.TopologySpreadConstraints ?? [], constraint];

    /// <summary>Returns the spec's affinity, plus the node's host constraints and, for acceptors, pod anti-affinity.</summary>
    public static V1Affinity? BuildAffinity(PaxosCluster cluster, PodIdentity identity, PodExtras extras)
    {
        var placement = cluster.Spec.Placement;
        IReadOnlyList<string> hosts = identity.Role switch
        {
            NodeNames.Acceptor when identity.Host is { } host => [host],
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
            affinity.PodAntiAffinity = AddAntiAffinity(cluster, affinity.PodAntiAffinity ?? new V1PodAntiAffinity());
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
            constraints.Add(SpreadEvenly(cluster, identity.Role, cluster.Spec.Placement.TopologyKey, Spread.Preferred));
        }

        if (cluster.Spec.Placement.ZoneSpread is { } zoneSpread)
        {
            constraints.Add(SpreadEvenly(cluster, identity.Role, ZoneLabel, zoneSpread));
        }

        return constraints.Count == 0 ? null : constraints;
    }

    private static V1TopologySpreadConstraint SpreadEvenly(
        PaxosCluster cluster, string role, string topologyKey, Spread spread) => new()
        {
            MaxSkew = 1,
            TopologyKey = topologyKey,
            WhenUnsatisfiable = spread == Spread.Required ? "DoNotSchedule" : "ScheduleAnyway",
            LabelSelector = new V1LabelSelector { MatchLabels = ObjectMetadata.Selector(cluster, role) },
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

    private static V1PodAffinityTerm AcceptorAffinityTerm(PaxosCluster cluster, string topologyKey) => new()
    {
        TopologyKey = topologyKey,
        LabelSelector = new V1LabelSelector { MatchLabels = ObjectMetadata.Selector(cluster, NodeNames.Acceptor) },
    };

    private static V1PodAntiAffinity AddAntiAffinity(PaxosCluster cluster, V1PodAntiAffinity affinity)
    {
        var term = AcceptorAffinityTerm(cluster, cluster.Spec.Placement.TopologyKey);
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
