using System.Diagnostics.CodeAnalysis;

namespace Paxos.Operator.Runtime.Controllers;

/// <summary>
/// Keys of resources to reconcile, each at most once however often it was added. A key that is added while it is processed is returned
/// again afterwards, so no change is lost, and no key is processed twice at the same time. The number of resources bounds the queue: each
/// key is in it at most once as due, once as delayed and once as failed. Thread-safe.
/// </summary>
internal sealed class WorkQueue(Backoff backoff, TimeProvider time) : IDisposable
{
    private readonly Lock gate = new();
    private readonly Queue<ObjectKey> due = new();
    private readonly HashSet<ObjectKey> dirty = [];
    private readonly HashSet<ObjectKey> processing = [];
    private readonly Dictionary<ObjectKey, DateTimeOffset> delayed = [];
    private readonly Dictionary<ObjectKey, int> failures = [];
    private TaskCompletionSource added = New();
    private ITimer? timer;

    /// <summary>The number of keys that wait for a worker.</summary>
    public int Depth
    {
        get
        {
            lock (gate)
            {
                return due.Count;
            }
        }
    }

    /// <summary>The number of keys whose last call failed.</summary>
    public int Failing
    {
        get
        {
            lock (gate)
            {
                return failures.Count;
            }
        }
    }

    public void Add(ObjectKey key)
    {
        lock (gate)
        {
            AddDue(key);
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
            var moment = time.GetUtcNow() + delay;
            if (!delayed.TryGetValue(key, out var earlier) || moment < earlier)
            {
                delayed[key] = moment;
                SetTimer();
            }
        }
    }

    /// <summary>Adds a key again after a failure, with a delay that grows with each one. The number of retries is not limited.</summary>
    /// <param name="delayMin">The delay that the server requested; null for none.</param>
    public void AddAfterFailure(ObjectKey key, TimeSpan? delayMin = null)
    {
        TimeSpan delay;
        lock (gate)
        {
            var count = failures[key] = failures.GetValueOrDefault(key) + 1;
            delay = backoff.After(count, Random.Shared.NextDouble());
        }

        AddAfter(key, delayMin > delay ? delayMin.Value : delay);
    }

    /// <summary>Resets the back-off of a key after a success.</summary>
    public void Forget(ObjectKey key)
    {
        lock (gate)
        {
            failures.Remove(key);
        }
    }

    /// <summary>
    /// Waits for a due key and returns the one that has waited longest. A delayed addition of the same key is dropped, because the call
    /// that follows decides anew when to call again.
    /// </summary>
    public async Task<ObjectKey> TakeAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            Task next;
            lock (gate)
            {
                if (TryTake(out var key))
                {
                    return key.Value;
                }

                next = added.Task;
            }

            await next.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Ends the processing of a key. If it was added meanwhile, it is due again.</summary>
    public void Done(ObjectKey key)
    {
        lock (gate)
        {
            processing.Remove(key);
            if (dirty.Contains(key))
            {
                due.Enqueue(key);
                Signal();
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

    private static TaskCompletionSource New() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private void AddDue(ObjectKey key)
    {
        if (dirty.Add(key) && !processing.Contains(key))
        {
            due.Enqueue(key);
            Signal();
        }
    }

    private bool TryTake([NotNullWhen(true)] out ObjectKey? key)
    {
        key = due.TryDequeue(out var first) ? first : null;
        if (key is null)
        {
            return false;
        }

        dirty.Remove(first);
        delayed.Remove(first);
        processing.Add(first);
        return true;
    }

    private void Signal()
    {
        var waited = added;
        added = New();
        waited.SetResult();
    }

    private void SetTimer()
    {
        if (delayed.Count == 0)
        {
            return;
        }

        var wait = delayed.Values.Min() - time.GetUtcNow();
        wait = wait > TimeSpan.Zero ? wait : TimeSpan.Zero;
        if (timer is null)
        {
            timer = time.CreateTimer(_ => MoveDue(), null, wait, Timeout.InfiniteTimeSpan);
        }
        else
        {
            timer.Change(wait, Timeout.InfiniteTimeSpan);
        }
    }

    private void MoveDue()
    {
        lock (gate)
        {
            var now = time.GetUtcNow();
            foreach (var key in delayed.Where(pair => pair.Value <= now).Select(pair => pair.Key).ToList())
            {
                delayed.Remove(key);
                AddDue(key);
            }

            SetTimer();
        }
    }
}
