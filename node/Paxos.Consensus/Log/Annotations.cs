namespace Paxos.Consensus.Log;

// Log commands for the archive (the continuous backup of the log, as in PostgreSQL's WAL archiving). They change nothing in the replicated
// state. An ordinary command names the client session that sent it, and every version skips a command whose session does not exist. These
// are encoded as ordinary commands with session ids that cannot exist. So they need no new format, and a cluster can go back to a version
// before 0.6.0.

/// <summary>
/// The wall-clock time at which the leader proposed a batch. It is the batch's first command, and only the archive reads it.
/// </summary>
/// <param name="Milliseconds">Unix time, by the median of the nodes' wall clocks.</param>
public sealed record CommitDate(long Milliseconds) : Command
{
    // The year 9000.
    private const long MillisecondsMax = 221_845_392_000_000;

    // A session id is a pair (slot, command index). The timestamp is stored in the slot part, together with this index. No batch has that
    // many commands, so the id cannot be that of a real session.
    private const int ReservedIndex = SessionId.CommandsPerSlotMax - 1;

    internal SessionId Session => SessionId.Of(new Slot((ulong)Math.Clamp(Milliseconds, 0, MillisecondsMax)), ReservedIndex);

    internal static CommitDate? From(SessionId session) =>
        session.Number % SessionId.CommandsPerSlotMax == ReservedIndex && session.OpenedIn.Number <= MillisecondsMax
            ? new CommitDate((long)session.OpenedIn.Number)
            : null;
}

/// <summary>A message from one learner's archiver to all archivers, ordered by the log.</summary>
/// <param name="Payload">Encoded by the archiver.</param>
public sealed record ArchiveNote(ReadOnlyMemory<byte> Payload) : Command
{
    internal static SessionId Session { get; } = SessionId.Of(Slot.None, SessionId.CommandsPerSlotMax - 1);
}
