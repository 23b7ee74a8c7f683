using Paxos.Protocol.Store;

namespace Paxos.Protocol.Watching;

/// <summary>
/// Filters the changes that one read returned for each watch on a key range. Most watches get the same events, and share a batch.
/// </summary>
/// <param name="changes">The changes within the range.</param>
internal sealed class EventSelector(IReadOnlyList<Change> changes, ResultBuffer buffer)
{
    private readonly Dictionary<(EventOptions Options, long From), EventBatch?> batches = [];

    /// <returns>Null if there is no event for the watch.</returns>
    public EventBatch? For(Watch watch)
    {
        if (changes.Count == 0)
        {
            return null;
        }

        var options = watch.Request.Options;
        var from = Math.Max(Math.Max(watch.Position, watch.Request.StartRevision), changes[0].Current.ModRevision);
        if (!batches.TryGetValue((options, from), out var batch))
        {
            batch = EventBatch.Select(changes, options, from, buffer);
            batches[(options, from)] = batch;
        }

        return batch;
    }
}
