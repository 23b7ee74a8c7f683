using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Hashes large batches on the thread pool while the acceptors sync them. The leader and the learners need the digest only afterwards, and
/// compute it themselves if it is not ready. Only the loop's owner calls it.
/// </summary>
internal sealed class BatchHasher
{
    // A smaller batch is hashed sooner than it is handed over.
    private const int BytesMin = 16 << 10;

    // If the pool falls behind, its queue must not keep batches alive.
    private const int QueuedMax = 8;

    private (Ballot Ballot, Slot First) last;
    private int queuedCount;

    /// <summary>Takes each message that a role of this process sends or receives.</summary>
    public void Observe(Message message)
    {
        if (message is not Learn { Batches.Count: > 0 } learn || (learn.Ballot, learn.First) == last)
        {
            return;
        }

        last = (learn.Ballot, learn.First);
        foreach (var batch in learn.Batches)
        {
            if (batch.Bytes.Length >= BytesMin && Volatile.Read(ref queuedCount) < QueuedMax)
            {
                Interlocked.Increment(ref queuedCount);
                ThreadPool.UnsafeQueueUserWorkItem(Hash, batch, preferLocal: false);
            }
        }
    }

    private void Hash(Batch batch)
    {
        _ = batch.Digest;
        Interlocked.Decrement(ref queuedCount);
    }
}
