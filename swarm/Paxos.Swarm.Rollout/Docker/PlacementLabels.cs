using Paxos.Cli.Commands;
using Paxos.Cli.Failures;

namespace Paxos.Swarm.Rollout.Docker;

/// <summary>Keeps each node with a disk on one host, which a label or the host's name selects.</summary>
/// <param name="name">The cluster's name.</param>
internal sealed class PlacementLabels(CommandContext context, DockerCli docker, SwarmHosts hosts, string name)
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
            SwarmHost[] found = [.. hosts.All.Where(host => host.Satisfies([constraint]))];
            if (found.Length > 1)
            {
                var what = IsLabel(constraint)
                    ? $"The label {LabelOf(constraint)} must be on one host: the one with the disk. On another one the node would start "
                        + "on an empty disk."
                    : $"The name {constraint[HostPrefix.Length..]} must be that of one host, because a disk stays on it.";
                var step = IsLabel(constraint)
                    ? $"'docker volume ls' shows where that is. Remove the label from the other one: docker node update --label-rm "
                        + $"{LabelOf(constraint)} HOST"
                    : "Give one another name, or leave the placement out and name the hosts by labels.";
                throw CommandFailure.Rejected($"{what} It is on {string.Join(" and ", found.Select(host => host.ToString()))}. {step}");
            }
        }
    }

    /// <summary>
    /// Checks the constraints, and sets missing labels in a swarm of one host. In a larger swarm only the user knows which host has which
    /// disk.
    /// </summary>
    /// <exception cref="CommandFailure">Labels or hosts are missing, or exist twice.</exception>
    public async Task EnsureAsync(IReadOnlyCollection<string> constraints, CancellationToken cancellationToken)
    {
        Check(constraints);
        string[] missing = [.. constraints.Where(IsPlacement).Where(constraint => !hosts.All.Any(host => host.Satisfies([constraint])))];
        if (missing.FirstOrDefault(constraint => !IsLabel(constraint)) is { } unknown)
        {
            throw CommandFailure.Rejected(
                $"No host of this swarm is called {unknown[HostPrefix.Length..]}, as the resource's placement says. There are: "
                + $"{string.Join(", ", hosts.All.Select(host => host.Name))}.");
        }

        string[] labels = [.. missing.Select(LabelOf)];
        if (labels.Length == 0)
        {
            return;
        }

        if (hosts.All.Count > 1)
        {
            throw CommandFailure.Rejected(
                $"Each node with a disk stays on one host, and a label says on which. No host has: {string.Join(", ", labels)}. Give "
                + $"each to one: docker node update --label-add {labels[0]}=true HOST");
        }

        string[] options = [.. labels.SelectMany(label => new[] { "--label-add", $"{label}=true" })];
        await docker.RunAsync(["node", "update", .. options, hosts.All[0].Id], cancellationToken);
        context.WriteWarning($"this host, the swarm's only one, keeps the disks of {name}: {string.Join(", ", labels)}.");
    }

    private bool IsPlacement(string constraint) => IsLabel(constraint) || constraint.StartsWith(HostPrefix, StringComparison.Ordinal);

    private bool IsLabel(string constraint) =>
        constraint.StartsWith(ClusterLabelPrefix, StringComparison.Ordinal) && constraint.EndsWith(LabelSuffix, StringComparison.Ordinal);

    private static string LabelOf(string constraint) => constraint[SwarmHost.LabelPrefix.Length..^LabelSuffix.Length];
}
