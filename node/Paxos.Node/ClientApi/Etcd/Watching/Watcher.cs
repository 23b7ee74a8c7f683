using Paxos.Node.Protos.Etcd;
using Paxos.Node.Users;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>What a caller wants to watch.</summary>
/// <param name="StartRevision">The first revision, which may lie in the future; 0: from now on.</param>
internal sealed record WatchOptions(Credentials Credentials, WatchRange Range, long StartRevision)
{
    /// <summary>Whether events include the key's previous value.</summary>
    public bool HasPrevious { get; init; }

    public bool SkipsPuts { get; init; }

    public bool SkipsDeletions { get; init; }

    /// <summary>Whether large responses are split.</summary>
    public bool AllowsFragments { get; init; }

    /// <summary>Whether the caller gets a report of its progress from time to time.</summary>
    public bool ReportsProgress { get; init; }
}

/// <summary>One watch of one stream. At any time either the <see cref="ChangeFeed"/> or the <see cref="HistoryFeed"/> serves it.</summary>
internal sealed class Watcher(long id, WatchOptions options, WatchOutbox outbox, long position)
{
    private bool isClosed;

    public long Id => id;

    public WatchOptions Options => options;

    public WatchOutbox Outbox => outbox;

    /// <summary>The first revision whose changes were not sent yet; while the change feed serves it, where that took over.</summary>
    public long Position { get; set; } = position;

    /// <summary>The newest version of users and roles in which its caller is known to have the right to it.</summary>
    public long ConfirmedAt { get; set; }

    /// <summary>Whether it has ended: then nothing more is sent. Set by the outbox.</summary>
    public bool IsClosed { get => Volatile.Read(ref isClosed); set => Volatile.Write(ref isClosed, value); }

    /// <summary>Whether events were sent since the last report of progress. Belongs to the outbox.</summary>
    public bool HasSentEvents { get; set; }

    /// <summary>The first revision that it may get.</summary>
    public long From => Math.Max(options.StartRevision, Position);

    /// <summary>Whether a change of a key in the range is to be sent.</summary>
    public bool Matches(Event change) =>
        change.Kv.ModRevision >= From && !(change.Type == Event.Types.EventType.Put ? options.SkipsPuts : options.SkipsDeletions);
}
