using Paxos.Disk;
using Paxos.Disk.Storage;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Disk.Threads;

/// <summary>
/// Runs a learner's I/O on its value files (key-value separation): reads on several threads, and all other work in order on one. The
/// learner bounds its requests. Threads start on demand, so a store without value files has none.
/// </summary>
/// <param name="report">Takes the results for the learner; called on these threads.</param>
/// <param name="onFailure">Called when the disk fails; terminates the process.</param>
internal sealed class ValueThreads(ValueFolder folder, Action<Message> report, Action<DiskException> onFailure) : IDisposable
{
    // An SSD serves about this many parallel reads in the time of one.
    private const int ReadersMax = 8;

    private readonly WorkerPool reads = new("value reads", ReadersMax);
    private readonly WorkerPool writes = new("value writes", 1);
    private volatile bool isStopping;

    /// <summary>The files, which any thread may read.</summary>
    public ValueFolder Folder => folder;

    /// <summary>Takes a request of the learner; never waits for the disk.</summary>
    public void Enqueue(ValueWork work)
    {
        var pool = work is ReadValues ? reads : writes;
        lock (pool)
        {
            pool.Queue.Enqueue(work);
            Monitor.Pulse(pool);
            if (pool.Queue.Count > pool.IdleThreads && pool.Threads.Count < pool.ThreadsMax && !isStopping)
            {
                pool.Threads.Add(new Thread(() => Run(pool)) { Name = pool.Name, IsBackground = true });
                pool.Threads[^1].Start();
            }
        }
    }

    /// <summary>
    /// Stops after the work in flight. Dropping queued writes is safe: no snapshot refers to their values yet, and the next start fetches
    /// their batches again.
    /// </summary>
    public void Dispose()
    {
        isStopping = true;
        foreach (var pool in new[] { reads, writes })
        {
            lock (pool)
            {
                Monitor.PulseAll(pool);
            }

            pool.Threads.ForEach(thread => thread.Join());
        }

        folder.Dispose();
    }

    private void Run(WorkerPool pool)
    {
        try
        {
            while (RunNext(pool))
            {
            }
        }
        catch (DiskException failure)
        {
            onFailure(failure);
        }
    }

    // A method of its own, so that no local variable keeps the last values alive while the thread waits.
    [System.Runtime.CompilerServices.MethodImpl(System.Runtime.CompilerServices.MethodImplOptions.NoInlining)]
    private bool RunNext(WorkerPool pool)
    {
        ValueWork? work;
        lock (pool)
        {
            for (; pool.Queue.Count == 0 && !isStopping; pool.IdleThreads--)
            {
                pool.IdleThreads++;
                Monitor.Wait(pool);
            }

            work = isStopping ? null : pool.Queue.Dequeue();
        }

        if (work?.Run(folder) is { } result)
        {
            report(result);
        }

        return work is not null;
    }

    private sealed class WorkerPool(string name, int threadsMax)
    {
        public string Name => name;

        public int ThreadsMax => threadsMax;

        public Queue<ValueWork> Queue { get; } = new();

        public List<Thread> Threads { get; } = [];

        public int IdleThreads { get; set; }
    }
}
