using k8s;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Switching;

/// <summary>Points a client Service to this cluster.</summary>
public sealed record PointService(V1Service Target, V1Service Patch) : PlannedAction(Reasons.ServiceMoved, Repair.SubjectOf(Target));

/// <summary>
/// Keeps the client Services of linked clusters at the one that is the primary. Only a primary moves a Service, and only to itself, so with
/// two or none it stays.
/// </summary>
internal static class PrimaryAddress
{
    // The status of the other cluster is up to one pass old, and its nodes' reports lag too.
    private static readonly TimeSpan StatusAgeMax = TimeSpan.FromMinutes(1);

    /// <summary>Whether an object is a Service that selects another cluster's pods, so that its own cluster must not correct it.</summary>
    public static bool PointsElsewhere(PaxosCluster cluster, IKubernetesObject<V1ObjectMeta> current) =>
        current is V1Service service && IsAddress(cluster, service)
        && FindTarget(service) is { } target && target != cluster.Metadata.Name;

    /// <summary>A standby creates its client Services for the primary, whose own pass may be many seconds away.</summary>
    public static void FitNewService(ClusterView view, V1Service service)
    {
        if (IsAddress(view.Cluster, service) && view.Replica.MayBeReadOnly
            && view.Observed.Linked.Where(it => it.WasPrimary && it.InheritsFrom(view.Cluster)).ToList() is [var primary])
        {
            service.Spec.Selector = Services.Client(primary.Resource).Spec.Selector;
        }
    }

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        var isPrimary = !view.Replica.MayBeReadOnly
            && view.OfRole(NodeNames.Client).Any(node => node.Report is { Ready: true, Mode: null or "Primary" });
        if (!isPrimary)
        {
            return;
        }

        // Each start of a primary's nodes passes through the wait for its partner.
        var rivals = view.Observed.Linked
            .Where(it => it.WasPrimary || view.Now < it.AwaitingSince + StatusAgeMax
                || it.Resource.Status.Find(PromotedCondition.Type) is { Status: "Unknown" or "True" })
            .Where(it => !HasReplaced(view, it.Resource.Status))
            .ToList();
        if (rivals is [])
        {
            plan.Actions.AddRange(PlanMoves(view));
        }
        else if (!HasJustSwitched(view.Cluster, view.Now)
            && rivals.Find(it => it.WasPrimary && !HasJustSwitched(it.Resource, view.Now)) is { } rival)
        {
            var message = $"Both this cluster and {rival.Name} are primaries, so no Service moves between them. Make one a standby of the "
                + "other, or delete it, or remove spec.inheritFrom.";
            plan.AddWait(new PlannedWait(rival.Name, Reasons.TwoPrimaries, message, Deadline: view.Now) { IsDegraded = true });
        }
    }

    /// <summary>Returns the moves that make this cluster serve at its own and its predecessors' addresses, in a stable order.</summary>
    public static IReadOnlyList<PlannedAction> PlanMoves(ClusterView view)
    {
        var cluster = view.Cluster;
        var layout = view.Membership.Layout;
        var services = view.Observed.PredecessorServices.Concat(view.Observed.Objects.OfType<V1Service>())
            .Where(service => service.Metadata.DeletionTimestamp is null)
            .OrderBy(service => service.Name(), StringComparer.Ordinal);
        return
        [
            .. from service in services
               from owner in Inheritance.Predecessors(cluster).Append(cluster)
               where IsAddress(owner, service)
               let index = ObjectNames.NodeServices(owner).ToList().IndexOf(service.Name())
               let selector = index < 0 ? Services.Client(cluster).Spec.Selector : Services.SelectNode(cluster, layout, index)
               where owner.Metadata.Name == cluster.Metadata.Name
                   ? PointsElsewhere(cluster, service)
                   : !IsInherited(cluster, service, selector)
               select new PointService(service, Inheritance.PointHere(cluster, service, selector)),
        ];
    }

    // A primary that is down has been replaced only by its partner. Any other cluster may be a mistake. Nodes of 0.8 name no partner.
    private static bool HasReplaced(ClusterView view, ClusterStatus other) => other.Find("QuorumAvailable")?.Status == "False"
        && view.Replica.Report is { State: NodeReplica.Primary or NodeReplica.PartnerAway } report
        && (report.PartnerClusterId is null || report.PartnerClusterId == other.ClusterId);

    private static bool IsAddress(PaxosCluster cluster, V1Service service) =>
        service.Name() == ObjectNames.ClientService(cluster) || ObjectNames.NodeServices(cluster).Contains(service.Name());

    private static string? FindTarget(V1Service service) =>
        service.Spec?.Selector?.TryGetValue(ClusterLabels.Cluster, out var name) == true ? name : null;

    // Nothing else corrects a predecessor's Service that points here, and it must outlive that cluster.
    private static bool IsInherited(PaxosCluster cluster, V1Service service, IDictionary<string, string> selector) =>
        selector.All(label => service.Spec?.Selector?.Contains(label) == true)
        && service.Metadata.OwnerReferences?.Any(it => it.Uid == cluster.Metadata.Uid) == true;

    private static bool HasJustSwitched(PaxosCluster cluster, DateTimeOffset now) => cluster.Status.Find(PromotedCondition.Type) switch
    {
        { Status: "Unknown" } => true,
        { Status: "True" } promoted => now < promoted.LastTransitionTime + StatusAgeMax,
        _ => false,
    };
}
