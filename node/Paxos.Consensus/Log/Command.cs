using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Log;

/// <summary>One entry of a <see cref="Batch"/>: a change of the replicated state.</summary>
public abstract record Command;

/// <summary>Opens a session, whose id is the position of this command in the log.</summary>
/// <param name="Nonce">Matches the response to the request: 48 bits that identify the client node's run, and a 16-bit counter.</param>
public sealed record OpenSession(ulong Nonce) : Command;

/// <summary>Executes a store operation once, however often the command is chosen.</summary>
/// <param name="Sequence">Its number within the session, from 1.</param>
/// <param name="AckedBelow">The client node has the responses of all sequences below this one, so they need not be kept.</param>
/// <param name="Payload">The operation, encoded by the store's codec.</param>
public sealed record Execute(SessionId Session, ulong Sequence, ulong AckedBelow, ReadOnlyMemory<byte> Payload) : Command
{
    /// <summary>
    /// The cluster version for which the operation is encoded (operation code 32); null for the initial one. The command raises the
    /// cluster version to it.
    /// </summary>
    public ClusterVersion? Version => Payload.Span is [32, var major, var minor, ..] ? new(major, minor) : null;
}

/// <summary>Raises the cluster version. Only a leader makes one.</summary>
public sealed record RaiseClusterVersion(ClusterVersion Version) : Command;

/// <summary>Keeps an idle session from expiring.</summary>
public sealed record KeepAlive(SessionId Session) : Command;

/// <summary>
/// Changes nothing itself, but the batch that contains it moves cluster time (the replicated clock) forward, by which leases expire. A
/// learner requests it when it believes that a lease is due.
/// </summary>
public sealed record PassTime : Command;

/// <summary>Enables key-value separation: from this slot on, large values are stored in value files instead of snapshots.</summary>
public sealed record KeepValuesApart : Command;

/// <summary>Names one command of one session.</summary>
/// <param name="Sequence">Its number within the session.</param>
public readonly record struct CommandKey(SessionId Session, ulong Sequence);
