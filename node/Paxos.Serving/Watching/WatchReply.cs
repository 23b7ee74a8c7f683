using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>The kinds of <see cref="WatchReply"/>.</summary>
public enum WatchReplyKind
{
    /// <summary>The watch was created at the revision.</summary>
    Created,

    /// <summary>No watch was created; see <see cref="WatchReply.Reason"/> or <see cref="WatchReply.Refusal"/>.</summary>
    Rejected,

    /// <summary>Events. The watch is complete up to the revision.</summary>
    Events,

    /// <summary>
    /// The events of the revision are too large to be held. The host streams them from an immutable copy of a learner's store.
    /// </summary>
    LargeRevision,

    /// <summary>The watch, or each one of the stream, has all events up to the revision.</summary>
    Progress,

    /// <summary>The watch was cancelled on request.</summary>
    Cancelled,

    /// <summary>The watch was cancelled, because it needs history from before the compacted revision.</summary>
    Compacted,

    /// <summary>The watch was cancelled, because its caller is no longer authorized.</summary>
    Denied,

    /// <summary>The stream must be closed, because no learner responded to the permission check for a new watch.</summary>
    Unavailable,
}

/// <summary>
/// A response on a stream of watches, before it is encoded. It no longer changes once the host (the server code that sends it) has dequeued
/// it.
/// </summary>
public sealed class WatchReply(WatchReplyKind kind, long watchId, long revision)
{
    /// <summary>The id in a reply that does not belong to one watch.</summary>
    public const long NoWatch = -1;

    private List<EventBatch>? batches;

    /// <summary>The kind of reply.</summary>
    public WatchReplyKind Kind => kind;

    /// <summary>Its watch, or <see cref="NoWatch"/>.</summary>
    public long WatchId => watchId;

    /// <summary>See <see cref="WatchReplyKind"/>.</summary>
    public long Revision { get; private set; } = revision;

    /// <summary>The events in their order.</summary>
    public IReadOnlyList<EventBatch> Batches => (IReadOnlyList<EventBatch>?)batches ?? [];

    /// <summary>Why a watch was rejected, unless there is a <see cref="Refusal"/>.</summary>
    public string Reason { get; init; } = string.Empty;

    /// <summary>The store's error for an unauthorized caller.</summary>
    public FailedResult? Refusal { get; init; }

    /// <summary>For events and a large revision: the request that created the watch.</summary>
    public CreateWatch Request => Watch!.Request;

    /// <summary>For a large revision: the operation that reads its events.</summary>
    public ChangesOperation Source => Watch!.ReadFrom(Revision);

    /// <summary>Set by the host if it could not start to stream a large revision, which is then tried again.</summary>
    public bool HasFailed { get; set; }

    internal Watch? Watch { get; init; }

    internal long EventBytes { get; private set; }

    /// <summary>Its position among the replies of its stream.</summary>
    internal long Number { get; set; }

    internal void Add(EventBatch batch, long completeTo)
    {
        (batches ??= []).Add(batch);
        EventBytes += batch.Bytes;
        Revision = completeTo;
    }
}
