using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Switching;

/// <summary>Asks a primary to forget its partner. Nothing happens if that is another cluster by now.</summary>
public sealed record ForgetPartner(string Pod, PartnerStatus Partner)
    : PlannedAction(Reasons.PartnerDeleted, $"{PaxosCluster.KindName} {Partner.Namespace}/{Partner.Name}");

/// <summary>
/// Ends a pair whose other PaxosCluster was deleted, or the primary would wait for it after its next outage. Forgetting begins a term,
/// which beats a promotion of the partner, and a deleted cluster may return from its volumes. So the operator must have watched it until
/// its end.
/// </summary>
internal static class PartnerRule
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMinutes(1);

    // Enough for a refresh, the end of the partner's pods, and a restart of the operator.
    private static readonly TimeSpan UnseenMax = TimeSpan.FromMinutes(5);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (BuildStatus(view) is { Deleted: true } partner && !view.Replica.IsReplica
            && view.OfRole(NodeNames.Client).FirstOrDefault(node => node is { IsReady: true, IsResponding: true }) is { } client)
        {
            plan.Actions.Add(new ForgetPartner(client.Identity.Pod, partner));
        }
    }

    public static PartnerStatus? BuildStatus(ClusterView view)
    {
        var (id, resource, isGone) = view.Observed.Partner;
        var previous = view.Cluster.Status.Partner is { } known && known.ClusterId == id ? known : null;
        if (resource is not null)
        {
            return new()
            {
                Namespace = resource.Metadata.Namespace ?? "",
                Name = resource.Metadata.Name,
                ClusterId = id!,
                SeenAt = previous?.SeenAt is { } seen && view.Now < seen + RefreshInterval ? seen : view.Now,
                MayBePromoted = MayBePromoted(view, resource.Status, previous),
            };
        }

        // A primary that is down forgets when it is back.
        return previous is { MayBePromoted: false } && ((previous.Deleted && isGone) || view.Now < previous.SeenAt + UnseenMax)
            ? previous with { Deleted = isGone }
            : null;
    }

    // The status of a former primary lags behind a switchover, but a cluster in the state Primary has heard its partner.
    private static bool MayBePromoted(ClusterView view, ClusterStatus partner, PartnerStatus? previous)
    {
        var isStandby = partner.Replica?.ReadOnly == true && partner.Find("QuorumAvailable")?.Status != "Unknown";
        return !isStandby && !view.Replica.IsReplica
            && (previous?.MayBePromoted == true || view.Replica.Report?.State != NodeReplica.Primary);
    }
}
