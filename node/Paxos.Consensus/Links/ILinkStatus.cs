namespace Paxos.Consensus.Links;

/// <summary>
/// What the roles know about the connections of their process. A connection loses nothing while it lives, so a timeout is extended by the
/// time for which messages wait on it (rule Q8 in protocol.md). That time is finite, so a lost message is repeated on a busy link too.
/// </summary>
public interface ILinkStatus
{
    /// <summary>The milliseconds for which messages to a process have lately waited, beyond the round trip.</summary>
    public long DelayTo(string name);

    /// <summary>The same for its messages to this process. It falls to 0 soon after that process falls silent.</summary>
    public long DelayFrom(string name);

    /// <summary>The bytes that may be in flight to a process; null unless a connection is open.</summary>
    public long? WindowTo(string name);
}

/// <summary>For hosts that do not measure their links.</summary>
public sealed class UnmeasuredLinks : ILinkStatus
{
    public static UnmeasuredLinks Instance { get; } = new();

    public long DelayTo(string name) => 0;

    public long DelayFrom(string name) => 0;

    public long? WindowTo(string name) => null;
}
