using Paxos.Store.Capacity;

namespace Paxos.Serving.FlowControl;

/// <summary>
/// A write that waits for credit. <c>Bytes</c> is its estimated growth of the store, and <c>KnownBytes</c> the part that is certain.
/// </summary>
/// <param name="Number">A sequence number, in order of arrival.</param>
/// <param name="Decide">Receives whether the write is accepted. It must not call the <see cref="WriteCredit"/>.</param>
public sealed record WaitingWrite(long Number, long Bytes, long KnownBytes, Action<bool> Decide);

/// <summary>The counters captured just before a client node requests the store's size.</summary>
/// <param name="EndedBytes">The credit of all writes that had finished, and are therefore included in that size.</param>
/// <param name="LastWaiting">The number of the last write that had started to wait.</param>
public readonly record struct SizeCheck(long EndedBytes, long LastWaiting);

/// <summary>
/// Keeps writes from overrunning the quota, or the memory and disks of the learners (the store's replicas). A client node (API server)
/// knows the store's size only by polling it (<c>BeginCheck</c>, <c>EndCheck</c>). Each such check grants "credit": this node's part of the
/// free capacity, in bytes that it may write until the next check. A write that exceeds the credit waits and triggers the next check early,
/// which admits it, refuses it, or calls for a compaction or the alarm NOSPACE (rule S1 in protocol.md).
/// </summary>
public sealed class WriteCredit
{
    // How far writes may overshoot the disk limit: a small part of the reserve that a learner keeps free.
    private const long DiskOvershootBytesMax = 16 << 20;

    // A small request that keeps a value takes much credit, and holds it while it waits for its turn at the learners. So writes whose
    // size is a guess leave a part of the credit, with which small writes pass them.
    private const long SmallBytesMax = 16 << 10;
    private const int ReserveDivisor = 8;

    private readonly LinkedList<WaitingWrite> waiting = [];
    private long credit = InFlightWindow.BytesMax;
    private long nextCheckAtBytes = 1 << 20;
    private long lastWaitingNumber;
    private long passedBytes;
    private bool wasChecked;
    private bool isDiskFull;

    // Running totals: "taken" is the bytes of all admitted writes, and "counted" those that the last size check included.
    private long taken;
    private long counted;

    /// <summary>The configured quota; 0 for none.</summary>
    public long QuotaBytes { get; private set; }

    /// <summary>The learners' memory and disk limits.</summary>
    public StoreCapacity Capacity { get; private set; } = StoreCapacity.Unknown;

    /// <summary>The result of the last check; null if there was none, or the store did not respond.</summary>
    public StoreSize? Size { get; private set; }

    /// <summary>The quota or memory limit that was reached. It is kept while the alarm is active.</summary>
    public SizeLimit? AlarmCause { get; private set; }

    /// <summary>The bytes of the write that waits for a compaction or the alarm; 0 if none does.</summary>
    public long NeededBytes { get; private set; }

    /// <summary>
    /// Whether a limit is reached and the alarm NOSPACE is not active yet. The caller must compact history or raise the alarm.
    /// </summary>
    public bool NeedsAlarm => AlarmCause is not null && Size is { HasAlarm: false };

    /// <summary>Whether the store's size should be checked ahead of schedule.</summary>
    public bool IsCheckDue => waiting.Count > 0 || taken >= nextCheckAtBytes;

    /// <summary>The limit, if any, because of which this node refuses writes. It is gossiped to the other nodes.</summary>
    public ReachedLimit Reached => AlarmCause is { } cause && !NeedsAlarm
        ? new(cause.Kind, cause.Kind == LimitKind.Quota ? cause.Bytes : 0)
        : new(isDiskFull ? LimitKind.LearnerDisk : LimitKind.None);

    /// <summary>Sets the limits. A lower limit reduces the credit at once.</summary>
    public void SetLimits(long quotaBytes, StoreCapacity capacity)
    {
        QuotaBytes = quotaBytes;
        Capacity = capacity;
        credit = ComputeCredit();
        nextCheckAtBytes = Math.Min(nextCheckAtBytes, taken + BytesUntilNextCheck());
    }

    /// <summary>Takes credit for a write; false if it must <see cref="Wait"/>.</summary>
    /// <param name="isGuessed">Whether its size is not certain.</param>
    public bool TryTake(long bytes, bool isGuessed = false)
    {
        var fits = waiting.Count == 0 ? Fits(bytes, isGuessed) : TryPass(bytes);
        taken += fits ? bytes : 0;
        return fits;
    }

    /// <summary>Queues a write with its sizes from <see cref="WriteGrowth"/>. Admission control bounds the queue.</summary>
    public LinkedListNode<WaitingWrite> Wait(long bytes, long knownBytes, Action<bool> decide) =>
        waiting.AddLast(new WaitingWrite(++lastWaitingNumber, bytes, knownBytes, decide));

    /// <summary>Takes a write out of the queue; false if it has been decided.</summary>
    public bool TryWithdraw(LinkedListNode<WaitingWrite> write)
    {
        if (write.List is null)
        {
            return false;
        }

        passedBytes = write == waiting.First ? 0 : passedBytes;
        waiting.Remove(write);
        return true;
    }

