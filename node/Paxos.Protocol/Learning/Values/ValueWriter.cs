using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// Writes queued large values to value files through the host (the I/O layer), one contiguous run at a time, and syncs them when a snapshot
/// requires it.
/// </summary>
internal sealed class ValueWriter(BaseNode node, ValueLog log)
{
    // A smaller run waits for the next tick, so that a single put does not wake another thread.
    private const int RunBytesMin = 256 << 10;

    private bool isWriting;
    private bool isSyncing;
    private bool hasBackgroundStep;
    private Instant retryAt;
    private long wantedTo;
    private long durableTo;

    /// <summary>Why values cannot be written; empty if they can.</summary>
    public string Failure { get; private set; } = string.Empty;

    public bool HasFailed => Failure.Length > 0;

    /// <summary>Whether the disk keeps up, so that more batches may be applied.</summary>
    public bool HasCapacity => log.WaitingBytes < node.Options.Values.QueueBytes;

    /// <summary>Whether repair or garbage collection may queue values. On a saturated disk they get one step per completed write.</summary>
    public bool HasBackgroundCapacity => hasBackgroundStep || log.WaitingBytes <= node.Options.Values.QueueBytes / 4;

    public void UseBackgroundStep() => hasBackgroundStep = false;

    /// <summary>Requests a sync of the values below an address, and returns whether they are durable already.</summary>
    public bool MakeDurable(long until)
    {
        wantedTo = Math.Max(wantedTo, until);
        return durableTo >= until;
    }

    public void Flush(bool isTick)
    {
        var isDue = isTick || wantedTo > log.WrittenTo || log.WaitingBytes >= Math.Min(RunBytesMin, node.Options.Values.QueueBytes / 4);
        if (!isWriting && isDue && log.WaitingBytes > 0 && (Failure.Length == 0 || node.Now.HasReached(retryAt)))
        {
            isWriting = true;
            node.SendToHost(new WriteValues(log.WrittenTo, log.PeekRun()));
        }

        if (!isSyncing && wantedTo > durableTo && log.WrittenTo >= wantedTo)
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
        hasBackgroundStep = !HasFailed;
        retryAt = node.Now.Plus(5L * node.Options.ResendMilliseconds);
        log.OnWritten(Failure.Length == 0 ? written.Count : 0);
    }

    public void OnSynced(ValuesSynced synced)
    {
        isSyncing = false;
        durableTo = synced.Until;
    }
}
