using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// Writes queued large values to value files through the host (the I/O layer), one run (a sequence of values with adjacent addresses) at a
/// time, and syncs them when a snapshot requires it.
/// </summary>
internal sealed class ValueWriter(ServingNode node, ValueLog log)
{
    // A smaller run waits for the next tick, so that a single put does not wake another thread.
    private const int RunBytesMin = 256 << 10;

    private bool isWriting;
    private bool isSyncing;
    private bool mayRunBackgroundStep;
    private Instant retryAt;

    // An address is a position in the value log, which spans all value files.
    private long syncTargetAddress;
    private long durableAddress;

    /// <summary>Why values cannot be written; empty if they can.</summary>
    public string Failure { get; private set; } = string.Empty;

    public bool HasFailed => Failure.Length > 0;

    /// <summary>Whether the disk keeps up, so that more batches may be applied.</summary>
    public bool HasCapacity => log.WaitingBytes < node.Options.Values.QueueBytes;

    /// <summary>Whether repair or garbage collection may queue values. On a saturated disk they get one step per completed write.</summary>
    public bool HasBackgroundCapacity => mayRunBackgroundStep || log.WaitingBytes <= node.Options.Values.QueueBytes / 4;

    /// <summary>Records that repair or garbage collection has used its one step since the last completed write.</summary>
    public void UseBackgroundStep() => mayRunBackgroundStep = false;

    /// <summary>Requests a sync of the values below an address, and returns whether they are durable already.</summary>
    public bool MakeDurable(long endAddress)
    {
        syncTargetAddress = Math.Max(syncTargetAddress, endAddress);
        return durableAddress >= endAddress;
    }

    /// <summary>Starts the next write and the requested sync, if they are due. At most one of each is in progress.</summary>
    public void Flush(bool isTick)
    {
        var isWriteDue = isTick || syncTargetAddress > log.WrittenTo
            || log.WaitingBytes >= Math.Min(RunBytesMin, node.Options.Values.QueueBytes / 4);
        if (!isWriting && isWriteDue && log.WaitingBytes > 0 && (Failure.Length == 0 || node.Now.HasReached(retryAt)))
        {
            isWriting = true;
            node.SendToHost(new WriteValues(log.WrittenTo, log.PeekRun()));
        }

        if (!isSyncing && syncTargetAddress > durableAddress && log.WrittenTo >= syncTargetAddress)
        {
            isSyncing = true;
            node.SendToHost(new SyncValues(log.WrittenTo));
        }
    }

    public void OnWritten(ValuesWritten written)
    {
        if ((Failure.Length == 0) != (written.Failure.Length == 0))
        {
            node.Report(new ValueDiskChanged(written.Failure));
        }

        isWriting = false;
        Failure = written.Failure;
        mayRunBackgroundStep = !HasFailed;
        retryAt = node.Now.Plus(5L * node.Options.ResendMilliseconds);
        log.OnWritten(Failure.Length == 0 ? written.Count : 0);
    }

    public void OnSynced(ValuesSynced synced)
    {
        isSyncing = false;
        durableAddress = synced.Until;
    }
}
