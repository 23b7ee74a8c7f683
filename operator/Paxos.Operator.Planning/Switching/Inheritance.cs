using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Switching;

/// <summary>
/// Keeps the addresses and Secrets of the clusters in <c>spec.inheritFrom</c>, the predecessors, working for their applications. Those
/// objects keep their predecessor's label, so a later cluster of that name can take them back.
/// </summary>
internal static class Inheritance
{
    /// <summary>Returns this cluster under each predecessor's name.</summary>
    public static IEnumerable<PaxosCluster> Predecessors(PaxosCluster cluster) =>
        cluster.Spec.InheritFrom.Distinct().Select(name => cluster with { Metadata = cluster.Metadata with { Name = name } });

    /// <summary>The client Services that point to this cluster after its promotion.</summary>
    public static IEnumerable<string> ServiceNames(PaxosCluster cluster) =>
        Predecessors(cluster).Prepend(cluster).Select(ObjectNames.ClientService);

    /// <summary>Returns the fields that point a Service to this cluster, and let it outlive its own.</summary>
    public static V1Service PointHere(PaxosCluster cluster, V1Service service, IDictionary<string, string> selector)
    {
        var owners = (service.Metadata.OwnerReferences ?? [])
            .Where(owner => owner.Controller == true || owner.Kind != PaxosCluster.KindName);
        return new V1Service
        {
            Metadata = new V1ObjectMeta
            {
                OwnerReferences = [.. owners.Append(CoOwner(cluster)).DistinctBy(owner => owner.Uid)],
            },
            Spec = new V1ServiceSpec { Selector = selector },
        };
    }

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (view.Replica.MayBeReadOnly)
        {
            AdviseOnPredecessor(view, plan);
            return;
        }

        var services = view.Observed.PredecessorServices.Select(service => service.Name()).ToList();
        foreach (var deleted in Predecessors(view.Cluster).Where(it => view.IsFormed && !services.Contains(ObjectNames.PeerService(it))
            && view.Observed.Linked.All(linked => linked.Name != it.Metadata.Name)))
        {
            if (!services.Contains(ObjectNames.ClientService(deleted)))
            {
                plan.Actions.Add(new ApplyObject(BuildService(view.Cluster, deleted), IsNew: true, Reasons.ObjectMissing));
            }

            CopyUserSecrets(view, deleted, plan);
        }
    }

    private static V1OwnerReference CoOwner(PaxosCluster cluster) => new()
    {
        ApiVersion = PaxosCluster.GroupVersion,
        Kind = PaxosCluster.KindName,
        Name = cluster.Metadata.Name,
        Uid = cluster.Metadata.Uid,
    };

    private static V1ObjectMeta MetadataFor(PaxosCluster cluster, PaxosCluster predecessor, string name)
    {
        var metadata = ObjectMetadata.Owned(predecessor, name);
        metadata.OwnerReferences = [CoOwner(cluster)];
        return metadata;
    }

    // It is only an address within Kubernetes: a second load balancer would cost money, and would not have the former one's address.
    private static V1Service BuildService(PaxosCluster cluster, PaxosCluster predecessor)
    {
        var service = Services.Client(cluster);
        service.Metadata = MetadataFor(cluster, predecessor, ObjectNames.ClientService(predecessor));
        service.Spec = new V1ServiceSpec { Selector = service.Spec.Selector, Ports = service.Spec.Ports };
        return service;
    }

    private static void CopyUserSecrets(ClusterView view, PaxosCluster predecessor, PlanBuilder plan)
    {
        var own = view.Observed.Secrets;
        var inherited = own with { Names = new(predecessor.Metadata.Name) };
        foreach (var user in view.Cluster.Spec.Auth.Users)
        {
            var name = inherited.Names.OfUser(user.Name);
            var copy = inherited.Own(name);
            if (user.Ensure == UserPresence.Absent)
            {
                plan.Actions.AddRange(copy is null ? [] : [new DeleteObject(copy.Secret, Reasons.ObjectNotWanted)]);
            }
            else if (copy == inherited.Given(name) && own.Own(own.Names.OfUser(user.Name)) is { Secret.Data: { } data } original
                && data.Keys.Any(key => copy?.Text(key) != original.Text(key)))
            {
                var parts = data.Keys.Select(key => new KnownText(key, original.Text(key) ?? ""));
                plan.Actions.Add(new WriteSecret(MetadataFor(view.Cluster, predecessor, name), [.. parts], Reasons.CredentialsInherited));
            }
        }
    }

    // A mistyped name would otherwise show only when applications are locked out.
    private static void AdviseOnPredecessor(ClusterView view, PlanBuilder plan)
    {
        if (Predecessors(view.Cluster).FirstOrDefault() is { } first
            && view.Observed.PredecessorServices.All(service => service.Name() != ObjectNames.ClientService(first)))
        {
            plan.Advice.Add(new(Reasons.InheritanceIncomplete,
                $"spec.inheritFrom begins with {first.Metadata.Name}, which is no PaxosCluster of this namespace. Correct or remove it."));
        }
    }
}
