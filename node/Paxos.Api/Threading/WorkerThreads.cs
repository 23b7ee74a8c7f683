namespace Paxos.Api.Threading;

/// <summary>Sizes the thread pool, whose workers run TLS, HTTP/2 and the handlers.</summary>
public static class WorkerThreads
{
    /// <summary>
    /// One for every two processors; the threads of sockets and disks need the rest. With one for each, every small continuation wakes
    /// another thread, and on two processors a single write takes 50% longer.
    /// </summary>
    private static int Default => Math.Max(1, Environment.ProcessorCount / 2);

    /// <summary>How many workers may run at once. The pool starts them when there is work, and adds more only if all are blocked.</summary>
    public static int Count
    {
        get
        {
            ThreadPool.GetMinThreads(out var workers, out _);
            return workers;
        }
    }

    /// <summary>To be called first in a process. A size that the runtime's own settings force stays as it is.</summary>
    public static void Configure()
    {
        if (ThreadPool.SetMinThreads(Default, 1))
        {
            // The pool aims at one thread for each processor. A lower minimum does not lower that aim, but a lower maximum does,
            // permanently.
            ThreadPool.GetMaxThreads(out var workersMax, out var completionsMax);
            ThreadPool.SetMaxThreads(Default, completionsMax);
            ThreadPool.SetMaxThreads(workersMax, completionsMax);
        }
    }
}
