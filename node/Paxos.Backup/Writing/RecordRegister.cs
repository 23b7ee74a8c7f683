using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Replicates the <see cref="ArchiveRecord"/> (which learner uploads to the backup archive, and how far it got) through log entries called
/// notes. The first note with a given version wins, which makes each change a compare-and-set (rule H1 in protocol.md). Snapshots do not
/// contain the record, so a learner that has skipped slots asks the others to repeat it. Both the learner's thread and the archiver's may
/// use it.
/// </summary>
/// <param name="archiveId">A hash of the URL. Notes about another archive are ignored.</param>
/// <param name="author">The random ID of this process.</param>
internal sealed class RecordRegister(ulong archiveId, ulong author, TimeProvider time)
{
    private static readonly TimeSpan ResendInterval = TimeSpan.FromSeconds(1);

    private readonly Lock gate = new();
    private volatile ArchiveRecord current = new();
    private ArchiveRecord? proposed;
    private ulong lastBarrier;
    private (ulong Number, Slot AppliedTo) appliedBarrier;
    private bool mustRepeat;
    private bool hasVerifiedTail;
    private volatile bool isConfirmed;
    private long? sentAt;

    private enum NoteKind : byte
    {
        Change = 1,
        Repetition = 2,
        Barrier = 3,

        /// <summary>A repetition by an uploader that has verified the archive's end.</summary>
        Confirmation = 4,
    }

    public ArchiveRecord Current => current;

    public ulong Author => author;

    /// <summary>
    /// Whether an uploader has confirmed the record since this process started. A record from disk may have been rolled back.
    /// </summary>
    public bool IsConfirmed => isConfirmed;

    /// <summary>Sets whether this learner is an uploader that has verified the archive's end.</summary>
    public void Confirm(bool isProven)
    {
        lock (gate)
        {
            mustRepeat |= isProven && !hasVerifiedTail;
            hasVerifiedTail = isProven;
        }
    }

    /// <summary>Proposes the record as the next version, and retries until some record with that version is logged.</summary>
    public void Propose(ArchiveRecord changed)
    {
        var next = changed with { Version = changed.Version + 1, Author = author };
        lock (gate)
        {
            sentAt = next.Version == proposed?.Version ? sentAt : null;
            proposed = next;
        }
    }

    /// <summary>Sends a note that is applied after all that is chosen now, and to which the others respond with their records.</summary>
    /// <returns>Its number.</returns>
    public ulong SendBarrier()
    {
        lock (gate)
        {
            sentAt = null;
            return ++lastBarrier;
        }
    }

    /// <summary>Makes an idle cluster append a log entry, by sending a barrier unless one is in flight.</summary>
    public void RequestSlot()
    {
        lock (gate)
        {
            if (appliedBarrier.Number == lastBarrier)
            {
                SendBarrier();
            }
        }
    }

    public bool HasPassed(ulong barrier, LearnerPosition position)
    {
        lock (gate)
        {
            return appliedBarrier.Number >= barrier && position.AppliedTo >= appliedBarrier.AppliedTo;
        }
    }

    /// <summary>A record as it is kept on disk, which <see cref="Apply"/> reads.</summary>
    public byte[] Encode(ArchiveRecord record) => record.Write(Begin(NoteKind.Repetition)).Finish();

    /// <param name="appliedTo">The note's slot, or a later one.</param>
    public void Apply(ReadOnlyMemory<byte> note, Slot appliedTo)
    {
        lock (gate)
        {
            try
            {
                var reader = new ByteReader(note);
                if (!note.IsEmpty && reader.Fixed64() == archiveId)
                {
                    ApplyNote((NoteKind)reader.Byte(), ref reader, appliedTo);
                }
            }
            catch (EncodingException)
            {
                // Every learner skips a malformed note in the same way.
            }
        }
    }

    /// <summary>The notes to send to the leader now.</summary>
    public List<ArchiveNote> TakeDue()
    {
        lock (gate)
        {
            var repetition = hasVerifiedTail ? NoteKind.Confirmation : NoteKind.Repetition;
            List<ArchiveNote> notes = mustRepeat && current.Version > 0 ? [new(current.Write(Begin(repetition)).Finish())] : [];
            mustRepeat = false;
            if (!time.HasPassed(sentAt, ResendInterval))
            {
                return notes;
            }

            sentAt = time.GetTimestamp();
            if (proposed?.Version > current.Version)
            {
                notes.Add(new(proposed.Write(Begin(NoteKind.Change)).Finish()));
            }

            if (lastBarrier > appliedBarrier.Number)
            {
                notes.Add(new(Begin(NoteKind.Barrier).Fixed64(author).Varint(lastBarrier).Finish()));
            }

            return notes;
        }
    }

    private ByteWriter Begin(NoteKind kind) => new ByteWriter().Fixed64(archiveId).Byte((byte)kind);

    private void ApplyNote(NoteKind kind, ref ByteReader reader, Slot appliedTo)
    {
        if (kind == NoteKind.Barrier)
        {
            var sender = reader.Fixed64();
            var number = reader.Varint();
            appliedBarrier = sender == author && number > appliedBarrier.Number ? (number, appliedTo) : appliedBarrier;
            mustRepeat |= sender != author;
        }
        else if (kind is NoteKind.Change or NoteKind.Repetition or NoteKind.Confirmation)
        {
            var record = ArchiveRecord.Read(ref reader);
            mustRepeat |= kind == NoteKind.Change && record.Version < current.Version;
            var hasUploaded = kind == NoteKind.Change && record.Version == current.Version + 1 && record.Tail.End > current.Tail.End;
            isConfirmed |= appliedBarrier.Number > 0 && record.Version >= current.Version
                && (kind == NoteKind.Confirmation || hasUploaded);
            current = record.Version > current.Version || current.Version == 0 ? record : current;
        }
    }
}
