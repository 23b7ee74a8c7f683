using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;

namespace Paxos.Backup.Writing;

/// <summary>
/// Replicates the <see cref="ArchiveRecord"/> (which learner uploads to the backup archive, and how far it got) through log entries called
/// notes. The first note with a given version wins, which makes each change a compare-and-set (rule H1 in protocol.md). Snapshots do not
/// contain the record, so a learner that has skipped slots asks the others to resend it. Both the learner's thread and the archiver's may
/// use it.
/// </summary>
/// <remarks>
/// It does no I/O: <c>Propose</c> and <c>SendBarrier</c> queue notes, the learner sends what <c>TakeDue</c> returns to the leader, and
/// passes every committed note to <c>Apply</c>. The uploader is the one learner that the record elects to write to the archive.
/// </remarks>
/// <param name="archiveId">A hash of the URL. Notes about another archive are ignored.</param>
/// <param name="author">The random ID of this process.</param>
internal sealed class RecordRegister(ulong archiveId, ulong author, TimeProvider time)
{
    private static readonly TimeSpan ResendInterval = TimeSpan.FromSeconds(1);

    private readonly Lock gate = new();
    private volatile ArchiveRecord current = new();
    private ArchiveRecord? proposed;
    private ulong lastSentBarrier;
    private (ulong Number, Slot AppliedTo) appliedBarrier;
    private bool mustResend;
    private bool hasVerifiedTail;
    private volatile bool isConfirmed;
    private long? sentAt;

    private enum NoteKind : byte
    {
        /// <summary>A proposal for the next version of the record.</summary>
        Change = 1,

        /// <summary>The current record again, for learners that have missed it.</summary>
        Resend = 2,
        /// <summary>A no-op. Its sender has caught up once it applies it, and the other learners respond with a resend.</summary>
        Barrier = 3,

        /// <summary>A resend by an uploader that has verified that the archive's end (tail) matches its own log.</summary>
        Confirmation = 4,
    }

    public ArchiveRecord Current => current;

    public ulong Author => author;

    /// <summary>
    /// Whether an uploader has confirmed the record since this process started. A record from disk may have been rolled back.
    /// </summary>
    public bool IsConfirmed => isConfirmed;

    /// <summary>Sets whether this learner is an uploader that has verified the archive's end.</summary>
    public void Confirm(bool isTailVerified)
    {
        lock (gate)
        {
            mustResend |= isTailVerified && !hasVerifiedTail;
            hasVerifiedTail = isTailVerified;
        }
    }

    /// <summary>Proposes the record as the next version, and retries until some record with that version is committed.</summary>
    public void Propose(ArchiveRecord changed)
    {
        var next = changed with { Version = changed.Version + 1, Author = author };
        lock (gate)
        {
            sentAt = next.Version == proposed?.Version ? sentAt : null;
            proposed = next;
        }
    }

    /// <summary>
    /// Sends a barrier: a no-op note that is applied after everything chosen so far. Other learners then resend their records.
    /// </summary>
    /// <returns>The barrier's sequence number.</returns>
    public ulong SendBarrier()
    {
        lock (gate)
        {
            sentAt = null;
            return ++lastSentBarrier;
        }
    }

    /// <summary>Makes an idle cluster append a log entry, by sending a barrier unless one is in flight.</summary>
    public void RequestSlot()
    {
        lock (gate)
        {
            if (appliedBarrier.Number == lastSentBarrier)
            {
                SendBarrier();
            }
        }
    }

    /// <summary>Whether the learner had applied this barrier when it was at the given position.</summary>
    public bool HasPassed(ulong barrier, LearnerPosition position)
    {
        lock (gate)
        {
            return appliedBarrier.Number >= barrier && position.AppliedTo >= appliedBarrier.AppliedTo;
        }
    }

    /// <summary>A record as it is kept on disk, which <see cref="Apply"/> reads.</summary>
    public byte[] Encode(ArchiveRecord record) => record.Write(StartNote(NoteKind.Resend)).Finish();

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
            var resendKind = hasVerifiedTail ? NoteKind.Confirmation : NoteKind.Resend;
            List<ArchiveNote> notes = mustResend && current.Version > 0 ? [new(current.Write(StartNote(resendKind)).Finish())] : [];
            mustResend = false;
            if (!time.HasPassed(sentAt, ResendInterval))
            {
                return notes;
            }

            sentAt = time.GetTimestamp();
            if (proposed?.Version > current.Version)
            {
                notes.Add(new(proposed.Write(StartNote(NoteKind.Change)).Finish()));
            }

            if (lastSentBarrier > appliedBarrier.Number)
            {
                notes.Add(new(StartNote(NoteKind.Barrier).Fixed64(author).Varint(lastSentBarrier).Finish()));
            }

            return notes;
        }
    }

    private ByteWriter StartNote(NoteKind kind) => new ByteWriter().Fixed64(archiveId).Byte((byte)kind);

    private void ApplyNote(NoteKind kind, ref ByteReader reader, Slot appliedTo)
    {
        if (kind == NoteKind.Barrier)
        {
            var sender = reader.Fixed64();
            var number = reader.Varint();
            appliedBarrier = sender == author && number > appliedBarrier.Number ? (number, appliedTo) : appliedBarrier;
            mustResend |= sender != author;
        }
        else if (kind is NoteKind.Change or NoteKind.Resend or NoteKind.Confirmation)
        {
            var record = ArchiveRecord.Read(ref reader);
            mustResend |= kind == NoteKind.Change && record.Version < current.Version;
            var showsNewUpload = kind == NoteKind.Change && record.Version == current.Version + 1 && record.Tail.End > current.Tail.End;
            isConfirmed |= appliedBarrier.Number > 0 && record.Version >= current.Version
                && (kind == NoteKind.Confirmation || showsNewUpload);
            current = record.Version > current.Version || current.Version == 0 ? record : current;
        }
    }
}
