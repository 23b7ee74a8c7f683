using Paxos.Consensus.Log;
using Paxos.Store;

namespace Paxos.Serving.Sessions;

/// <summary>Takes the result of each command as soon as it is applied, so that the results of a batch are never held together.</summary>
internal interface IResultReceiver
{
    /// <summary>The longest result that goes whole to a client node that can read an outline.</summary>
    public int WholeBytesMax { get; }

    /// <summary>Who waits for the results of a session.</summary>
    public Awaiter AwaiterOf(SessionId session);

    /// <summary>A session was opened for the client node that chose the nonce.</summary>
    public void OnSessionOpened(ulong nonce, SessionId session);

    public void OnResponse(CommandResponse response);
}

/// <summary>Who waits at this learner for the results of a session.</summary>
internal enum Awaiter
{
    Nobody,

    /// <summary>A client node that takes a <see cref="OutlineResult"/> for a large result.</summary>
    ReadsOutlines,

    /// <summary>A client node of 0.8.0, or of an unknown version.</summary>
    NeedsWholeResults,
}

/// <summary>For a log that is only replayed.</summary>
internal sealed class NoResultReceiver : IResultReceiver
{
    public static NoResultReceiver Instance { get; } = new();

    public int WholeBytesMax => int.MaxValue;

    public Awaiter AwaiterOf(SessionId session) => Awaiter.Nobody;

    public void OnSessionOpened(ulong nonce, SessionId session)
    {
    }

    public void OnResponse(CommandResponse response)
    {
    }
}
