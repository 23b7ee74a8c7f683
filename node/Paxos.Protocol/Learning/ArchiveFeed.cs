using Paxos.Protocol.Log;

namespace Paxos.Protocol.Learning;

/// <summary>What a learner's archiver needs to know of the batches that were applied. None of it is in a snapshot.</summary>
public sealed class ArchiveFeed
{
    // Nobody takes them on a learner without an archive. The newest notes replace the older ones.
    private const int NotesMax = 64;

    private readonly Queue<ArchiveNote> notes = new();

    /// <summary>The last slot that is worth an upload. Notes are not, or each upload's note would cause the next upload.</summary>
    public Slot ChangedAt { get; internal set; }

    /// <summary>The state from which this incarnation has begun the store; null if it has not.</summary>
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
                ChangedAt = slot;
            }
        }

        while (notes.Count > NotesMax)
        {
            notes.Dequeue();
        }
    }
}
