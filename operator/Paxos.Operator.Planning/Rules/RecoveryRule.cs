using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Carries out a requested recovery from a lost majority. Each step follows from what exists, so any can be interrupted.</summary>
/// <remarks>
/// The best survivor saves its state on its own volume. Creating the first new claim then commits the <see cref="RecoveryRecord"/>. All
/// former pods are stopped, and the other rules form a new cluster, which restores the data. Last, the former claims are retired.
/// Secrets and Services stay as they are, and no claim is deleted.
/// </remarks>
internal static class RecoveryRule
{
    public const string Subject = "recovery";

    /// <summary>Returns the whole plan while the former cluster is being replaced; otherwise null.</summary>
    public static Plan? Replace(ClusterView view)
    {
        if (IsStopping(view))
        {
            return Stop(view, view.Recovery!);
        }

        if (RecoveryOptions.Find(view) is not { Request: { } request, Failure: null } options)
        {
            return null;
        }

        // The survivor saves its state for a restore of the archive too, in case that does not work.
        var isSaving = options.CanUse(RecoverySourceStatus.Survivors) && options.Saved is null or { Revision: null, Failure: null };
        if (!isSaving && options.IsWatchingArchive)
        {
            return new Plan([], [WaitFor(view, $"{options.Survivor!.Identity.Name} makes sure that the archive has stopped growing.")]);
        }

        if (!isSaving)
        {
            return new Plan([Commit(view, options, request)], [WaitFor(view, "The first claim of the new cluster is created.")]);
        }

        var survivor = options.Survivor!.Identity;
        return new Plan(
            options.Saved is null ? [new SaveRescue(survivor.Pod, view.ClusterId!, $"{request}")] : [],
            [WaitFor(view, $"{survivor.Name} looks for the lost disks for 10 s, and saves its state on {survivor.Claim}.")]);
    }

    /// <summary>Whether nodes of the former cluster may still run. Nothing is stopped once the new cluster has formed.</summary>
    public static bool IsStopping(ClusterView view) => view is { Recovery: { IsRestored: false } record, ClusterIds: [] }
        && (FormerWorkloads(view, record).Any() || view.Observed.Pods.Any(pod => record.IsFormer(pod.Metadata)));

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        // The survivor's volume may be bound to a host, which the anti-affinity of another acceptor must not take first.
        var layout = view.Membership.Layout;
        if (view.Acceptors.FirstOrDefault(node => RecoveryPods.MountsClaim(node.Identity, layout)) is { } reader
            && reader.Pod?.Spec?.NodeName is null)
        {
            plan.HeldWorkloads.UnionWith(view.Acceptors.Where(node => node != reader).Select(node => node.Identity.Workload));
        }

