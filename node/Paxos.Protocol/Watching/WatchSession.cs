namespace Paxos.Protocol.Watching;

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

    /// <summary>The host's object for the stream.</summary>
    public object Owner { get; }

    internal ulong Connection { get; }

    internal EventAccount Account { get; }

    internal LinkedListNode<WatchSession> Place { get; }

    internal bool IsClosed => Place.List is null;

    internal SortedDictionary<long, Watch> Watches { get; } = [];

    internal int LaggingCount { get; set; }

    internal ReplyQueue Replies { get; }

    internal SessionCommands Commands { get; }

    internal ProgressReporter Progress { get; }
}
