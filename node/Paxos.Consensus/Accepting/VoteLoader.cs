using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Accepting;

/// <summary>
/// Loads an acceptor's votes (the log entries that it has accepted) from its journal (WAL) when they are no longer in memory, one page at a
/// time, for the messages that need them. Each message is then handled again with all its checks, as if the network had delayed it. The
/// read itself is a request to <c>NodeId.Host</c>, the process's I/O layer.
/// </summary>
internal sealed class VoteLoader(BaseNode node, VoteLog votes)
{
    private List<Waiter> waiting = [];
    private long waitingBytes;
    private bool isReading;
    private Instant retryAt;

    private int PageBytes => node.Options.ChunkBytesMax * node.Options.FetchResponsesMax;

    /// <summary>
    /// Queues <paramref name="resume"/> to run after the next journal read. It must queue itself again if its slot is still not loaded.
    /// </summary>
    /// <param name="slot">The first slot whose vote is needed and not in memory.</param>
    /// <param name="requester">If set, this request replaces the same sender's earlier one.</param>
    /// <param name="bytes">The size of the batches that the waiting message keeps in memory.</param>
    /// <returns>False if the queue is full. The sender will retry.</returns>
    public bool TryWait(Slot slot, NodeId? requester, long bytes, Action resume)
    {
        var waiter = new Waiter(slot, requester, bytes, resume);
        if (requester is not null && waiting.FindIndex(other => other.Requester == requester) is >= 0 and var index)
        {
            waiting[index] = waiter;
            return true;
        }

        if (waiting.Count >= node.Options.VoteWaitersMax || (bytes > 0 && waitingBytes >= PageBytes))
        {
            return false;
        }

        waiting.Add(waiter);
        waitingBytes += bytes;
        return true;
    }

    /// <summary>Starts a read for the work that has waited longest, unless one is in flight.</summary>
    public void Flush()
    {
        if (isReading || waiting.Count == 0 || !node.Now.HasReached(retryAt))
        {
            return;
        }

        // Votes can be evicted before they are durable, so the read waits for the journal sync, as a message would (rule V2 in
        // protocol.md).
        isReading = true;
        node.Send(NodeId.Host, new JournalReadRequest(votes.BeginRead(waiting[0].Slot), PageBytes));
    }

    public void OnRead(JournalReadResponse response)
    {
        isReading = false;
        var faultyBefore = votes.FaultyCount;
        votes.EndRead(response, node.Now);
        if (votes.FaultyCount > faultyBefore)
        {
            node.Report(new VotesDamaged(response.Covers, votes.FaultyCount - faultyBefore));
        }

        var resumed = waiting;
        waiting = [];
        waitingBytes = 0;
        resumed.ForEach(waiter => waiter.Resume());
    }

    public void OnReadFailed(JournalReadFailed failed)
    {
        isReading = false;
        retryAt = node.Now.Plus(node.Options.ResendMilliseconds);
        node.Report(new VotesNotRead(failed.Reason));
    }

    private sealed record Waiter(Slot Slot, NodeId? Requester, long Bytes, Action Resume);
}
