using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Finds the claims (PVCs), StatefulSets and pods of current and former acceptors by acceptor number. A claim's generation increases with
/// each disk replacement, and a retired claim is one that is labelled as no longer needed.
/// </summary>
internal sealed class AcceptorObjects
{
    private readonly PaxosCluster cluster;
    private readonly ObservedState observed;
    private readonly int firstGeneration;

    /// <param name="firstGeneration">Older claims belong to the cluster from before a recovery.</param>
    public AcceptorObjects(PaxosCluster cluster, ObservedState observed, int firstGeneration)
    {
        this.cluster = cluster;
        this.observed = observed;
        this.firstGeneration = firstGeneration;
        Claims =
        [
            .. from claim in observed.Objects.OfType<V1PersistentVolumeClaim>()
               from number in AcceptorNumbers.FromNames([claim.GetLabel(ClusterLabels.Node)])
               let generation = GenerationOf(number, claim.Metadata.Name)
               where generation >= firstGeneration
               orderby number, generation
               select new AcceptorClaim(IdentityOf(number) with { ClaimGeneration = generation!.Value }, claim),
        ];
        var names = observed.Objects.OfType<V1StatefulSet>().Select(workload => workload.GetLabel(ClusterLabels.Node));
        Deployed = [.. AcceptorNumbers.FromNames(names).Where(number => WorkloadOf(number) is { Metadata.DeletionTimestamp: null })];
    }

    /// <summary>Ordered by number and generation.</summary>
    public IReadOnlyList<AcceptorClaim> Claims { get; }

    /// <summary>The acceptors that have a StatefulSet.</summary>
    public IReadOnlyList<int> Deployed { get; }

    public V1StatefulSet? WorkloadOf(int number) => observed.Find<V1StatefulSet>(IdentityOf(number).Workload);

    public V1Pod? PodOf(int number) => observed.FindPod(IdentityOf(number).Pod);

    public AcceptorClaim? NewestClaimOf(int number) => Claims.LastOrDefault(claim => claim.Identity.Number == number);

    /// <summary>Returns an acceptor's identity, with the generation of the claim that it uses or should use next.</summary>
    public PodIdentity Identify(int number, bool isMember)
    {
        // The StatefulSet's annotation still names the claim after the claim was deleted.
        var templateClaim = WorkloadOf(number)?.Spec?.Template?.GetAnnotation(ObjectMetadata.ClaimAnnotation);
        var templateGeneration = Math.Max(GenerationOf(number, templateClaim) ?? 1, firstGeneration);
        if (NewestClaimOf(number) is not { } newest || newest.Identity.ClaimGeneration < templateGeneration)
        {
            return IdentityOf(number) with { ClaimGeneration = templateGeneration };
        }

        // A retired claim that was never bound holds no data, so it can be reused. Any claim that is not retired is left to
        // LostDiskRule, even while it is being deleted, because only the leader knows whether its disk has been admitted.
        var isUnusable = newest.IsRetired && (newest.IsTerminating || newest.Claim.Status?.Phase != "Pending");
        return (isUnusable || IsMistaken(newest)) && !isMember
            ? newest.Identity with { ClaimGeneration = newest.Identity.ClaimGeneration + 1 }
            : newest.Identity with { ReplacedDisk = newest.Claim.GetAnnotation(ObjectMetadata.ReplacesAnnotation) };
    }

    public PodIdentity IdentityOf(int number) => PodIdentity.Of(cluster, NodeNames.Acceptor, number);

    // Whether a claim never got a volume, and was made for a spec that has been corrected since. Kubernetes does not let it be changed.
    private bool IsMistaken(AcceptorClaim claim) => claim.Claim.Status?.Phase == "Pending"
        && (Objects.Claims.IsTooLarge(cluster, claim.Identity, claim.Claim)
            || Objects.Claims.IsForFormerClass(claim.Claim, cluster.Spec.Acceptors.Storage));

    private int? GenerationOf(int number, string? claim) => AcceptorNumbers.ParseAfter($"{IdentityOf(number).Workload}-g", claim);
}

/// <summary>An existing claim of a present or former acceptor.</summary>
internal sealed record AcceptorClaim(PodIdentity Identity, V1PersistentVolumeClaim Claim)
{
    public bool IsRetired => Claim.GetLabel(ObjectMetadata.RetiredLabel) is not null;

    public bool IsTerminating => Claim.Metadata.DeletionTimestamp is not null;

    /// <summary>Whether it belongs to a cluster that was formed.</summary>
    public bool HasClusterId => Claim.GetLabel(ObjectMetadata.ClusterIdLabel) is not null;

    /// <summary>The number of acceptors at bootstrap.</summary>
    public int? Founders => AcceptorNumbers.ParseAfter("", Claim.GetAnnotation(ObjectMetadata.AcceptorsAnnotation));

    public int Epoch => AcceptorNumbers.ParseAfter("", Claim.GetAnnotation(ObjectMetadata.EpochAnnotation)) ?? 0;

    public IReadOnlyList<int>? Members => AcceptorNumbers.Parse(Claim.GetAnnotation(ObjectMetadata.MembersAnnotation));

    /// <summary>Whether its acceptor was a member when the claim's annotations were last updated.</summary>
    public bool BelongedToMember => Members?.Contains(Identity.Number) ?? Identity.Number <= Founders;
}
