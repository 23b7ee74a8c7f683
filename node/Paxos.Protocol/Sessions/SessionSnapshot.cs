using Paxos.Protocol.Log;

namespace Paxos.Protocol.Sessions;

/// <summary>The whole replicated state of one session.</summary>
/// <param name="Nonce">The nonce of the command that opened it.</param>
/// <param name="LastActive">The cluster time of its last command or keep-alive, in milliseconds.</param>
/// <param name="AckedBelow">The client node has the responses of all sequences below this one.</param>
/// <param name="Responses">The responses still kept, by sequence.</param>
public sealed record SessionSnapshot(
    SessionId Id,
    ulong Nonce,
    long LastActive,
    ulong AckedBelow,
    IReadOnlyList<CachedResponse> Responses);

/// <summary>The response to an executed command, kept until the client node acknowledges it.</summary>
/// <param name="Sequence">The command's sequence in its session.</param>
public readonly record struct CachedResponse(ulong Sequence, ReadOnlyMemory<byte> Response);
