using System.Collections.Concurrent;
using k8s;
using k8s.Models;
using Microsoft.Extensions.Logging;
using Paxos.Kubernetes;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Controllers;

/// <summary>The non-generic interface of a controller's worker loop.</summary>
internal interface IControllerRunner
{
    /// <summary>Runs until it is cancelled. Called once this instance is the leader and all caches have synced.</summary>
    public Task RunAsync(CancellationToken cancellationToken);
}

/// <summary>
/// Calls a controller for each key of the queue, and again after failures. At intervals it adds every resource to the queue.
/// </summary>
internal sealed partial class ControllerRunner<TEntity>(
    IEntityController<TEntity> controller,
    EntityStore<TEntity> store,
    ControllerQueue<TEntity> queue,
    OperatorSettings settings,
    OperatorMetrics metrics,
    Leadership leadership,
    TimeProvider time,
    ILogger<ControllerRunner<TEntity>> logger) : IControllerRunner
    where TEntity : class, IKubernetesObject<V1ObjectMeta>
{
    // Plain text logs show the formatted scope; JSON logs also have its fields.
    private static readonly Func<ILogger, string, long?, string, IDisposable?> LogScope =
        LoggerMessage.DefineScope<string, long?, string>("{Cluster}, generation {Generation}, call {ReconcileId}");

    private readonly string resource = EntityType.Of<TEntity>().Resource;

    // Deletions not yet passed to the controller. Entries are added only while leading, so each key is in the queue, too.
    private readonly ConcurrentDictionary<ObjectKey, TEntity> deleted = new();

    /// <summary>Subscribes the runner to changes of the store, and the metrics to its queue.</summary>
    public void Subscribe()
    {
        store.Changed += OnChanged;
        metrics.AddGauge("paxos_operator_queue_depth", [("resource", resource)], () => queue.Work.Depth);
        metrics.AddGauge("paxos_operator_failing", [("resource", resource)], () => queue.Work.Failing);
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var workers = Enumerable.Range(0, settings.MaxParallelReconciliations).Select(_ => WorkAsync(cancellationToken));
        await Task.WhenAll([ResyncAsync(cancellationToken), .. workers]);
    }

    // The operator's own status updates must not trigger a reconciliation. The status's inputs are watched separately.
    private void OnChanged(TEntity? before, TEntity? after)
    {
        var key = ObjectKey.Of(after ?? before!);
        if (after is null && leadership.IsLeading)
        {
            deleted[key] = before!;
        }

        if (after is null || before is null || Differs(before.Metadata, after.Metadata))
        {
            queue.Add(key);
        }
    }

    private static bool Differs(V1ObjectMeta before, V1ObjectMeta after) =>
        before.Generation != after.Generation
        || before.DeletionTimestamp != after.DeletionTimestamp
        || !AreEqual(before.Labels, after.Labels)
        || !AreEqual(before.Annotations, after.Annotations);

    private static bool AreEqual(IDictionary<string, string>? left, IDictionary<string, string>? right) =>
        (left?.Count ?? 0) == (right?.Count ?? 0)
        && (left ?? new Dictionary<string, string>()).All(pair => right!.TryGetValue(pair.Key, out var other) && other == pair.Value);

    private async Task ResyncAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            foreach (var entity in store.All)
            {
                queue.Add(ObjectKey.Of(entity));
            }

            // Jitter of 20 % keeps several operators from loading the server at the same time.
            await Task.Delay(settings.ResyncInterval * (0.8 + (0.4 * Random.Shared.NextDouble())), time, cancellationToken);
        }
    }

    private async Task WorkAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var key = await queue.Work.TakeAsync(cancellationToken);
            try
            {
                await HandleAsync(key, cancellationToken);
            }
            finally
            {
                queue.Work.Done(key);
            }
        }
    }

    private async Task HandleAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        if (deleted.TryRemove(key, out var lastSeen) && !await ReconcileOnceAsync(key, lastSeen, isDeleted: true, cancellationToken))
        {
            deleted.TryAdd(key, lastSeen);
            return;
        }

        if (store.Find(key) is { } entity)
        {
            await ReconcileOnceAsync(key, entity, isDeleted: false, cancellationToken);
        }
        else
        {
            Requeue(key, await InvokeControllerAsync(CleanUpAsync, cancellationToken));
        }

        async Task<ReconciliationResult> CleanUpAsync(CancellationToken token)
        {
            await controller.CleanUpAsync(key, token);
            return ReconciliationResult.Success();
        }
    }

    private async Task<bool> ReconcileOnceAsync(ObjectKey key, TEntity entity, bool isDeleted, CancellationToken cancellationToken)
    {
        using var scope = LogScope(logger, key.ToString(), entity.Metadata.Generation, Guid.NewGuid().ToString("N")[..8]);
        var started = time.GetTimestamp();
        var result = await InvokeControllerAsync(
            token => isDeleted ? controller.DeletedAsync(entity, token) : controller.ReconcileAsync(entity, token), cancellationToken);
        metrics.RecordReconciliation(resource, result.IsSuccess ? "success" : "failure", time.GetElapsedTime(started));
        Requeue(key, result);
        return result.IsSuccess;
    }

    private void Requeue(ObjectKey key, ReconciliationResult result)
    {
        if (result.IsSuccess)
        {
            queue.Work.Forget(key);
            if (result.RequeueAfter is { } delay)
            {
                queue.AddAfter(key, delay);
            }
        }
        else if (leadership.IsLeading)
        {
            LogFailed(key.ToString(), result.ErrorMessage!, result.Error);
            queue.Work.AddAfterFailure(key, result.RequeueAfter ?? (result.Error as ApiServerException)?.RetryAfter);
        }
    }

    // Every exception of a controller becomes a failure, because one resource must not end the operator for all others.
    private async Task<ReconciliationResult> InvokeControllerAsync(
        Func<CancellationToken, Task<ReconciliationResult>> call, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(settings.ReconciliationTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            return await call(linked.Token);
        }
        catch (OperationCanceledException e) when (timeout.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            return ReconciliationResult.Failure($"timed out after {settings.ReconciliationTimeout.TotalSeconds} s", e);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            return ReconciliationResult.Failure(e.Message, e);
        }
    }

    [LoggerMessage(3301, LogLevel.Warning, "Reconciling {Resource} failed and will be retried: {Why}")]
    private partial void LogFailed(string resource, string why, Exception? error);
}
