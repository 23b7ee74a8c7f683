using System.Collections.Concurrent;
using System.Threading.Channels;
using k8s;
using k8s.Models;

namespace Paxos.Operator.Runtime.Controllers;

/// <summary>
/// Keys of resources to reconcile, each at most once however often it was added. A key that is added while it is processed is returned
/// again afterwards, so no change is lost, and no key is processed twice at the same time. The number of resources bounds the queue: each
/// key is in it at most once as ready, once as delayed and once as failed. Thread-safe.
/// </summary>
public sealed class WorkQueue(Backoff backoff, TimeProvider time) : IDisposable
{
    private readonly Lock gate = new();
    private readonly Channel<ObjectKey> ready = Channel.CreateUnbounded<ObjectKey>();
    private readonly HashSet<ObjectKey> dirty = [];
    private readonly HashSet<ObjectKey> processing = [];
    private readonly Dictionary<ObjectKey, DateTimeOffset> delayed = [];
    private readonly ConcurrentDictionary<ObjectKey, int> failures = [];
    private ITimer? timer;

    /// <summary>The number of keys that wait for a worker.</summary>
    public int Depth => ready.Reader.Count;

    /// <summary>The number of keys whose last reconciliation failed.</summary>
    public int Failing => failures.Count;

    public void Add(ObjectKey key)
    {
        lock (gate)
        {
            Enqueue(key);
        }
    }

    /// <summary>Adds a key after a delay. When it is added several times, the earliest time counts.</summary>
    public void AddAfter(ObjectKey key, TimeSpan delay)
    {
        if (delay <= TimeSpan.Zero)
        {
            Add(key);
            return;
        }

        lock (gate)
        {
            var dueAt = time.GetUtcNow() + delay;
            if (!delayed.TryGetValue(key, out var earlier) || dueAt < earlier)
            {
                delayed[key] = dueAt;
                SetTimer();
            }
        }
    }

    /// <summary>Adds a key again after a failure, with a delay that grows with each one. The number of retries is not limited.</summary>
    /// <param name="delayMin">The delay that the server requested; null for none.</param>
    public void AddAfterFailure(ObjectKey key, TimeSpan? delayMin = null)
    {
        var delay = backoff.After(failures.AddOrUpdate(key, 1, (_, count) => count + 1), Random.Shared.NextDouble());
        AddAfter(key, delayMin > delay ? delayMin.Value : delay);
    }

    /// <summary>Resets the back-off of a key after a success.</summary>
    public void Forget(ObjectKey key) => failures.TryRemove(key, out _);

    /// <summary>
    /// Waits for a ready key and returns the oldest. Any delayed entry for that key is dropped, because the coming reconciliation schedules
    /// the next one.
    /// </summary>
    public async Task<ObjectKey> TakeAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            lock (gate)
            {
                if (ready.Reader.TryRead(out var key))
                {
                    dirty.Remove(key);
                    delayed.Remove(key);
                    processing.Add(key);
                    return key;
                }
            }

            await ready.Reader.WaitToReadAsync(cancellationToken);
        }
    }

    /// <summary>Ends the processing of a key. If it was added meanwhile, it is queued again.</summary>
    public void Done(ObjectKey key)
    {
        lock (gate)
        {
            processing.Remove(key);
            if (dirty.Contains(key))
            {
                ready.Writer.TryWrite(key);
            }
        }
    }

    public void Dispose()
    {
        lock (gate)
        {
            timer?.Dispose();
            timer = null;
        }
    }

    private void Enqueue(ObjectKey key)
    {
        if (dirty.Add(key) && !processing.Contains(key))
        {
            ready.Writer.TryWrite(key);
        }
    }

    private void SetTimer()
    {
        if (delayed.Count == 0)
        {
            return;
        }

        var wait = delayed.Values.Min() - time.GetUtcNow();
        timer ??= time.CreateTimer(_ => EnqueueDueKeys(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        timer.Change(wait > TimeSpan.Zero ? wait : TimeSpan.Zero, Timeout.InfiniteTimeSpan);
    }

    private void EnqueueDueKeys()
    {
        lock (gate)
        {
            var now = time.GetUtcNow();
            foreach (var key in delayed.Where(pair => pair.Value <= now).Select(pair => pair.Key).ToList())
            {
                delayed.Remove(key);
                Enqueue(key);
            }

            SetTimer();
        }
    }
}

/// <summary>
/// The work queue of one kind. It accepts keys only while this instance leads: a new leader reconciles every resource anyway.
/// </summary>
public sealed class ControllerQueue<TEntity>(OperatorSettings settings, Leadership leadership, TimeProvider time) : IDisposable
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
