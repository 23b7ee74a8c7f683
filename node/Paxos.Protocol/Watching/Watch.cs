using Paxos.Protocol.Store;

namespace Paxos.Protocol.Watching;

/// <summary>One watch. The <see cref="SharedFeed"/> serves it while it is synced, and <see cref="CatchUp"/> while it lags.</summary>
internal sealed class Watch
{
    private readonly LinkedListNode<Watch> place;

    public Watch(long id, CreateWatch request, WatchSession session)
    {
        Id = id;
        Request = request;
        Session = session;
        place = new(this);
    }

    public long Id { get; }

    public CreateWatch Request { get; }

    public WatchSession Session { get; }

    /// <summary>The first revision whose events it has not got. While it is synced, the feed's position counts if that is higher.</summary>
    public long Position { get; set; }

    /// <summary>The newest version of users and roles in which its caller is known to have the right to it.</summary>
    public long ConfirmedAt { get; set; }

    public bool IsSynced { get; set; }

    public bool IsLagging { get; set; }

    public bool IsClosed { get; set; }

    /// <summary>Whether it has got events since progress notifications were last due.</summary>
    public bool HasEvents { get; set; }

    /// <summary>The memory of the last events for it, which is the best guess for its next ones.</summary>
    public long LastBytes { get; set; }

    /// <summary>Whether its last events were refused, so that reading them again is of use only with memory.</summary>
    public bool NeedsMemory { get; set; }

    /// <summary>Its last reply with events, while that waits.</summary>
    public WatchReply? OpenReply { get; set; }

    /// <summary>Puts it at the end of a list, or into none. It is in at most one, which says what it waits for.</summary>
    public void MoveTo(LinkedList<Watch>? list)
    {
        place.List?.Remove(place);
        list?.AddLast(place);
    }

    public ChangesOperation ReadFrom(long revision) => new(Request.Keys.From, Request.Keys.RangeEnd, revision)
    {
        ReturnsPrevious = Request.Options.HasFlag(EventOptions.Previous),
        SkipsPuts = Request.Options.HasFlag(EventOptions.NoPuts),
        SkipsDeletions = Request.Options.HasFlag(EventOptions.NoDeletions),
    };
}