        if (view.Recovery is { IsRestored: true })
        {
            // The learners of a replica are ready while they are still empty.
            var isCopied = view.Recovery.Source != RecoverySourceStatus.Primary
                || view.Replica.Report is { Healthy: true, State: not NodeReplica.Copying };
            var isSafe = isCopied && RetirementRule.HasEnoughCopies(view);
            foreach (var claim in FormerClaims(view).Where(claim => isSafe || claim.GetLabel(ObjectMetadata.RetiredLabel) is not null))
            {
                DriftCorrection.Plan(view, BuildRetired(view, claim), claim, Reasons.ClaimRetired, plan);
            }
        }
    }

    public static IEnumerable<V1PersistentVolumeClaim> FormerClaims(ClusterView view) => view.Observed.Objects
        .OfType<V1PersistentVolumeClaim>()
        .Where(claim => view.Recovery?.IsFormer(claim) == true && claim.DeletionTimestamp() is null)
        .OrderBy(claim => claim.Name(), StringComparer.Ordinal);

    private static ApplyObject Commit(ClusterView view, RecoveryOptions options, RecoveryRequest request)
    {
        var savedOn = options.CanUse(RecoverySourceStatus.Survivors) && options.Saved?.Revision is not null
            ? options.Survivor!.Identity.Claim!
            : "";
        var record = new RecoveryRecord(
            request.Outage, NextNumber(NodeNames.Acceptor), NextNumber(NodeNames.Learner), request.Source, savedOn, IsRestored: false);
        var first = PodIdentity.Of(view.Cluster, NodeNames.Acceptor, 1) with { ClaimGeneration = record.Generation };
        var claim = Claims.Build(view.Cluster, first, clusterId: null, AcceptorLayout.ForNew(view.Cluster) with { Recovery = record });
        return new ApplyObject(VolumeExpansion.FitNew(view, first, ObjectJson.WithHash(claim)), IsNew: true, Reasons.Recovering);

        // Lost claims count too, because they may come back.
        int NextNumber(string role) => 1 + view.Observed.Objects.OfType<V1PersistentVolumeClaim>()
            .Where(existing => existing.GetLabel(ClusterLabels.Role) == role).Select(existing => existing.Name())
            .Concat(view.Nodes.Where(node => node.Identity.Role == role).Select(node => node.Identity.Claim!))
            .Select(RecoveryRecord.NumberOf).DefaultIfEmpty().Max();
    }

    private static Plan Stop(ClusterView view, RecoveryRecord record)
    {
        var workloads = FormerWorkloads(view, record).ToList();
        var pods = view.Observed.Pods.Where(pod => record.IsFormer(pod.Metadata)).OrderBy(pod => pod.Name(), StringComparer.Ordinal);

        // A pod on a lost host outlasts its grace period, and would keep its name from the new cluster forever.
        var deletions = pods.Where(pod => workloads.Count == 0 && !(view.Now < NodeView.ToUtc(pod.DeletionTimestamp())))
            .Select(pod => new DeletePod(pod.Name(), pod.Name(), pod.Uid(), Reasons.Recovering)
            {
                IsForced = pod.DeletionTimestamp() is not null,
            });
        var names = string.Join(", ", pods.Select(pod => pod.Name()).DefaultIfEmpty("none"));
        return new Plan(
            [.. workloads.Select(workload => new DeleteObject(workload, Reasons.Recovering)), .. deletions],
            [WaitFor(view, $"The former cluster stops. Pods left: {names}.")]);
    }

    private static IEnumerable<V1StatefulSet> FormerWorkloads(ClusterView view, RecoveryRecord record) =>
        view.Observed.Objects.OfType<V1StatefulSet>().Where(workload => record.IsFormer(workload.Spec?.Template?.Metadata));

    // The claim keeps what it says about the former cluster, for whoever examines it.
    private static V1PersistentVolumeClaim BuildRetired(ClusterView view, V1PersistentVolumeClaim existing)
    {
        var role = existing.GetLabel(ClusterLabels.Role);
        var identity = PodIdentity.Of(view.Cluster, role, AcceptorNumbers.ParseAfter(role, existing.GetLabel(ClusterLabels.Node)) ?? 1);
        var claim = Claims.BuildRetired(
            view.Cluster, identity, existing.GetLabel(ObjectMetadata.ClusterIdLabel), AcceptorLayout.ForNew(view.Cluster), existing);
        claim.Metadata.Name = existing.Name();
        foreach (var (key, value) in existing.Annotations() ?? new Dictionary<string, string>())
        {
            if (key.StartsWith(ClusterLabels.Prefix, StringComparison.Ordinal) && key != ObjectMetadata.AppliedHash)
            {
                claim.SetAnnotation(key, value);
            }
        }

        return claim;
    }

    private static PlannedWait WaitFor(ClusterView view, string message) =>
        new(Subject, Reasons.Recovering, message, view.LastMoveAt + PlannedWait.ProgressDeadline);
}

/// <summary>Asks a learner to save the survivors' state on its own volume.</summary>
public sealed record SaveRescue(string Pod, string ClusterId, string Request) : PlannedAction(Reasons.Recovering, $"Pod/{Pod}");
