using Paxos.Serving.FlowControl;
using Paxos.Store;
using Paxos.Store.Capacity;

namespace Paxos.Node.FlowControl;

/// <summary>
/// Admits writes that enlarge the store by reserving capacity (credit) for them, so that the store stays within its limits. A thread-safe,
/// asynchronous wrapper of <see cref="WriteControl"/>.
/// </summary>
/// <remarks>
/// This node learns the store's size only by periodic checks. Each check grants it credit: a part of the free capacity, in bytes, that it
/// may write until the next check. A write takes its estimated growth from the credit. If too little is left, it triggers an early check
/// and waits, and is refused if the store turns out to be full.
/// </remarks>
internal sealed class WriteGate(TimeProvider timeProvider)
{
    private static readonly Task<WriteVerdict?> Granted = Task.FromResult<WriteVerdict?>(null);

    private readonly Lock gate = new();
    private readonly WriteControl control = new();
    private TaskCompletionSource sizeCheckDue = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long finishedBytes;

    /// <summary>Completes when the store's size should be checked ahead of schedule.</summary>
    public Task Demand => Volatile.Read(ref sizeCheckDue).Task;

    /// <summary>Whether writes are currently accepted and, if not, which limit refuses them.</summary>
    public WriteVerdict Verdict => Read(it => it.Verdict);

    public StoreCapacity Capacity => Read(it => it.Credit.Capacity);

    /// <summary>Reads under the lock.</summary>
    public T Read<T>(Func<WriteControl, T> read)
    {
        lock (gate)
        {
            return read(control);
        }
    }

    /// <summary>Updates the <see cref="WriteControl"/> under the lock.</summary>
    public void Update(Action<WriteControl> update)
    {
        lock (gate)
        {
            update(control);
            if (!control.Credit.IsCheckDue && sizeCheckDue.Task.IsCompleted)
            {
                Volatile.Write(ref sizeCheckDue, new(TaskCreationOptions.RunContinuationsAsynchronously));
            }
        }
    }

    /// <summary>Takes credit for a write, which must then be followed by <see cref="End"/>.</summary>
    /// <returns>Null, or why the write is refused.</returns>
    /// <exception cref="TimeoutException">No credit came within the deadline.</exception>
    public Task<WriteVerdict?> TakeAsync(long bytes, Operation wrapped, TimeSpan deadline, CancellationToken cancellationToken)
    {
        var isGuessed = WriteGrowth.IsGuessed(Caller.Unwrap(wrapped).Inner, bytes);
        lock (gate)
        {
            var decision = control.Credit.TryTake(bytes, isGuessed) ? Granted : WaitAsync(bytes, wrapped, deadline, cancellationToken);
            if (control.Credit.IsCheckDue)
            {
                sizeCheckDue.TrySetResult();
            }

            return decision;
        }
    }

    /// <summary>Records that a write has completed or was abandoned.</summary>
    public void End(long bytes) => Interlocked.Add(ref finishedBytes, bytes);

    /// <summary>Starts a check of the store's actual size, which covers the writes that have finished so far.</summary>
    public SizeCheck BeginCheck() => Read(it => it.Credit.BeginCheck(Interlocked.Read(ref finishedBytes)));

    /// <summary>Records a refusal by the store, and returns the error for the caller.</summary>
    public FailedResult OnRefusal(FailedResult failed)
    {
        lock (gate)
        {
            if (failed.Error == StoreError.QuotaExceeded)
            {
                return failed with { Message = control.AlarmVerdict.Sentence };
            }

            // Prefix tracks the quotas of key prefixes.
            control.Prefix.OnRefusal(failed);
            return failed;
        }
    }

    // Runs under the lock until its first await.
    private async Task<WriteVerdict?> WaitAsync(long bytes, Operation wrapped, TimeSpan deadline, CancellationToken cancellationToken)
    {
        var decision = new TaskCompletionSource<WriteVerdict?>(TaskCreationOptions.RunContinuationsAsynchronously);
        var (_, operation) = Caller.Unwrap(wrapped);

        // Known is the write's growth without the part that is only a guess.
        var waitingWrite = control.Credit.Wait(
            bytes, WriteGrowth.Known(operation), isGranted => decision.SetResult(isGranted ? null : control.Verdict));
        await ((Task)decision.Task).WaitAsync(deadline, timeProvider, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // Granting and timing out both happen under the lock, so an abandoned write never takes credit.
        lock (gate)
        {
            if (control.Credit.TryWithdraw(waitingWrite))
            {
                cancellationToken.ThrowIfCancellationRequested();
                throw new TimeoutException();
            }
        }

        return await decision.Task;
    }
}
