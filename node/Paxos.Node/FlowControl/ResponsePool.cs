using Paxos.Serving.FlowControl;

namespace Paxos.Node.FlowControl;

/// <summary>
/// Limits the memory of responses that clients have not read yet. It counts bytes and holds no buffers: a call reserves its response's
/// estimated size, waiting if necessary, and disposes the <c>Grant</c> when it is done. <see cref="ResponseMemory"/> decides who gets
/// memory; this class adds locking and asynchronous waiting.
/// </summary>
internal sealed class ResponsePool(long capacity, TimeProvider timeProvider)
{
    private static readonly TimeSpan CheckInterval = ResponseMemory.StallTime / 4;
    private static readonly TimeSpan ShortageWindow = TimeSpan.FromSeconds(5);

    private readonly Lock gate = new();
    private readonly ResponseMemory memory = new(capacity);
    private readonly long startedAt = timeProvider.GetTimestamp();
    private TimeSpan? refusedAt;

    public long UsedBytes => memory.UsedBytes;

    /// <summary>Whether a response is waiting for memory, or was recently refused.</summary>
    public bool IsShort
    {
        get
        {
            lock (gate)
            {
                return memory.HasWaiting || Now - refusedAt < ShortageWindow;
            }
        }
    }

    private TimeSpan Now => timeProvider.GetElapsedTime(startedAt);

    /// <summary>Reserves memory without waiting; null if not enough is free.</summary>
    public Grant? TryTake(ResponseReservation response)
    {
        lock (gate)
        {
            memory.Reserve(response, () => { });
            if (!response.IsGranted)
            {
                memory.Release(response);
            }

            return response.IsGranted ? new(this, response) : null;
        }
    }

    /// <summary>Waits for memory; null if the patience has ended.</summary>
    public async Task<Grant?> TakeAsync(ResponseReservation response, Patience patience, CancellationToken cancellationToken)
    {
        var granted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var deadline = Now + patience.Timeout;
        lock (gate)
        {
            memory.Reserve(response, granted.SetResult);
        }

        while (true)
        {
            var timeLeft = deadline - Now;
            lock (gate)
            {
                if (response.IsGranted)
                {
                    return new(this, response);
                }

                if (timeLeft <= TimeSpan.Zero || cancellationToken.IsCancellationRequested
                    || (!patience.OutlastsStalls && memory.IsBlockedByStalled(response, Now)))
                {
                    memory.Release(response);
                    cancellationToken.ThrowIfCancellationRequested();
                    refusedAt = Now;
                    return null;
                }
            }

            await granted.Task.WaitAsync(timeLeft < CheckInterval ? timeLeft : CheckInterval, timeProvider, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>A reservation that is granted.</summary>
    internal sealed class Grant(ResponsePool pool, ResponseReservation response) : IDisposable
    {
        /// <summary>Reserves more bytes, but only while half of the pool is free.</summary>
        public bool TryExtend(long bytes)
        {
            lock (pool.gate)
            {
                return pool.memory.TryExtend(response, bytes);
            }
        }

        /// <summary>Replaces the estimate once the response's actual size is known.</summary>
        public void Resize(long responseBytes, long bytes)
        {
            lock (pool.gate)
            {
                pool.memory.Resize(response, responseBytes, bytes);
            }
        }

        /// <summary>Records whether the response waits for its caller to read (which may count as a stall) or for the cluster.</summary>
        public void SetWaiting(bool forCaller)
        {
            lock (pool.gate)
            {
                response.UnreadSince = forCaller ? pool.Now : null;
            }
        }

        public void Dispose()
        {
            lock (pool.gate)
            {
                pool.memory.Release(response);
            }
        }
    }
}

/// <summary>How long a response waits for its memory.</summary>
/// <param name="OutlastsStalls">Whether it also waits while callers that do not read hold the memory, until their calls are ended.</param>
internal readonly record struct Patience(TimeSpan Timeout, bool OutlastsStalls = false);
