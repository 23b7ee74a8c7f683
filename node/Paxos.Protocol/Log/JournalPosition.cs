namespace Paxos.Protocol.Log;

/// <summary>
/// How far an acceptor's journal was durable in one incarnation of its process. A later incarnation starts at or above every position that
/// an earlier one reported, unless the disk was restored to an older state (rule K2).
/// </summary>
/// <param name="IncarnationId">The incarnation that reported it.</param>
/// <param name="GroupAtStart">The newest group when this incarnation started.</param>
/// <param name="NewestGroup">The newest durable group, never below <paramref name="GroupAtStart"/>.</param>
public sealed record JournalPosition(DiskId Disk, ulong IncarnationId, ulong GroupAtStart, ulong NewestGroup);
