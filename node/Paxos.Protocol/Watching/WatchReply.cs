using Paxos.Protocol.Store;

namespace Paxos.Protocol.Watching;

/// <summary>What a <see cref="WatchReply"/> says.</summary>
public enum WatchReplyKind
{
    /// <summary>The watch was created at the revision.</summary>
    Created,

    /// <summary>No watch was created, for the reason or by the refusal.</summary>
    Rejected,

    /// <summary>With these events, the watch has all up to the revision.</summary>
    Events,

    /// <summary>The events of the revision are too large to be held. The host streams them from a learner's view.</summary>
    LargeRevision,

    /// <summary>The watch, or each one of the stream, has all events up to the revision.</summary>
    Progress,

    /// <summary>The watch has ended as requested.</summary>
    Cancelled,

    /// <summary>The watch has ended, because it needs history from before the revision.</summary>
    Compacted,

    /// <summary>The watch has ended by the refusal of its caller.</summary>
    Denied,

    /// <summary>The stream must end, because no learner says whether its caller may create a watch.</summary>
    Unavailable,
}

/// <summary>A response on a stream of watches, before it is encoded. It no longer changes once the host has taken it.</summary>
public sealed class WatchReply(WatchReplyKind kind, long watchId, long revision)
{
    /// <summary>The id in a reply that does not belong to one watch.</summary>
    public const long NoWatch = -1;

    private List<EventBatch>? batches;

    /// <summary>What it says.</summary>
    public WatchReplyKind Kind => kind;

    /// <summary>Its watch, or <see cref="NoWatch"/>.</summary>
    public long WatchId => watchId;

    /// <summary>See <see cref="WatchReplyKind"/>.</summary>
    public long Revision { get; private set; } = revision;

    /// <summary>The events in their order.</summary>
    public IReadOnlyList<EventBatch> Batches => (IReadOnlyList<EventBatch>?)batches ?? [];

    /// <summary>Why a watch was rejected, unless there is a <see cref="Refusal"/>.</summary>
    public string Reason { get; init; } = string.Empty;

    /// <summary>The store's answer to a caller without the right.</summary>
    public FailedResult? Refusal { get; init; }

    /// <summary>For events and a large revision: what their watch asks for.</summary>
    public CreateWatch Request => Watch!.Request;

    /// <summary>For a large revision: the read of its events.</summary>
    public ChangesOperation Source => Watch!.ReadFrom(Revision);

    /// <summary>Set by the host if it could not begin to stream a large revision, which is then tried again.</summary>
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
