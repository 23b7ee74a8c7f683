namespace Paxos.Protocol.Log;

// These commands change nothing in the replicated state. They are encoded as commands of sessions that cannot exist, which every version
// skips. So they need no new format, and a cluster can go back to a version before 0.6.0.

/// <summary>When the leader proposed the batch that begins with this command. Only the archive reads it.</summary>
/// <param name="Milliseconds">Since 1970, by the median of the nodes' wall clocks.</param>
public sealed record CommitDate(long Milliseconds) : Command
{
    // The year 9000.
    private const long MillisecondsMax = 221_845_392_000_000;

    // No batch has so many commands, so no session is opened at this index.
    private const int Index = SessionId.CommandsPerSlotMax - 1;

    internal SessionId Session => SessionId.Of(new Slot((ulong)Math.Clamp(Milliseconds, 0, MillisecondsMax)), Index);

    internal static CommitDate? From(SessionId session) =>
        session.Number % SessionId.CommandsPerSlotMax == Index && session.OpenedIn.Number <= MillisecondsMax
            ? new CommitDate((long)session.OpenedIn.Number)
            : null;
}

/// <summary>A message of one learner's archiver to those of all learners, which the log puts in order.</summary>
/// <param name="Payload">Encoded by the archiver.</param>
public sealed record ArchiveNote(ReadOnlyMemory<byte> Payload) : Command
{
    internal static SessionId Session { get; } = SessionId.Of(Slot.None, SessionId.CommandsPerSlotMax - 1);
}