    /// <summary>Call it before requesting the store's size.</summary>
    public SizeCheck BeginCheck(long endedBytes) => new(endedBytes, lastWaitingNumber);

    /// <summary>Applies the result of a size check, and admits or refuses waiting writes.</summary>
    /// <param name="size">
    /// Null if the store did not respond. Writes then continue with a small credit, and fail by themselves if the store is down.
    /// </param>
    public void EndCheck(SizeCheck check, StoreSize? size)
    {
        // The earlier cause is kept while the alarm is active. Without a response, it is kept unless the alarm was still to be raised.
        var previousCause = size?.HasAlarm ?? !NeedsAlarm ? AlarmCause : null;
        Size = size;
        wasChecked = true;
        counted = check.EndedBytes;
        credit = ComputeCredit();
        AlarmCause = FindExceeded(0) ?? previousCause;
        isDiskFull = size?.Bytes >= Capacity.Disk?.Bytes;
        NeededBytes = 0;
        AdmitPassing();
        while (waiting.First?.Value is { } next && Evaluate(next, check) is { } isAdmitted)
        {
            waiting.RemoveFirst();
            passedBytes = 0;
            taken += isAdmitted ? next.Bytes : 0;
            next.Decide(isAdmitted);
        }

        nextCheckAtBytes = taken + BytesUntilNextCheck();
    }

    private bool Fits(long bytes, bool isGuessed = false) => taken - counted + bytes <= credit - (isGuessed ? credit / ReserveDivisor : 0);

    // Only so much passes the first write that waits, or that might never find its credit free.
    private bool TryPass(long bytes)
    {
        var passes = bytes <= SmallBytesMax && waiting.First!.Value.Bytes > SmallBytesMax
            && passedBytes + bytes <= credit / ReserveDivisor && Fits(bytes);
        passedBytes += passes ? bytes : 0;
        return passes;
    }

    private void AdmitPassing()
    {
        for (var next = waiting.First?.Next; next is { Value: var write } current;)
        {
            next = current.Next;
            if (TryPass(write.Bytes))
            {
                waiting.Remove(current);
                taken += write.Bytes;
                write.Decide(true);
            }
        }
    }

    // Whether the write is accepted; null if it must keep waiting.
    private bool? Evaluate(WaitingWrite write, SizeCheck check)
    {
        if (Fits(write.Bytes, isGuessed: write.Bytes > write.KnownBytes))
        {
            return true;
        }

        // S3: the write arrived after this check started, so its caller may have freed space since.
        if (write.Number > check.LastWaiting)
        {
            return null;
        }

        if (FindExceeded(write.KnownBytes) is { } limit)
        {
            AlarmCause = limit;
            NeededBytes = NeedsAlarm ? write.KnownBytes : 0;
            return NeedsAlarm ? null : false;
        }

        // A write that is larger than the whole credit is admitted when no other is outstanding, unless the disk is full.
        if (isDiskFull)
        {
            return false;
        }

        return taken == counted ? true : null;
    }

    // As in etcd, a write must fit into the quota. Its memory use is known only afterwards, so the memory limit is compared with the
    // store's current in-memory size (IndexBytes).
    private SizeLimit? FindExceeded(long bytes)
    {
        if (Size?.IndexBytes > Capacity.Memory?.Bytes)
        {
            return Capacity.Memory;
        }

        if (QuotaBytes > 0 && Size?.Bytes + bytes > QuotaBytes)
        {
            return new(LimitKind.Quota, "", QuotaBytes);
        }

        return null;
    }

    private long ComputeCredit()
    {
        // Start with a small credit, because a learner may report its memory limit only shortly after it has started to serve.
        var total = wasChecked || Capacity.Memory is not null ? long.MaxValue : InFlightWindow.BytesMax * Capacity.ClientNodes;
        if (QuotaBytes > 0)
        {
            total = Math.Min(total, (QuotaBytes - Size?.Bytes) ?? (QuotaBytes / 16));
        }

        // Near these limits the nodes together may overshoot slightly, which the learners' headroom absorbs.
        if (Capacity.Memory is { Bytes: var memory })
        {
            total = Math.Min(total, QuarterOf(memory - Size?.IndexBytes, minimum: memory / 16));
        }

        if (Capacity.Disk is { Bytes: var disk })
        {
            total = Math.Min(total, QuarterOf(disk - Size?.Bytes, minimum: Math.Min(disk / 16, DiskOvershootBytesMax)));
        }

        return total / Capacity.ClientNodes;

        static long QuarterOf(long? free, long minimum) => free <= 0 ? 0 : Math.Max(minimum, (free ?? 0) / 4);
    }

    // The next check starts early enough that steady writes do not wait for it.
    private long BytesUntilNextCheck() =>
        Math.Max(1, Math.Min(credit / 2, (Capacity.Memory?.Bytes ?? long.MaxValue) / 32 / Capacity.ClientNodes));
}
