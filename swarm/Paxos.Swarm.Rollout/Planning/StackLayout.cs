using Paxos.Administration.Failures;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>
/// Prevents a change of a stack's layout: Separate (one role per node) or Combined (all roles in each node). Volumes outlive <c>docker
/// stack rm</c>, and nodes of the other layout would not find the store in them, so a host label also records the layout.
/// </summary>
internal static class StackLayout
{
    private static readonly string FirstLearner = NodeNames.NameOf(NodeNames.Learner, 1);

    /// <exception cref="CommandFailure">The stack or its volumes have a different layout than the resource.</exception>
    public static void Check(PaxosCluster cluster, StackObservation observed)
    {
        var name = cluster.Metadata.Name;
        var layout = cluster.Spec.Layout ?? NodeLayout.Separate;
        if (observed.Services.Any(service => !service.Roles.SequenceEqual(NodeNames.RolesOf(layout, service.Role))))
        {
            throw LayoutMismatch($"the stack '{name}' uses the other layout");
        }

        if (observed.Services.Count > 0)
        {
            return;
        }

        // Only the Separate layout has learners with their own placement labels and volumes.
        string[] otherLayoutLabels = cluster.Spec.IsCombined
            ? [LabelOf(name, isCombined: false), SwarmRules.PlacementLabel(cluster, FirstLearner)]
            : [LabelOf(name, isCombined: true)];
        foreach (var host in observed.Hosts.All)
        {
            if (otherLayoutLabels.FirstOrDefault(host.Labels.ContainsKey) is { } label)
            {
                throw LayoutMismatch(
                    $"the host {host.Name} is labelled as holding volumes of '{name}' in the other layout",
                    $" If you have deleted those volumes, run: docker node update --label-rm {label} {host.Id}");
            }
        }

        // Before 0.6.0, a stack that was placed by host names left no label.
        var volume = $"{name}_{FirstLearner}";
        if (cluster.Spec.IsCombined && observed.LocalVolumes.Contains(volume))
        {
            throw LayoutMismatch($"the volume {volume} on this host belongs to the other layout");
        }

        CommandFailure LayoutMismatch(string cause, string hint = "") =>
            CommandFailure.Rejected($"spec.layout is {layout}, but {cause}. {LayoutRules.ChangeRule}{hint}");
    }

    /// <summary>Labels the first learner's host with the layout, unless the learners' placement labels already show it.</summary>
    public static IEnumerable<LabelHost> Record(PaxosCluster cluster, StackPlan stack, SwarmHosts hosts)
    {
        var label = LabelOf(cluster.Metadata.Name, cluster.Spec.IsCombined);
        var needsLabel = cluster.Spec.IsCombined || cluster.Spec.Placement.LearnerNodes.Count > 0;
        return needsLabel && !hosts.All.Any(host => host.Labels.ContainsKey(label)) && FirstLearnerHost(stack, hosts) is { } first
            ? [new(first, [label])]
            : [];
    }

    /// <summary>Whether an earlier stack had its first learner on another host.</summary>
    public static bool IsRecordedElsewhere(PaxosCluster cluster, StackPlan stack, SwarmHosts hosts) => hosts.All.Any(host =>
        host.Labels.ContainsKey(LabelOf(cluster.Metadata.Name, cluster.Spec.IsCombined)) && host != FirstLearnerHost(stack, hosts));

    private static SwarmHost? FirstLearnerHost(StackPlan stack, SwarmHosts hosts) =>
        hosts.HolderOf(stack.Services.First(service => service.Roles.Contains(NodeNames.Learner)).Constraints);

    private static string LabelOf(string stack, bool isCombined) => isCombined ? $"{stack}.combined" : $"{stack}.separate";
}
