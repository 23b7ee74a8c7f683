using Paxos.Cli.Failures;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Api.Validation;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Keeps a stack in its layout. Volumes outlive <c>docker stack rm</c>, and nodes of the other layout would not find the store in them, so
/// a label of a host records the layout too.
/// </summary>
internal static class StackLayout
{
    /// <exception cref="CommandFailure">The stack or its volumes have another layout than the resource.</exception>
    public static void Check(PaxosCluster cluster, IReadOnlyList<StackService> services, SwarmHosts hosts)
    {
        var name = cluster.Metadata.Name;
        var wanted = cluster.Spec.Layout ?? NodeLayout.Separate;
        if (services.Any(service => !service.Roles.SequenceEqual(NodeNames.RolesOf(wanted, service.Role))))
        {
            throw CommandFailure.Rejected($"spec.layout is {wanted}, and the stack '{name}' has the other one. {LayoutRules.ChangeRule}");
        }

        // Only the Separate layout has learners with volumes of their own.
        var label = cluster.Spec.IsCombined ? SwarmRules.PlacementLabel(cluster, NodeNames.NameOf(NodeNames.Learner, 1)) : LabelOf(cluster);
        if (services.Count == 0 && hosts.All.FirstOrDefault(host => host.Labels.ContainsKey(label)) is { } marked)
        {
            throw CommandFailure.Rejected($"spec.layout is {wanted}, and the host {marked.Name} has had volumes of '{name}' in the other "
                + $"one. {LayoutRules.ChangeRule} If those volumes are deleted: docker node update --label-rm {label} {marked.Id}");
        }
    }

    public static async Task RecordAsync(
        DockerCli docker, PaxosCluster cluster, StackPlan stack, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        if (cluster.Spec.IsCombined && !hosts.All.Any(host => host.Labels.ContainsKey(LabelOf(cluster)))
            && AcceptorVolumes.HostOf(stack.Services[0], hosts) is { } first)
        {
            await docker.RunAsync(["node", "update", "--label-add", $"{LabelOf(cluster)}=true", first.Id], cancellationToken);
        }
    }

    private static string LabelOf(PaxosCluster cluster) => $"{cluster.Metadata.Name}.combined";
}
