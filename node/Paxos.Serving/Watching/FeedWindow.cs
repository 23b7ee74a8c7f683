using Paxos.Primitives;
using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Sizes the polls of the <see cref="SharedFeed"/>. Each takes a round trip to the learner, so it must hold what is written in that time.
/// The size doubles while results are full and arrive soon, and halves otherwise.
/// </summary>
internal sealed class FeedWindow(WatchLimits limits)
{
    private const int DoublingsMax = 3;

    // On a thin link, a larger result would not arrive within the poll's timeout.
    private const long SlowMilliseconds = WatchLimits.PollMilliseconds / 8;

    // One result takes at most this part of the memory for events, and of a stream's backlog.
    private const int CapacityDivisor = 16;
    private const int StreamDivisor = 2;

    public int Doublings { get; private set; }

    public void OnResult(ChangesOperation poll, OperationResult? result, Instant sentAt, Instant now)
    {
        if (result is not ChangesResult changes)
        {
            Doublings = 0;
            return;
        }

        var size = limits.ResultBytes << poll.SizeDoublings;
        var bytes = changes.Changes.Sum(change => change.Bytes);
        var hasMemory = 2 * size <= Math.Min(limits.CapacityBytes / CapacityDivisor, limits.StreamBytes / StreamDivisor);
        if (now.Since(sentAt) > SlowMilliseconds || 8 * bytes < size)
        {
            Doublings = Math.Max(0, poll.SizeDoublings - 1);
        }
        else if (changes.Next <= changes.Revision && hasMemory)
        {
            Doublings = Math.Min(DoublingsMax, poll.SizeDoublings + 1);
        }
    }

    /// <summary>Cuts a result between revisions into parts of the usual size, so that callers' responses do not grow.</summary>
    public IEnumerable<ChangesResult> Split(ChangesResult result)
    {
        var part = new List<Change>();
        var bytes = 0L;
        foreach (var revision in result.Changes.GroupBy(change => change.Current.ModRevision))
        {
            var added = revision.Sum(change => change.Bytes);
            if (part.Count > 0 && bytes + added > limits.ResultBytes)
            {
                yield return result with { Next = revision.Key, Changes = part };
                part = [];
                bytes = 0;
            }

            part.AddRange(revision);
            bytes += added;
        }

        yield return result with { Changes = part };
    }
}
