using Paxos.Node.Disk.Storage;
using Paxos.Protocol;
using Paxos.Protocol.Messages;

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

    private readonly Lane reads = new("value reads", ReadersMax);
    private readonly Lane writes = new("value writes", 1);
    private volatile bool isStopping;

    /// <summary>Takes a request of the learner; never waits for the disk.</summary>
    public void Enqueue(ValueWork work)
    {
        var lane = work is ReadValues ? reads : writes;
        lock (lane)
        {
            lane.Queue.Enqueue(work);
            Monitor.Pulse(lane);
            if (lane.Queue.Count > lane.Idle && lane.Threads.Count < lane.ThreadsMax && !isStopping)
            {
                lane.Threads.Add(new Thread(() => Run(lane)) { Name = lane.Name, IsBackground = true });
                lane.Threads[^1].Start();
            }
        }
    }

    /// <summary>Stops after the work in flight. No snapshot refers to values that are unwritten by then.</summary>
    public void Dispose()
    {
        isStopping = true;
        foreach (var lane in new[] { reads, writes })
        {
            lock (lane)
            {
                Monitor.PulseAll(lane);
            }

            lane.Threads.ForEach(thread => thread.Join());
        }

        folder.Dispose();
    }

    private void Run(Lane lane)
    {
        try
        {
            while (RunNext(lane))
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
    private bool RunNext(Lane lane)
    {
        ValueWork? work;
        lock (lane)
        {
            for (; lane.Queue.Count == 0 && !isStopping; lane.Idle--)
            {
                lane.Idle++;
                Monitor.Wait(lane);
            }

            work = isStopping ? null : lane.Queue.Dequeue();
        }

        if (work?.Run(folder) is { } result)
        {
            report(result);
        }

        return work is not null;
    }

    private sealed class Lane(string name, int threadsMax)
    {
        public string Name => name;

        public int ThreadsMax => threadsMax;

        public Queue<ValueWork> Queue { get; } = new();

        public List<Thread> Threads { get; } = [];

        public int Idle { get; set; }
    }
}
