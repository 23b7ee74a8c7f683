using k8s;
using k8s.Models;

namespace Paxos.Operator.Runtime.Controllers;

/// <summary>
/// The work queue of one kind. It takes keys only while this instance leads: a new leader reconciles every resource anyway.
/// </summary>
internal sealed class ControllerQueue<TEntity>(OperatorSettings settings, Leadership leadership, TimeProvider time) : IDisposable
    where TEntity : IKubernetesObject<V1ObjectMeta>
{
    public WorkQueue Work { get; } = new(new Backoff(settings.ErrorBackoffBase, settings.ErrorBackoffMax), time);

    public void Add(ObjectKey key) => AddAfter(key, TimeSpan.Zero);

    public void AddAfter(ObjectKey key, TimeSpan delay)
    {
        if (leadership.IsLeading)
        {
            Work.AddAfter(key, delay);
        }
    }

    public void Dispose() => Work.Dispose();
}
