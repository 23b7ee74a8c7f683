using System.Net;
using System.Text.Json;
using Grpc.Core;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;
using Paxos.Node.Protos;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Reporting;
using Paxos.Operator.Runtime.Client;

namespace Paxos.Operator.Clusters;

/// <summary>
/// Reconciles a cluster's PaxosBackups and its verification CronJob. They are read each time instead of watched, so that an installation
/// without their CRD or permissions can still manage clusters that have no archive.
/// </summary>
internal sealed class BackupReconciler(KubernetesClient client, TimeProvider time)
{
    /// <summary>The maximum number of backups that a learner lists.</summary>
    private const int ListedMax = 100;

    /// <returns>Whether a backup is in progress.</returns>
    /// <exception cref="ApiServerException">The server rejects a request.</exception>
    public async Task<bool> ReconcileAsync(PaxosCluster cluster, ObservedState observed, CancellationToken cancellationToken)
    {
        if (cluster.Spec.Paused || cluster.Status.ClusterId is not { } id)
        {
            return false;
        }

        // The backups come first, so that a CronJob which the server refuses does not stop them.
        var isBackingUp = false;
        try
        {
            isBackingUp = await ReconcileBackupsAsync(cluster, observed, id, cancellationToken);
        }
        catch (ApiServerException failure)
            when (cluster.Spec.Backup is null && failure.Code is HttpStatusCode.NotFound or HttpStatusCode.Forbidden)
        {
            // A cluster without an archive needs neither the PaxosBackup CRD nor permissions for it.
        }

        // A leftover backup condition means that spec.backup was just removed, so the CronJob must be deleted.
        if (cluster.Spec.Backup is not null || cluster.Status.Conditions.Any(condition => condition.Type == ArchiveConditions.Healthy))
        {
            await ReconcileCronJobAsync(cluster, id, cancellationToken);
        }

        return isBackingUp;
    }

    private async Task<bool> ReconcileBackupsAsync(
        PaxosCluster cluster, ObservedState observed, string id, CancellationToken cancellationToken)
    {
        var all = await client.ListAsync<BackupResource>(cluster.Metadata.Namespace, null, transform: null, cancellationToken);
        var resources = all.Items.Where(it => it.Read().Spec.Cluster == cluster.Metadata.Name).ToDictionary(it => it.Metadata.Name);
        List<PaxosBackup> existing = [.. resources.Values.Select(resource => resource.Read())];

        // A missing spec.backup fails a backup only after the usual timeout, because both resources may be applied together.
        var archive = cluster.Spec.Backup is null
            ? new ArchiveListing(id, "The cluster has no archive. Set spec.backup in the PaxosCluster.", [], IsWhole: false, WantedSlot: 0)
            : await QueryArchiveAsync(observed, id, BackupPlanner.FindRequest(existing, id), cancellationToken);
        var desired = BackupPlanner.Plan(cluster.Metadata.Name, existing, archive with { ListedAt = time.GetUtcNow() });
        foreach (var backup in desired)
        {
            var resource = resources.GetValueOrDefault(backup.Name) ?? await CreateAsync(cluster, backup, cancellationToken);
            var status = JsonSerializer.SerializeToNode(backup.Status, StatusJson.Default.PaxosBackupStatus)!.AsObject();
            await client.UpdateStatusAsync(resource, resource.Status, status, cancellationToken);
        }

        foreach (var obsolete in resources.Keys.Except(desired.Select(backup => backup.Name)))
        {
            await client.DeleteAsync(resources[obsolete], cancellationToken);
        }

        return desired.Any(backup => backup.Status.Phase == PaxosBackupStatus.Running);
    }

    // Lists the archive's backups. With a slot, it also requests a backup that includes that log position. In the result, IsWhole means
    // that the list is complete, and WantedSlot is the position that the requested backup must include (0 if none).
    private static async Task<ArchiveListing> QueryArchiveAsync(
        ObservedState observed, string id, long? slot, CancellationToken cancellationToken)
    {
        var learner = observed.ActivePods.FirstOrDefault(pod => !string.IsNullOrEmpty(pod.Status?.PodIP)
            && observed.ReportOf(NodeConnection.NodeOf(pod)) is { Ready: true, Learner: not null });
        if (learner is null)
        {
            return new ArchiveListing(id, "No learner is ready.", [], IsWhole: false, WantedSlot: 0);
        }

        try
        {
            // The learner may forward the request, so allow extra time.
            using var connection = new NodeConnection(learner, NodeImage.PeerPort, observed.Secrets);
            var backups = new Backups.BackupsClient(connection.Channel);
            var options = new CallOptions(deadline: DateTime.UtcNow + (3 * NodeConnection.Timeout), cancellationToken: cancellationToken);
            var state = await (slot is null ? backups.GetArchiveAsync(new(), options)
                : backups.BackUpAsync(new() { Slot = (ulong)slot }, options));
            return new ArchiveListing(
                state.ClusterId,
                state switch
                {
                    { Failure.Length: > 0 } => state.Failure,
                    { Blank: true } => "Nothing was written to the store yet, so there is nothing to back up.",
                    _ => null,
                },
                [.. state.Backups.Select(backup => ToStatus(backup, state.ClusterId))],
                IsWhole: state.Backups.Count < ListedMax,
                (long)state.WantedSlot);
        }
        catch (RpcException failure)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return new ArchiveListing(id, failure.Status.Detail, [], IsWhole: false, WantedSlot: 0);
        }
    }

    private static PaxosBackupStatus ToStatus(ArchivedBackup backup, string clusterId) => new()
    {
        Phase = PaxosBackupStatus.Completed,

        // Overrides the CRD's default message.
        Message = "The backup is in the archive.",
        Backup = backup.Name,
        ClusterId = clusterId,
        Slot = (long)backup.Slot,
        Revision = backup.Revision,
        Date = DateTimeOffset.FromUnixTimeMilliseconds(backup.Date),
        Bytes = backup.Bytes,
        Verified = backup.Verified > 0 ? DateTimeOffset.FromUnixTimeMilliseconds(backup.Verified) : null,
    };

    private async Task<BackupResource> CreateAsync(PaxosCluster cluster, PaxosBackup backup, CancellationToken cancellationToken)
    {
        var metadata = ObjectMetadata.Owned(cluster, backup.Name);
        metadata.Labels[PaxosBackup.ScheduledLabel] = backup.Scheduled;
        var resource = new BackupResource { Metadata = metadata, Spec = new() { ["cluster"] = backup.Spec.Cluster } };
        await client.ApplyAsync(resource, cancellationToken);
        return resource;
    }

    private async Task ReconcileCronJobAsync(PaxosCluster cluster, string clusterId, CancellationToken cancellationToken)
    {
        // ArchiveDrill builds the CronJob that verifies the archive.
        var existing = await client.GetAsync<V1CronJob>(ArchiveDrill.NameOf(cluster), cluster.Metadata.Namespace, cancellationToken);
        if (existing is not null && existing.GetLabel(ClusterLabels.Cluster) != cluster.Metadata.Name)
        {
            // The CronJob does not belong to this cluster.
            return;
        }

        var desired = ArchiveDrill.Build(cluster, clusterId);
        if (desired is null)
        {
            await (existing is null ? Task.CompletedTask : client.DeleteAsync(existing, cancellationToken));
        }
        else if (existing?.GetAnnotation(ObjectMetadata.AppliedHash) != desired.GetAnnotation(ObjectMetadata.AppliedHash))
        {
            await client.ApplyAsync(desired, cancellationToken);
        }
    }
}
