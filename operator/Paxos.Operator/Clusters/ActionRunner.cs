using System.Diagnostics;
using System.Net;
using k8s;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;
using Paxos.Operator.Planning.Switching;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Client;

namespace Paxos.Operator.Clusters;

/// <summary>
/// Executes a plan. The other actions continue when one fails, and a later reconciliation repeats it if it is still planned.
/// </summary>
internal sealed class ActionRunner(
    KubernetesClient client,
    ClusterObserver observer,
    INodeProbe nodes,
    AccessAdmin users,
    SwitchoverAdmin switchovers,
    ClusterHistory history,
    TimeProvider time)
{
    /// <summary>The only conflict that a retry cannot solve.</summary>
    private const string AlreadyExists = "AlreadyExists";

    /// <exception cref="LeadershipLostException">This instance does not lead any more.</exception>
    public async Task<ActionResult> RunAsync(
        PaxosCluster cluster, ObservedState observed, Plan plan, CancellationToken cancellationToken)
    {
        var done = new List<PlannedAction>();
        var failures = new List<string>();
        var advice = new List<PlannedAdvice>();
        TimeSpan? retryAfter = null;
        foreach (var action in plan.Actions)
        {
            try
            {
                if (await ExecuteAsync(cluster, observed, action, cancellationToken))
                {
                    done.Add(action);
                }
            }
            catch (ApiServerException failure) when (failure.IsConflict && failure.Reason != AlreadyExists)
            {
                // Another client, such as the object's own controller, has written it since it was read. The next plan sees the change.
            }
            catch (ApiServerException failure) when (action.Reason == Reasons.StorageReverted)
            {
                // Before version 1.32, Kubernetes lowers no request. The volume has what the spec asks for, so nothing is broken.
                advice.Add(new PlannedAdvice(action.Reason, $"{action.Subject} keeps its larger request: {failure.Detail.TrimEnd('.')}."));
            }
            catch (ApiServerException failure) when (failure.Code == HttpStatusCode.Forbidden && action is GrowClaim grow)
            {
                // Automatic expansion is optional. Counting it as a failure would put all later reconciliations into backoff.
                if (grow.Reason == Reasons.StorageExpanded)
                {
                    advice.Add(new PlannedAdvice(Reasons.StorageNotExpandable, grow.DescribeRefusal(failure.Detail)));
                }
                else
                {
                    failures.Add($"{action.Reason}: {grow.DescribeRefusal(failure.Detail)}");
                }
            }
            catch (ActionFailedException failure) when (action is ForgetPartner)
            {
                // The primary works meanwhile, and the next plan asks again.
                advice.Add(new PlannedAdvice(action.Reason, failure.Message));
            }
            catch (Exception failure) when (failure is ApiServerException or ActionFailedException)
            {
                failures.Add($"{action.Reason}: {failure.Message.TrimEnd('.')}.");
                retryAfter = Longest(retryAfter, (failure as ApiServerException)?.RetryAfter);
            }
        }

        return new ActionResult(done, failures, advice, retryAfter);
    }

    private static TimeSpan? Longest(TimeSpan? one, TimeSpan? other) => one is null || other > one ? other : one;

    private async Task<bool> ExecuteAsync(
        PaxosCluster cluster, ObservedState observed, PlannedAction action, CancellationToken cancellationToken)
    {
        switch (action)
        {
            case ApplyObject { IsNew: true } create:
                await CreateAsync(cluster, create.Target, cancellationToken);
                return true;
            case ApplyObject apply:
                await client.ApplyAsync(apply.Target, cancellationToken);
                history.RecordRepair(KeyOf(cluster), apply.Target);
                return true;
            case PointService point:
                await client.MergeAsync(point.Target, point.Patch, cancellationToken);
                return true;
            case AnnotatePod annotate:
                await client.MergeAsync(annotate.Target, annotate.Patch, cancellationToken);
                return true;
            case CallReplica call:
                await switchovers.CallAsync(KeyOf(cluster), cluster, observed, call, cancellationToken);
                return true;
            case ForgetPartner forget:
                await PartnerAdmin.ForgetAsync(observed, forget, cancellationToken);
                return true;
            case WriteSecret write:
                await client.ApplyAsync(SecretIssuer.Build(write), cancellationToken);
                return true;
            case ChangeAccess access:
                await users.ApplyAsync(KeyOf(cluster), cluster.Spec.Auth, observed, access, cancellationToken);
                return true;
            case ChangeQuotas quotas:
                await QuotaAdmin.ApplyAsync(observed, quotas, cancellationToken);
                return true;
            case SaveRescue save:
                await RescueAdmin.SaveAsync(observed, save, cancellationToken);
                return true;
            case GrowClaim grow:
                await client.ApplyAsync(grow.Target, cancellationToken);
                return true;
            case DeleteObject { Target: not V1PersistentVolumeClaim } delete:
                return await client.DeleteAsync(delete.Target, cancellationToken);
            case DeletePod delete:
                return await ReplacePodAsync(cluster, delete, cancellationToken);
            case AcceptorAction step:
                return await RunAcceptorActionAsync(cluster, step, cancellationToken);
            case RequestLeadershipTransfer transfer:
                var leader = observed.Pods.First(pod => pod.Metadata.Name == transfer.Pod);
                await nodes.TransferLeadershipAsync(leader, transfer.Target, observed.Secrets, cancellationToken);
                return true;
            default:
                throw new UnreachableException($"Unknown action {action.GetType().Name}.");
        }
    }

    // An object with this name may belong to somebody else, and server-side apply would take it over.
    private async Task CreateAsync(PaxosCluster cluster, IKubernetesObject<V1ObjectMeta> target, CancellationToken cancellationToken)
    {
        var type = EntityType.Of(target.GetType());
        var metadata = target.Metadata;
        var owner = target.GetLabel(ClusterLabels.Cluster) ?? cluster.Metadata.Name;
        var existing = await client.GetAsync(type, metadata.Name, metadata.NamespaceProperty, cancellationToken);
        if (existing is not null && (string?)existing["metadata"]?["labels"]?[ClusterLabels.Cluster] != owner)
        {
            throw new ActionFailedException(
                $"{Repair.SubjectOf(target)} exists but does not belong to this cluster: it has no label "
                + $"{ClusterLabels.Cluster}={owner}. Give the cluster another name, or delete that object.");
        }

        await client.ApplyAsync(target, cancellationToken);
    }

    private async Task<bool> ReplacePodAsync(PaxosCluster cluster, DeletePod delete, CancellationToken cancellationToken) =>
        await PlanAgainAsync(cluster, cancellationToken) is var (observed, plan)
        && plan.Actions.OfType<DeletePod>().Any(planned => planned.Uid == delete.Uid && planned.IsForced == delete.IsForced)
        && await client.DeleteAsync(observed.Pods.First(pod => pod.Metadata.Uid == delete.Uid), delete.IsForced, cancellationToken);

    private async Task<bool> RunAcceptorActionAsync(PaxosCluster cluster, AcceptorAction step, CancellationToken cancellationToken)
    {
        if (await PlanAgainAsync(cluster, cancellationToken) is not var (observed, plan))
        {
            return false;
        }

        switch (plan.Actions.OfType<AcceptorAction>().FirstOrDefault(planned => planned.Message == step.Message))
        {
            case null:
                return false;
            case ReplaceClaim replace:
                await CreateAsync(cluster, replace.Target, cancellationToken);
                return true;
            case RetireClaim retire:
                await client.ApplyAsync(retire.Target, cancellationToken);
                return true;
            case RemoveAcceptor remove:
                return await client.DeleteAsync(remove.Target, cancellationToken);
            case ChangeAcceptors change:
                return await nodes.ChangeAcceptorsAsync(observed.FindPod(change.Pod)!, change, observed.Secrets, cancellationToken);
            default:
                throw new UnreachableException($"Unknown action {step.GetType().Name}.");
        }
    }

    // The caches may be stale, and a wrong step could cost the quorum. So the plan is made again from what the server has now.
    private async Task<(ObservedState Observed, Plan Plan)?> PlanAgainAsync(PaxosCluster cluster, CancellationToken cancellationToken)
    {
        var key = KeyOf(cluster);
        var resource = await client.GetAsync<ClusterResource>(key.Name, key.Namespace, cancellationToken);
        if (resource?.Metadata.Uid != cluster.Metadata.Uid || resource.Metadata.Generation != cluster.Metadata.Generation
            // status.keptBy names the operator installation that manages the cluster.
            || (ManagingOperator.FromStatus((string?)resource.Status?["keptBy"]) is { } manager && manager != history.OperatorName))
        {
            return null;
        }

        var observed = await observer.FromServerAsync(key, cluster, cancellationToken);
        return (observed, Planner.Plan(cluster, observed, time.GetUtcNow()));
    }

    private static ObjectKey KeyOf(PaxosCluster cluster) => new(cluster.Metadata.Namespace ?? "", cluster.Metadata.Name);
}

/// <summary>The result of a plan.</summary>
/// <param name="Failures">The error messages of the failed actions.</param>
/// <param name="RetryAfter">How long the server asks to wait before a retry; null if it does not.</param>
internal sealed record ActionResult(
    IReadOnlyList<PlannedAction> Done, IReadOnlyList<string> Failures, IReadOnlyList<PlannedAdvice> Advice, TimeSpan? RetryAfter);

/// <summary>An action failed, though not by an error of the API server.</summary>
internal sealed class ActionFailedException(string message, Exception? cause = null) : Exception(message, cause);
