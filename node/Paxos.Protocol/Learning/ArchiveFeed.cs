using Paxos.Protocol.Log;

namespace Paxos.Protocol.Learning;

/// <summary>
/// Tells a learner's archiver, which uploads the log to backup storage (like PostgreSQL's WAL archiving), how far there is something to
/// upload and which archive notes were applied. This information is kept only in memory. An archive note is a log entry by which the
/// learners' archivers share their progress.
/// </summary>
public sealed class ArchiveFeed
{
    // A learner without an archive never drains the queue, so the oldest notes are dropped.
    private const int NotesMax = 64;

    private readonly Queue<ArchiveNote> notes = new();

    /// <summary>The last slot that needs an upload. Archive notes do not count, or each upload's note would cause another upload.</summary>
    public Slot ChangedAt { get; internal set; }

    /// <summary>The source from which this process restored the store; null if it has not restored.</summary>
    public Origin? RestoredFrom { get; internal set; }

    /// <summary>The notes since the last call, in the order of the log.</summary>
    public IReadOnlyList<ArchiveNote> TakeNotes()
    {
        var taken = notes.ToArray();
        notes.Clear();
        return taken;
    }

    internal void Add(Slot slot, Batch batch)
    {
        var commands = batch.Commands;
        for (var index = 0; index < commands.Count; index++)
        {
            if (commands[index] is ArchiveNote note)
            {
                // A copy, because the payload would keep its whole batch alive.
                notes.Enqueue(new ArchiveNote(note.Payload.ToArray()));
            }
            else if (commands[index] is not CommitDate)
            {
                // Any command but an archive note or the batch's timestamp (CommitDate) must be archived.
                ChangedAt = slot;
            }
        }

        while (notes.Count > NotesMax)
        {
            notes.Dequeue();
        }
    }
}
