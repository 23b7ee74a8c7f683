namespace Paxos.Consensus.Log;

/// <summary>
/// How far an acceptor's journal (write-ahead log) was durable in one incarnation (run) of its process, as the sequence number of a group
/// commit. A later incarnation starts at or above every position that an earlier one reported, unless the disk was restored to an older
/// state (rule K2 in protocol.md). Acceptors remember each other's positions to detect such a rollback, because an acceptor that has
/// forgotten votes must not vote again.
/// </summary>
/// <param name="IncarnationId">The incarnation that reported it.</param>
/// <param name="GroupAtStart">The newest group commit when this incarnation started.</param>
/// <param name="NewestGroup">The newest durable group commit, never below <paramref name="GroupAtStart"/>.</param>
public sealed record JournalPosition(DiskId Disk, ulong IncarnationId, ulong GroupAtStart, ulong NewestGroup);
