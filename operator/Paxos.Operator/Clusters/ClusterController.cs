using k8s.Models;
using Microsoft.Extensions.Logging;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;
using Paxos.Kubernetes;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Reporting;
using Paxos.Operator.Planning.Switching;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Client;
using Paxos.Operator.Runtime.Controllers;

namespace Paxos.Operator.Clusters;

/// <summary>
/// Reconciles a cluster: observes it, plans, executes the plan, and updates the status. Only <see cref="ClusterHistory"/> is kept between
/// reconciliations.
/// </summary>
internal sealed partial class ClusterController(
    KubernetesClient client,
    ClusterObserver observer,
    ActionRunner actions,
    BackupReconciler backups,
    SwitchoverAdmin switchovers,
    TeamAdmin teams,
    TransitionEvents events,
    ClusterHistory history,
    SummaryPoller healthPoller,
    PlatformDefaults platform,
    TimeProvider time,
    ILogger<ClusterController> logger)
    : IEntityController<ClusterResource>
{
    /// <summary>
    /// The requeue interval while the cluster is changing. Nodes do not push their status, so the operator polls.
    /// </summary>
    private static readonly TimeSpan ChangingInterval = TimeSpan.FromSeconds(2);

    /// <summary>The requeue interval between the steps of a switchover, during which writes pause.</summary>
    private static readonly TimeSpan SwitchingInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>The requeue interval while a switchover cannot start or go on. It never backs off.</summary>
    private static readonly TimeSpan SwitchRetryInterval = TimeSpan.FromSeconds(1);

    /// <summary>The requeue interval while the cluster is stable. A pod change triggers a reconciliation at once.</summary>
    private static readonly TimeSpan SettledInterval = TimeSpan.FromSeconds(20);

    /// <summary>The requeue interval while another operator manages the cluster.</summary>
    private static readonly TimeSpan StandbyInterval = TimeSpan.FromSeconds(30);

    public async Task<ReconciliationResult> ReconcileAsync(ClusterResource entity, CancellationToken cancellationToken)
    {
        if (PromotedCondition.IsOpen(entity.Read().Cluster))
        {
            // The cache may lack the record of a switchover, which would then be repeated.
            entity = await client.GetAsync<ClusterResource>(entity.Name(), entity.Namespace(), cancellationToken) ?? entity;
        }

        var (cluster, result) = entity.Read();
        healthPoller.Forget(ObjectKey.Of(entity));
        if (!await DecideManagementAsync(entity, cluster, cancellationToken))
        {
            return ReconciliationResult.Success(StandbyInterval);
        }

        IReadOnlyList<Finding> errors = [.. result.Errors];
        if (errors.Count > 0)
        {
            await UpdateStatusAsync(entity, cluster, StatusReport.BuildRejected(cluster, errors, time.GetUtcNow()), cancellationToken);
            return ReconciliationResult.Success();
        }

        cluster = platform.ApplyTo(cluster);
        var observed = await observer.FromCacheAsync(ObjectKey.Of(entity), cluster, cancellationToken);
        var view = new ClusterView(cluster, observed, time.GetUtcNow());
        cluster = cluster with { Spec = view.Cluster.Spec, Security = view.Cluster.Security };
        var plan = Planner.Plan(view);
        var (done, failures, advice, retryAfter) = await actions.RunAsync(cluster, observed, plan, cancellationToken);
        plan = plan with { Advice = [.. advice, .. plan.Advice] };
        if (done.Any(action => action is CallReplica))
        {
            // Writes pause until the next step, so it does not wait for another observation of the whole cluster.
            observed = observed with { Switchover = await switchovers.ReadAsync(ObjectKey.Of(entity), view, cancellationToken) };
            var step = SwitchoverRule.AddTo(new([], []), new ClusterView(cluster, observed, time.GetUtcNow()));
            done = [.. done, .. (await actions.RunAsync(cluster, observed, step, cancellationToken)).Done];
            plan = plan with { Promoted = step.Promoted };
        }

        // Writes pause during a switchover, so it does not wait for other namespaces.
        if (!PromotedCondition.IsOpen(plan.Promoted))
        {
            var (copied, obstacles) = await teams.ReconcileAsync(ObjectKey.Of(entity), view, cancellationToken);
            (done, plan) = ([.. done, .. copied], plan with { Advice = [.. plan.Advice, .. obstacles] });
        }

        LogSteps(ObjectKey.Of(entity).ToString(), done);
        await events.PublishActionsAsync(entity, done, cancellationToken);
        var isBackingUp = false;
        if (entity.Metadata.DeletionTimestamp is null)
        {
            // This precedes the status update, because the old conditions show whether a CronJob is left to delete.
            try
            {
                isBackingUp = await backups.ReconcileAsync(cluster, observed, cancellationToken);
            }
            catch (ApiServerException failure)
            {
                failures = [.. failures, $"The PaxosBackups or the verification CronJob cannot be updated: {failure.Message}"];
            }

            var status = StatusReport.Build(view, plan.WithFailures(failures, view));
            status = done.Any(action => action is ForgetPartner) ? status with { Partner = null } : status;
            await UpdateStatusAsync(entity, cluster, status, cancellationToken);
            if (PromotedCondition.IsOpen(plan.Promoted))
            {
                var isFollowed = plan.Promoted!.Status == "Unknown" && observed.Switchover.Replica is not null && failures.Count == 0;
                return ReconciliationResult.Success(isFollowed ? SwitchingInterval : SwitchRetryInterval);
            }
        }

        if (failures.Count == 0 && !plan.IsChanging)
        {
            healthPoller.Follow(ObjectKey.Of(entity), observed);
        }

        return failures.Count == 0
            ? ReconciliationResult.Success(plan.IsChanging || isBackingUp ? ChangingInterval : SettledInterval)
            : await ReportFailureAsync(entity, failures, retryAfter, cancellationToken);
    }

    public Task<ReconciliationResult> DeletedAsync(ClusterResource entity, CancellationToken cancellationToken)
    {
        healthPoller.Forget(ObjectKey.Of(entity));
        history.Forget(ObjectKey.Of(entity));
        return Task.FromResult(ReconciliationResult.Success());
    }

    public Task CleanUpAsync(ObjectKey key, CancellationToken cancellationToken) => teams.ReleaseAsync(key, cancellationToken);

    // Returns whether this operator manages the cluster. If status.keptBy names another operator, this one periodically asks it through
    // that field to confirm that it is alive, and takes over if it does not.
    private async Task<bool> DecideManagementAsync(ClusterResource entity, PaxosCluster cluster, CancellationToken cancellationToken)
    {
        var managedBy = cluster.Status.KeptBy;
        var step = history.DecideManagement(ObjectKey.Of(entity), managedBy);
        if (step == ManagementStep.Manage)
        {
            if (ManagingOperator.FromStatus(managedBy) is { } other && other != history.OperatorName)
            {
                LogTakenOver(ObjectKey.Of(entity).ToString(), other);
            }

            return true;
        }

        if (step == ManagementStep.RequestConfirmation)
        {
            LogStandby(ObjectKey.Of(entity).ToString(), ManagingOperator.FromStatus(managedBy)!);
            var status = cluster.Status with { KeptBy = ManagingOperator.WithConfirmationRequest(managedBy!, history.OperatorName) };
            await client.UpdateStatusAsync(entity, entity.Status?.DeepClone().AsObject(), StatusJson.Write(status), cancellationToken);
        }

        return false;
    }

    // Events expire after an hour, so pod restarts are also logged.
    private void LogSteps(string cluster, IEnumerable<PlannedAction> done)
    {
        foreach (var action in done)
        {
            if (action is DeletePod delete)
            {
                LogReplaced(cluster, delete.Pod, delete.Reason);
            }
            else if (action is AcceptorAction step)
            {
                LogAcceptors(cluster, step.Message);
            }
        }
    }

    private async Task<ReconciliationResult> ReportFailureAsync(
        ClusterResource entity, IReadOnlyList<string> failures, TimeSpan? retryAfter, CancellationToken cancellationToken)
    {
        var text = string.Join(" ", failures);
        await events.PublishFailureAsync(entity, text, cancellationToken);
        return ReconciliationResult.Failure(text, requeueAfter: retryAfter);
    }

    private async Task UpdateStatusAsync(
        ClusterResource entity, PaxosCluster cluster, ClusterStatus status, CancellationToken cancellationToken)
    {
        try
        {
            // Compare a copy: comparing expands the JSON into a much larger tree, which would stay in the cache.
            var current = entity.Status?.DeepClone().AsObject();
            if (await client.UpdateStatusAsync(
                entity, current, StatusJson.Write(status with { KeptBy = history.OperatorName }), cancellationToken))
            {
                await events.PublishChangesAsync(entity, cluster.Status, status, cancellationToken);
            }
        }
        catch (ApiServerException failure) when (failure.IsNotFound || failure.IsConflict)
        {
            // The resource was deleted, or also created again, since it was read. If it exists, the next call updates its status.
        }
    }

    [LoggerMessage(3503, LogLevel.Information, "{Cluster}: the pod {Pod} is replaced ({Reason}).")]
    private partial void LogReplaced(string cluster, string pod, string reason);

    [LoggerMessage(3504, LogLevel.Information, "{Cluster}: {Step}")]
    private partial void LogAcceptors(string cluster, string step);

    [LoggerMessage(
        3501, LogLevel.Information, "{Cluster} is managed by the operator {Keeper}. This operator changes nothing while that one runs.")]
    private partial void LogStandby(string cluster, string keeper);

    [LoggerMessage(
        3502, LogLevel.Information, "{Cluster} is now managed by this operator. The operator {Keeper} has not responded for five minutes.")]
    private partial void LogTakenOver(string cluster, string keeper);
}
