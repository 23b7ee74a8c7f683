using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// One watch. The <see cref="SharedFeed"/> (one read of changes for all watches) serves it while it is caught up (synced), and
/// <see cref="CatchUp"/> while it lags.
/// </summary>
internal sealed class Watch
{
    private readonly LinkedListNode<Watch> listNode;

    public Watch(long id, CreateWatch request, WatchSession session)
    {
        Id = id;
        Request = request;
        Session = session;
        listNode = new(this);
    }

    public long Id { get; }

    public CreateWatch Request { get; }

    public WatchSession Session { get; }

    /// <summary>The first revision that it has not received. While it is synced, the feed's position applies if that is higher.</summary>
    public long Position { get; set; }

    /// <summary>The auth version at which its caller's read permission was verified when it was created.</summary>
    public long ConfirmedAt { get; init; }

    /// <summary>Its caller's watches, and its place among them.</summary>
    public (CallerWatches Group, LinkedListNode<Watch> Place)? Caller { get; set; }

    /// <summary>The pass that reads for it; null if none does.</summary>
    public SharedPass? Pass { get; set; }

    public bool IsSynced { get; set; }

    public bool IsLagging { get; set; }

    public bool IsClosed { get; set; }

    /// <summary>Whether it has got events since progress notifications were last due.</summary>
    public bool HasEvents { get; set; }

    /// <summary>The size of its last event batch, used as an estimate for the next.</summary>
    public long LastBytes { get; set; }

    /// <summary>Whether its last events did not fit into memory, so that a retry must wait for free memory.</summary>
    public bool NeedsMemory { get; set; }

    /// <summary>Its last reply with events, while that is still queued and can be appended to.</summary>
    public WatchReply? OpenReply { get; set; }

    /// <summary>
    /// Moves the watch to the end of a list; null only removes it. It is in at most one list, which shows what it waits for.
    /// </summary>
    public void MoveTo(LinkedList<Watch>? list)
    {
        listNode.List?.Remove(listNode);
        list?.AddLast(listNode);
    }

    public ChangesOperation ReadFrom(long revision) => new(Request.Keys.From, Request.Keys.RangeEnd, revision)
    {
        ReturnsPrevious = Request.Options.HasFlag(EventOptions.Previous),
        SkipsPuts = Request.Options.HasFlag(EventOptions.NoPuts),
        SkipsDeletions = Request.Options.HasFlag(EventOptions.NoDeletions),
    };
}
