using k8s;
using k8s.Models;

namespace Paxos.Operator.Runtime.Controllers;

/// <summary>
/// Reconciles the resources of one kind. Calls for the same resource never overlap; calls for different resources do.
/// </summary>
public interface IEntityController<TEntity>
    where TEntity : IKubernetesObject<V1ObjectMeta>
{
    /// <summary>Compares the desired state with the actual one and takes the next steps. Called after changes and at intervals.</summary>
    /// <param name="entity">The resource from the cache; it must not be changed.</param>
    /// <param name="cancellationToken">Cancelled when the operator stops or loses its leadership, and when the call takes too long.</param>
    public Task<ReconciliationResult> ReconcileAsync(TEntity entity, CancellationToken cancellationToken);

    /// <summary>
    /// Drops what the controller remembers of a deleted resource. Kubernetes deletes the objects that the resource owned.
    /// </summary>
    /// <param name="entity">The resource as it was last seen.</param>
    public Task<ReconciliationResult> DeletedAsync(TEntity entity, CancellationToken cancellationToken);

    /// <summary>
    /// Deletes what a resource that does not exist has left without an owner. A watched object leads to this call, so it also comes for a
    /// resource that was deleted while no operator ran. It is repeated until it does not throw.
    /// </summary>
    public Task CleanUpAsync(ObjectKey key, CancellationToken cancellationToken) => Task.CompletedTask;
}

/// <param name="ErrorMessage">Why it failed; null when it succeeded. A failed call is repeated until it succeeds.</param>
/// <param name="Error">The exception behind the failure, if there was one.</param>
/// <param name="RequeueAfter">
/// When to call again at the latest. Null waits for a change or the next resync, and after a failure for the queue's back-off.
/// </param>
public sealed record ReconciliationResult(string? ErrorMessage, Exception? Error, TimeSpan? RequeueAfter)
{
    public bool IsSuccess => ErrorMessage is null;

    public static ReconciliationResult Success(TimeSpan? requeueAfter = null) => new(null, null, requeueAfter);

    public static ReconciliationResult Failure(string errorMessage, Exception? error = null, TimeSpan? requeueAfter = null) =>
        new(errorMessage, error, requeueAfter);
}
