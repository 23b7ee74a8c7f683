using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// The decision to replace a cluster that has lost its majority. Every claim and pod of the new cluster has it as an annotation, so
/// creating the first claim commits it, and it outlives the operator, the status and the resource.
/// </summary>
/// <param name="Outage">The former cluster's id, a hyphen, and when its outage began.</param>
/// <param name="Generation">The generation of the new acceptors' first claims, which is above all former ones.</param>
/// <param name="FirstLearner">The number of the first new learner, which is above all former ones.</param>
/// <param name="Claim">The former claim that has the survivors' state as a snapshot file; empty if none has.</param>
/// <param name="IsRestored">Whether the new cluster has its data.</param>
internal sealed record RecoveryRecord(string Outage, int Generation, int FirstLearner, string Source, string Claim, bool IsRestored)
{
    private const string Annotation = $"{ClusterLabels.Prefix}recovery";

    public string FormerCluster => Outage.Split('-')[0];

    public bool MountsClaim => !IsRestored && Source == RecoverySourceStatus.Survivors;

    /// <summary>Returns the generation in the name of an acceptor's claim, or the number in a learner's.</summary>
    public static int NumberOf(string claim) => AcceptorNumbers.ParseAfter("", claim.Split('-')[^1].TrimStart('g')) ?? 0;

    /// <summary>Returns the sources between which a user can still change, if the restore from one of them does not work.</summary>
    public IEnumerable<string> ListSources(PaxosCluster cluster) => Source == RecoverySourceStatus.Primary
        ? [Source]
        : new[] { RecoverySourceStatus.Survivors, RecoverySourceStatus.Archive }
            .Where(source => source == RecoverySourceStatus.Survivors ? Claim.Length > 0 : cluster.Spec.Backup is not null);

    public bool IsFormer(V1PersistentVolumeClaim claim) => claim.GetLabel(ClusterLabels.Role) switch
    {
        NodeNames.Acceptor => NumberOf(claim.Name()) < Generation,
        NodeNames.Learner => NumberOf(claim.Name()) < FirstLearner,
        _ => false,
    };

    /// <summary>Whether a pod, or a template of pods, runs a node of the former cluster.</summary>
    public bool IsFormer(V1ObjectMeta? pod) =>
        pod?.Labels?.ContainsKey(ClusterLabels.Role) == true && Read(pod)?.Generation != Generation;

    /// <summary>Drops what the status remembers of the former cluster, so that the new one forms as any does.</summary>
    public PaxosCluster WithoutFormerStatus(PaxosCluster cluster) => cluster.Status.ClusterId == FormerCluster
        ? cluster with
        {
            Status = new() { Restore = cluster.Status.Restore, Defaults = cluster.Status.Defaults, Security = cluster.Status.Security },
        }
        : cluster;

    public void AddTo(V1ObjectMeta metadata) =>
        metadata.Annotations[Annotation] = $"{Outage},{Generation},{FirstLearner},{Source},{Claim},{(IsRestored ? "restored" : "begun")}";

    public static RecoveryRecord? Read(V1ObjectMeta? metadata) =>
        metadata?.Annotations?.TryGetValue(Annotation, out var text) == true
        && text.Split(',') is [var outage, var generationText, var learnerText, var source, var claim, var state]
        && AcceptorNumbers.ParseAfter("", generationText) is { } generation
        && AcceptorNumbers.ParseAfter("", learnerText) is { } learner
            ? new(outage, generation, learner, source, claim, state == "restored")
            : null;
}
