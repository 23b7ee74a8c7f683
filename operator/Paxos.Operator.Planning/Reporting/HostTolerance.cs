using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>
/// How many host failures the cluster tolerates. The nodes' own figure counts processes, because they do not know which of them share a
/// host.
/// </summary>
/// <param name="Sharing">Describes the nodes whose shared host lowers the tolerance; null if there are none.</param>
internal sealed record HostTolerance(int MayFail, string? Sharing)
{
    /// <summary>Returns the tolerance of the role that tolerates the fewest host failures.</summary>
    public static HostTolerance Of(ClusterView view) =>
        NodeNames.AllRoles.Select(role => Of(view, role)).MinBy(tolerance => (tolerance.MayFail, tolerance.Sharing is null))!;

    public static HostTolerance Of(ClusterView view, string role)
    {
        var needsQuorum = role == NodeNames.Acceptor;
        var working = view.OfRole(role)
            .Where(node => node is { IsMember: true, IsRunning: true }
                && (needsQuorum ? node.IsVoting : node.Report?.Ready ?? node.IsPodReady))
            .ToList();
        var spareNodes = working.Count - (needsQuorum ? view.Majority : 1);

        // In the worst case, the hosts with the most nodes fail.
        var hosts = working.GroupBy(node => node.Pod?.Spec?.NodeName).OrderByDescending(host => host.Count()).ToList();
        var mayFail = Enumerable.Range(1, hosts.Count).Count(failed => hosts.Take(failed).Sum(host => host.Count()) <= spareNodes);
        return new(mayFail, mayFail < spareNodes
            ? $"{string.Join(" and ", hosts[0].Select(node => node.Identity.Name))} share the host {hosts[0].Key}"
            : null);
    }
}
