using Paxos.Node.Memory;
using Paxos.Node.Monitoring.Health;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Scheduling;

/// <summary>
/// Keeps writes from running ahead of the checks of the store's size. The alarm comes by the log, so a fast writer could fill a learner's
/// memory between two checks. Each check gives this node credit for a part of the free room; a write without credit waits for the next
/// check, which it brings forward. May be used from any thread.
/// </summary>
internal sealed class StoreSpace
{
    /// <summary>The credit before the first check.</summary>
    public const long FirstCredit = 1 << 20;

    // What the store counts for a new key and its version, beside their bytes.
    private const int KeyOverheadBytes = 240;

    // The value that such a put copies is not known here.
    private const int KeptValueBytes = 1 << 20;

    private readonly Lock guard = new();
    private readonly Queue<(long Bytes, TaskCompletionSource<bool> IsTaken)> waiting = new();
    private TaskCompletionSource demand = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile FailedResult refusal = RefusalOf("");
    private long credit = FirstCredit;
    private long step = FirstCredit;
    private long demandAt = FirstCredit;

    // Sums since the start: of the writes that were let in, of those that have ended, and of those that the last check has seen.
    private long taken;
    private long ended;
    private long counted;

    /// <summary>The answer to a write that finds the store full. Its message continues "The cluster", and names the limit.</summary>
    public FailedResult Refusal => refusal;

    /// <summary>Completes when the store should be checked before its time.</summary>
    public Task Demand => Volatile.Read(ref demand).Task;

    /// <summary>The bytes of all writes that were let in.</summary>
    public long Taken => Interlocked.Read(ref taken);

    /// <summary>Read before a check reads the store's size, and given to <see cref="Renew"/>.</summary>
    public long Ended => Interlocked.Read(ref ended);

    /// <summary>How much an operation may enlarge the store; 0 for those that an alarm lets pass, which are the way out of it.</summary>
    public static long GrowthOf(Operation operation) => operation switch
    {
        PutOperation put => KeyOverheadBytes + put.Key.Length + (put.KeepsValue ? KeptValueBytes : put.Value.Length),
        CompareAndSetOperation compare => KeyOverheadBytes + compare.Key.Length + compare.Value.Length,
        AppendOperation append => KeyOverheadBytes + append.Value.Length,
        GrantLeaseOperation => KeyOverheadBytes,
        TransactionOperation transaction => Math.Max(transaction.Then.Sum(GrowthOf), transaction.Else.Sum(GrowthOf)),
        _ => 0,
    };

    /// <summary>Takes credit for a write, which must then be followed by <see cref="End"/>.</summary>
    /// <returns>False if the store is beyond what the learners hold.</returns>
    /// <exception cref="TimeoutException">No credit came within the deadline.</exception>
    public Task<bool> TakeAsync(long bytes, TimeSpan deadline, TimeProvider timeProvider, CancellationToken cancellationToken)
    {
        lock (guard)
        {
            var hasCredit = waiting.Count == 0 && taken - counted < credit;
            taken += hasCredit ? bytes : 0;
            if (!hasCredit || taken >= demandAt)
            {
                demand.TrySetResult();
            }

            if (hasCredit)
            {
                return Task.FromResult(true);
            }

            var isTaken = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
            waiting.Enqueue((bytes, isTaken));
            return WaitAsync(isTaken, deadline, timeProvider, cancellationToken);
        }
    }

    /// <summary>The write has its answer, or nobody waits for it any more.</summary>
    public void End(long bytes) => Interlocked.Add(ref ended, bytes);

    /// <summary>Takes the result of a check, and lets waiting writes go on or refuses them.</summary>
    /// <param name="endedBefore"><see cref="Ended"/> when the check began.</param>
    /// <param name="storeBytes">Null if the store did not answer. Then writes go on, in small steps, and meet the cause themselves.</param>
    /// <param name="clientNodes">How many nodes take writes, each with a credit of its own.</param>
    public void Renew(long endedBefore, long? storeBytes, StoreLimit limit, int clientNodes)
    {
        refusal = limit.Room is { IsDisk: true } disk
            ? new(StoreError.QuotaExceeded, HealthEvaluator.SentenceOf(disk))
            : RefusalOf($"; {limit.Describe()}");
        var room = limit.Room?.Bytes ?? long.MaxValue;
        var isFull = storeBytes > room;
        lock (guard)
        {
            // Near the limit all nodes together may pass it by a sixteenth, which the learners' headroom takes.
            step = limit.Room is null ? FirstCredit : room / 32 / clientNodes;
            credit = isFull ? 0 : limit.Room is null ? room : Math.Max(2 * step, (room - (storeBytes ?? room)) / 4 / clientNodes);
            counted = endedBefore;
            while (waiting.TryPeek(out var next) && (isFull || taken - counted < credit || next.IsTaken.Task.IsCompleted))
            {
                taken += waiting.Dequeue().IsTaken.TrySetResult(!isFull) && !isFull ? next.Bytes : 0;
            }

            demandAt = taken + step;
            if (waiting.Count == 0 && demand.Task.IsCompleted)
            {
                Volatile.Write(ref demand, new(TaskCreationOptions.RunContinuationsAsynchronously));
            }
        }
    }

    private static FailedResult RefusalOf(string limit) =>
        new(StoreError.QuotaExceeded, HealthEvaluator.SentenceOf(AlarmKind.StoreFull) + limit);

    // The source decides between credit and giving up, so that no credit is taken for a write that has left.
    private static async Task<bool> WaitAsync(
        TaskCompletionSource<bool> isTaken, TimeSpan deadline, TimeProvider timeProvider, CancellationToken cancellationToken)
    {
        await using var timer = timeProvider.CreateTimer(
            _ => isTaken.TrySetException(new TimeoutException()), null, deadline, Timeout.InfiniteTimeSpan);
        await using var registration = cancellationToken.Register(() => isTaken.TrySetCanceled(cancellationToken));
        return await isTaken.Task;
    }
}
