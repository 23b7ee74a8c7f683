using Paxos.Protocol.Scheduling;

namespace Paxos.Protocol.FlowControl;

/// <summary>A write that waits for credit.</summary>
/// <param name="Number">Rises with each one.</param>
/// <param name="Decide">Is told whether the write is taken. It must not call the credit.</param>
public sealed record WaitingWrite(long Number, long Bytes, long KnownBytes, Action<bool> Decide);

/// <summary>The moment before a client node asks for the store's size.</summary>
/// <param name="EndedBytes">The credit of all writes that had ended, and so are in that size.</param>
/// <param name="LastWaiting">The number of the last write that had begun to wait.</param>
public readonly record struct SizeCheck(long EndedBytes, long LastWaiting);

/// <summary>
/// Keeps the writes of a client node from running ahead of its checks of the store's size (rule S1). Each check gives credit for a part of
/// the free capacity. A write beyond the credit waits for the next check, which it brings forward.
/// </summary>
public sealed class WriteCredit
{
    // A small part of what a learner keeps free on its disk.
    private const long DiskExcessMax = 16 << 20;

    private readonly LinkedList<WaitingWrite> waiting = [];
    private long credit = InFlightWindow.BytesMax;
    private long dueAt = 1 << 20;
    private long lastWaiting;
    private bool wasChecked;
    private bool isDiskFull;

    // Sums since the start: of the writes that were let in, and of those that the last check has seen.
    private long taken;
    private long counted;

    /// <summary>0: none.</summary>
    public long QuotaBytes { get; private set; }

    /// <summary>What the learners hold.</summary>
    public StoreCapacity Capacity { get; private set; } = StoreCapacity.Unknown;

    /// <summary>The result of the last check; null if there was none, or the store did not answer.</summary>
    public StoreSize? Size { get; private set; }

    /// <summary>The quota or the memory that is used up. It is remembered for as long as the alarm stands.</summary>
    public SizeLimit? AlarmCause { get; private set; }

    /// <summary>The bytes of the write that waits for a compaction or the alarm; 0 if none does.</summary>
    public long NeededBytes { get; private set; }

    /// <summary>Whether history must be compacted, or else the alarm raised.</summary>
    public bool NeedsAlarm => AlarmCause is not null && Size is { HasAlarm: false };

    /// <summary>Whether the store should be checked before its time.</summary>
    public bool IsCheckDue => waiting.Count > 0 || taken >= dueAt;

    /// <summary>What this node reports to the others.</summary>
    public ReachedLimit Reached => AlarmCause is { } cause && !NeedsAlarm
        ? new(cause.Kind, cause.Kind == LimitKind.Quota ? cause.Bytes : 0)
        : new(isDiskFull ? LimitKind.LearnerDisk : LimitKind.None);

    /// <summary>A lower limit takes credit back at once.</summary>
    public void SetLimits(long quotaBytes, StoreCapacity capacity)
    {
        (QuotaBytes, Capacity) = (quotaBytes, capacity);
        credit = ComputeCredit();
        dueAt = Math.Min(dueAt, taken + ComputeStep());
    }

    /// <summary>Takes credit for a write; false if it must <see cref="Wait"/>.</summary>
    public bool TryTake(long bytes)
    {
        var fits = waiting.Count == 0 && Fits(bytes);
        taken += fits ? bytes : 0;
        return fits;
    }

    /// <summary>Queues a write with the figures of <see cref="WriteGrowth"/>. Admission bounds how many there are.</summary>
    public LinkedListNode<WaitingWrite> Wait(long bytes, long knownBytes, Action<bool> decide) =>
        waiting.AddLast(new WaitingWrite(++lastWaiting, bytes, knownBytes, decide));

    /// <summary>Takes a write out of the queue; false if it has been decided.</summary>
    public bool TryWithdraw(LinkedListNode<WaitingWrite> write)
    {
        if (write.List is null)
        {
            return false;
        }

        waiting.Remove(write);
        return true;
    }

    /// <summary>Called before the store is asked.</summary>
    public SizeCheck BeginCheck(long endedBytes) => new(endedBytes, lastWaiting);

    /// <summary>Takes the result of a check, and lets waiting writes go on or refuses them.</summary>
    /// <param name="size">Null if the store did not answer. Then writes go on, in small steps, and meet the cause themselves.</param>
    public void EndCheck(SizeCheck check, StoreSize? size)
    {
        var standingCause = size?.HasAlarm ?? !NeedsAlarm ? AlarmCause : null;
        Size = size;
        wasChecked = true;
        counted = check.EndedBytes;
        credit = ComputeCredit();
        AlarmCause = FindExceeded(0) ?? standingCause;
        isDiskFull = size?.Bytes >= Capacity.Disk?.Bytes;
        NeededBytes = 0;
        while (waiting.First?.Value is { } next && Judge(next, check) is { } isTaken)
        {
            waiting.RemoveFirst();
            taken += isTaken ? next.Bytes : 0;
            next.Decide(isTaken);
        }

        dueAt = taken + ComputeStep();
    }

    private bool Fits(long bytes) => taken - counted + bytes <= credit;

    // Null if the write goes on waiting.
    private bool? Judge(WaitingWrite write, SizeCheck check)
    {
        if (Fits(write.Bytes))
        {
            return true;
        }

        // S3: its caller may have made space after the store was asked.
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

        // A write that is larger than the whole credit goes alone.
        return isDiskFull ? false : taken == counted ? true : null;
    }

    // As in etcd, a write must fit into the quota. What it takes of a learner's memory is known only afterwards.
    private SizeLimit? FindExceeded(long bytes) => Size?.IndexBytes > Capacity.Memory?.Bytes ? Capacity.Memory
        : QuotaBytes > 0 && Size?.Bytes + bytes > QuotaBytes ? new(LimitKind.Quota, "", QuotaBytes)
        : null;

    private long ComputeCredit()
    {
        // A learner may report its memory a moment after it has begun to serve.
        var total = wasChecked || Capacity.Memory is not null ? long.MaxValue : InFlightWindow.BytesMax * Capacity.ClientNodes;
        if (QuotaBytes > 0)
        {
            total = Math.Min(total, (QuotaBytes - Size?.Bytes) ?? (QuotaBytes / 16));
        }

        // Near these limits all nodes together may pass them by a little, which the learners' headroom takes.
        if (Capacity.Memory is { Bytes: var memory })
        {
            total = Math.Min(total, PartOf(memory - Size?.IndexBytes, least: memory / 16));
        }

        if (Capacity.Disk is { Bytes: var disk })
        {
            total = Math.Min(total, PartOf(disk - Size?.Bytes, least: Math.Min(disk / 16, DiskExcessMax)));
        }

        return total / Capacity.ClientNodes;

        static long PartOf(long? free, long least) => free <= 0 ? 0 : Math.Max(least, (free ?? 0) / 4);
    }

    // The next check begins early enough that steady writes do not wait for it.
    private long ComputeStep() => Math.Max(1, Math.Min(credit / 2, (Capacity.Memory?.Bytes ?? long.MaxValue) / 32 / Capacity.ClientNodes));
}
