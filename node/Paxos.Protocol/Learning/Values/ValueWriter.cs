using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>Has the host write the values that wait, one run at a time, and sync them when a snapshot needs that.</summary>
internal sealed class ValueWriter(BaseNode node, ValueLog log)
{
    // Less waits for the next tick, so that a lone put does not wake another thread.
    private const int RunBytesMin = 256 << 10;

    private bool isWriting;
    private bool isSyncing;
    private bool hasSpareTurn;
    private Instant retryAt;
    private long wantedTo;
    private long durableTo;

    /// <summary>Why values cannot be written; empty if they can.</summary>
    public string Failure { get; private set; } = string.Empty;

    public bool HasFailed => Failure.Length > 0;

    /// <summary>Whether the disk keeps up, so that more batches may be applied.</summary>
    public bool HasRoom => log.WaitingBytes < node.Options.Values.QueueBytes;

    /// <summary>Whether work in the background may add values. While the disk is the limit, it gets one turn for each run.</summary>
    public bool HasSpareRoom => hasSpareTurn || log.WaitingBytes <= node.Options.Values.QueueBytes / 4;

    public void TakeSpareTurn() => hasSpareTurn = false;

    /// <summary>Whether the values below an address are durable. If not, they are made so.</summary>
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

        (isWriting, Failure, hasSpareTurn) = (false, written.Failure, written.Failure.Length == 0);
        retryAt = node.Now.Plus(5L * node.Options.ResendMilliseconds);
        log.OnWritten(Failure.Length == 0 ? written.Count : 0);
    }

    public void OnSynced(ValuesSynced synced) => (isSyncing, durableTo) = (false, synced.Until);
}
