namespace Paxos.Api.Threading;

/// <summary>Sizes the thread pool, whose workers run TLS, HTTP/2 and the handlers.</summary>
public static class WorkerThreads
{
    /// <summary>
    /// One worker per two CPUs; the socket and disk threads need the rest. With one worker per CPU, every small continuation wakes another
    /// thread, and on two CPUs a single write takes 50% longer.
    /// </summary>
    private static int DefaultCount => Math.Max(1, Environment.ProcessorCount / 2);

    /// <summary>How many workers may run at once. The pool starts them when there is work, and adds more only if all are blocked.</summary>
    public static int Count
    {
        get
        {
            ThreadPool.GetMinThreads(out var workers, out _);
            return workers;
        }
    }

    /// <summary>Call this first in a process. It does nothing if the runtime's configuration fixes the pool's size.</summary>
    public static void Configure()
    {
        if (ThreadPool.SetMinThreads(DefaultCount, 1))
        {
            // The pool's target is one thread per CPU. Lowering the minimum does not lower that target, but briefly lowering the maximum
            // lowers it permanently.
            ThreadPool.GetMaxThreads(out var workersMax, out var completionsMax);
            ThreadPool.SetMaxThreads(DefaultCount, completionsMax);
            ThreadPool.SetMaxThreads(workersMax, completionsMax);
        }
    }
}
