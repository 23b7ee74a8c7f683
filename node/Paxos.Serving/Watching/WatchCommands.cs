using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>A request on a watch stream. A stream's commands run in order.</summary>
public abstract record WatchCommand;

/// <summary>Creates a watch.</summary>
/// <param name="Keys">The watched range. Its first key must not be empty.</param>
/// <param name="StartRevision">The first revision, which may lie in the future; 0 for the one after the creation.</param>
/// <param name="Caller">The host's object for the caller whose read permission is checked.</param>
public sealed record CreateWatch(KeyRange Keys, long StartRevision, object Caller) : WatchCommand
{
    /// <summary>The id that the caller has chosen; 0 for the next free one.</summary>
    public long Id { get; init; }

    /// <summary>Which events it gets, and what they include.</summary>
    public EventOptions Options { get; init; }

    /// <summary>Whether a large response may be split.</summary>
    public bool AllowsFragments { get; init; }

    /// <summary>Whether it gets a progress notification from time to time.</summary>
    public bool NotifiesProgress { get; init; }
}

/// <summary>Replaces a <see cref="CreateWatch"/> that the host has refused, so that the rejection is sent in order.</summary>
public sealed record RejectWatch(string Reason) : WatchCommand;

/// <summary>Cancels a watch. An unknown id gets no reply.</summary>
public sealed record CancelWatch(long Id) : WatchCommand;

/// <summary>Requests a revision up to which all watches of the stream have their events, at least the store's current one.</summary>
public sealed record RequestProgress : WatchCommand;

/// <summary>The progress notifications of a stream are due.</summary>
internal sealed record NotifyProgress : WatchCommand;

/// <summary>etcd's <c>prev_kv</c> and filters.</summary>
[Flags]
public enum EventOptions
{
    /// <summary>Every event, without the previous key.</summary>
    None = 0,

    /// <summary>Events include the previous key.</summary>
    Previous = 1,

    /// <summary>Puts are left out.</summary>
    NoPuts = 2,

    /// <summary>Deletions are left out.</summary>
    NoDeletions = 4,
}
