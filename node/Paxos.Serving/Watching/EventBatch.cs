using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// The watch events of one or more complete revisions, buffered until they are sent. Watches with equal ranges and options share a batch,
/// so its memory counts once.
/// </summary>
/// <remarks>
/// Keys and values at first point into the response in which a learner (a replica of the store) sent them, and keep that whole buffer
/// alive. A large batch stays that way, and is charged for the buffer. A small one is copied out by <c>Detach</c>.
/// </remarks>
public sealed class EventBatch
{
    /// <summary>
    /// The host (the server code that sends replies) may cache encoded copies of keys and values up to this size. It must send longer ones
    /// without copying.
    /// </summary>
    public const int CopiedBytesMax = 1 << 10;

    private readonly List<Change> changes;
    private bool needsCopy;

    private EventBatch(List<Change> changes, ResultBuffer buffer)
    {
        this.changes = changes;
        Bytes = changes.Sum(change => change.Bytes);
        needsCopy = !buffer.IsSharedBy(Bytes);
        Buffer = needsCopy ? null : buffer;
        OwnBytes = (needsCopy ? Bytes : 0) + changes.Sum(change => Math.Min(change.Bytes, 2 * CopiedBytesMax));
    }

    /// <summary>The events; at least one.</summary>
    public IReadOnlyList<Change> Changes => changes;

    /// <summary>The host's cached encoding, shared by all streams.</summary>
    public object? Encoded { get; set; }

    /// <summary>The memory of the events, including their encoded form.</summary>
    public long HeldBytes => OwnBytes + (Buffer?.Bytes ?? 0);

    /// <summary>
    /// The learner's response buffer that the events point into, possibly together with other batches; null if they are copied.
    /// </summary>
    internal ResultBuffer? Buffer { get; }

    /// <summary>The memory of the events, excluding <see cref="Buffer"/>.</summary>
    internal long OwnBytes { get; }

    /// <summary>The total size of the events.</summary>
    internal long Bytes { get; }

    /// <summary>The events of a watch among the changes of its keys; null if there are none.</summary>
    internal static EventBatch? Select(IReadOnlyList<Change> changes, EventOptions options, long from, ResultBuffer buffer)
    {
        var selected = new List<Change>(changes.Count);
        foreach (var change in changes)
        {
            var excludingOption = change.Current.IsTombstone ? EventOptions.NoDeletions : EventOptions.NoPuts;
            if (change.Current.ModRevision >= from && !options.HasFlag(excludingOption))
            {
                selected.Add(change.Previous is null || options.HasFlag(EventOptions.Previous) ? change : new(change.Current, null));
            }
        }

        return selected.Count > 0 ? new(selected, buffer) : null;
    }

    /// <summary>
    /// Copies the events if needed, so that they retain at most <see cref="HeldBytes"/>. Called before a stream receives them.
    /// </summary>
    internal void Detach()
    {
        for (var index = 0; needsCopy && index < changes.Count; index++)
        {
            changes[index] = new(Copy(changes[index].Current), changes[index].Previous is { } previous ? Copy(previous) : null);
        }

        needsCopy = false;
    }

    private static KeyValue Copy(KeyValue pair) => pair with { Key = pair.Key.ToArray(), Value = pair.Value.ToArray() };
}
