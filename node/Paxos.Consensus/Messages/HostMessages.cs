using Paxos.Primitives;

namespace Paxos.Consensus.Messages;

// Messages between a role and its host (NodeId.Host), the process that runs it. They never leave the process.

/// <summary>The connection to a process was closed or reset. Mere silence is not reported.</summary>
public sealed record LinkLost(string Name) : Message;

/// <summary>Notifies an acceptor when its disk becomes full, or has free space again.</summary>
/// <param name="HasSpace">False if the next journal segment could not be prepared.</param>
public sealed record DiskSpaceChanged(bool HasSpace) : Message;

/// <summary>Tells an acceptor how far its journal is durable; sent regularly while it grows.</summary>
/// <param name="NewestGroup">The sequence number of the newest durable group commit; it never decreases.</param>
public sealed record GroupsDurable(ulong NewestGroup) : Message;

/// <summary>Asks a proposer to transfer its leadership. A proposer that does not lead ignores it.</summary>
/// <param name="Target">The next leader; empty if the current one is to choose.</param>
public sealed record TransferLeadership(string Target) : Message
{
    /// <summary>
    /// Whether a user chose the target. It then keeps the leadership even if another proposer has lower latency to the acceptors.
    /// </summary>
    public bool IsPinned { get; init; }
}

/// <summary>The process is about to stop: transfer the leadership, and accept no new commands.</summary>
public sealed record Stopping : Message;
