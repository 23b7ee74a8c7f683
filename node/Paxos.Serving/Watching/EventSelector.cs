using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Selects each watch's events from the changes that one read returned for a key range. It applies the watch's filters and prev_kv option,
/// and skips revisions below its position (the first revision that it has not received). Watches that agree in these share one batch of
/// events. <c>buffer</c> accounts for the memory of the response that the changes point into.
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
