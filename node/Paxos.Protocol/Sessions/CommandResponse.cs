using Paxos.Protocol.Log;

namespace Paxos.Protocol.Sessions;

/// <summary>The result of a command of a session.</summary>
public enum CommandResponseKind
{
    /// <summary>The command was executed, once.</summary>
    Executed = 1,

    /// <summary>The session does not exist or has expired.</summary>
    SessionExpired = 2,

    /// <summary>The sequence is too far above the acknowledged ones. The command was not executed.</summary>
    WindowFull = 3,
}

/// <summary>The response to one command.</summary>
/// <param name="Kind">Whether it was executed.</param>
/// <param name="Result">The store's encoded result; empty unless executed.</param>
public sealed record CommandResponse(CommandKey Key, CommandResponseKind Kind, ReadOnlyMemory<byte> Result);
