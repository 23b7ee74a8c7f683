using Paxos.Administration.Failures;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Pins each node with a volume to one host, by a label or the host's name.</summary>
/// <param name="name">The cluster's name.</param>
internal sealed class PlacementLabels(SwarmHosts hosts, string name)
{
    private const string LabelSuffix = " == true";
    private const string HostPrefix = "node.hostname == ";

    private string ClusterLabelPrefix => $"{SwarmHost.LabelPrefix}{name}.";

    /// <summary>Rejects constraints that several hosts satisfy: on a host without its disk a node would start empty.</summary>
    /// <param name="constraints">The constraints of all services.</param>
    /// <exception cref="CommandFailure">Several hosts have the same label or name.</exception>
    public void Check(IEnumerable<string> constraints)
    {
        foreach (var constraint in constraints.Where(IsPlacement).Distinct())
        {
            SwarmHost[] matching = [.. hosts.All.Where(host => host.Satisfies([constraint]))];
            if (matching.Length > 1)
            {
                var rule = IsLabel(constraint)
                    ? $"The label {LabelOf(constraint)} must be on exactly one host, the one with the node's volume. On any other host the "
                        + "node would start with no data."
                    : $"The host name {constraint[HostPrefix.Length..]} must be unique, because it ties a node to its volume.";
                var hint = IsLabel(constraint)
                    ? "'docker volume ls' shows which host has the volume. Remove the label from the other one: docker node update "
                        + $"--label-rm {LabelOf(constraint)} HOST"
                    : "Rename one of the hosts, or omit spec.placement and use host labels.";
                throw CommandFailure.Rejected($"{rule} It is on {string.Join(" and ", matching.Select(host => host.ToString()))}. {hint}");
            }
        }
    }

    /// <summary>
    /// Checks the constraints, and plans missing labels in a swarm of one host. In a larger swarm only the user knows which host has which
    /// disk.
    /// </summary>
    /// <exception cref="CommandFailure">Labels or hosts are missing or exist twice, or a host fails a selector.</exception>
    public IEnumerable<LabelHost> Plan(StackPlan stack)
    {
        var constraints = stack.Services.SelectMany(service => service.Constraints).ToList();
        Check(constraints);
        string[] missing = [.. constraints.Where(IsPlacement).Where(constraint => !hosts.All.Any(host => host.Satisfies([constraint])))];
        if (missing.FirstOrDefault(constraint => !IsLabel(constraint)) is { } unknown)
        {
            throw CommandFailure.Rejected(
                $"spec.placement names the host {unknown[HostPrefix.Length..]}, which is not in this swarm. The hosts are: "
                + $"{string.Join(", ", hosts.All.Select(host => host.Name))}.");
        }

        string[] labels = [.. missing.Select(LabelOf)];
        if (labels.Length > 0 && hosts.All.Count > 1)
        {
            throw CommandFailure.Rejected(
                $"Each node with a volume is pinned to a host by a label. No host has: {string.Join(", ", labels)}. Add each label to one "
                + $"host: docker node update --label-add {labels[0]}=true HOST");
        }

        // Swarm would stop all nodes of such a role at once.
        if (stack.Services.FirstOrDefault(plan => !hosts.All.Any(host => host.Satisfies(plan.Constraints.Except(missing)))) is { } stranded)
        {
            throw CommandFailure.Rejected($"No host meets all constraints of {stranded.Name}: {string.Join(", ", stranded.Constraints)}. "
                + "No service was changed. Correct nodeSelector, or label the hosts.");
        }

        return labels.Length > 0 ? [new(hosts.All[0], labels)] : [];
    }

    private bool IsPlacement(string constraint) => IsLabel(constraint) || constraint.StartsWith(HostPrefix, StringComparison.Ordinal);

    private bool IsLabel(string constraint) =>
        constraint.StartsWith(ClusterLabelPrefix, StringComparison.Ordinal) && constraint.EndsWith(LabelSuffix, StringComparison.Ordinal);

    private static string LabelOf(string constraint) => constraint[SwarmHost.LabelPrefix.Length..^LabelSuffix.Length];
}
