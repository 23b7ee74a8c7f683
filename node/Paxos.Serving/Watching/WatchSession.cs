namespace Paxos.Serving.Watching;

/// <summary>The state of one stream of watches. Only its <see cref="WatchHub"/> changes it.</summary>
public sealed class WatchSession
{
    internal WatchSession(WatchHub hub, object owner, ulong connection, EventAccount account)
    {
        Owner = owner;
        Connection = connection;
        Account = account;
        Place = new(this);
        Replies = new(hub, this);
        Commands = new(hub, this);
        Progress = new(hub, this);
    }

    /// <summary>The server's handler of the stream; opaque to the hub.</summary>
    public object Owner { get; }

    internal ulong Connection { get; }

    /// <summary>The memory accounting of the stream's buffered replies.</summary>
    internal EventAccount Account { get; }

    /// <summary>The stream's node in the hub's list of open streams.</summary>
    internal LinkedListNode<WatchSession> Place { get; }

    internal bool IsClosed => Place.List is null;

    internal SortedDictionary<long, Watch> Watches { get; } = [];

    /// <summary>The number of its watches that are still catching up.</summary>
    internal int LaggingCount { get; set; }

    internal ReplyQueue Replies { get; }

    internal SessionCommands Commands { get; }

    internal ProgressReporter Progress { get; }
}
