using Paxos.Consensus.Log;
using Paxos.Store.Engine;

namespace Paxos.Serving.Learning;

/// <summary>Consecutive slots that need an upload, and were proposed at about the same time.</summary>
/// <param name="Age">The time since the first of them was proposed, by its timestamp. It is never negative.</param>
public readonly record struct AppliedWrites(Slot Last, TimeSpan Age);

/// <summary>
/// Tells a learner's archiver, which uploads the log to backup storage (like PostgreSQL's WAL archiving), how far there is something to
/// upload and which archive notes were applied. This information is kept only in memory. An archive note is a log entry by which the
/// learners' archivers share their progress.
/// </summary>
public sealed class ArchiveFeed
{
    // A learner without an archive never drains the queue, so the oldest notes are dropped.
    private const int NotesMax = 64;

    // Writes within this time share one timestamp. When there are too many such groups, neighbours are merged.
    private const long GroupMilliseconds = 1_000;
    private const int GroupsMax = 1_024;

    private readonly Queue<ArchiveNote> notes = new();
    private List<(Slot Last, long FirstDate)> groups = [];

    /// <summary>The last slot that needs an upload. Archive notes do not count, or each upload's note would cause another upload.</summary>
    public Slot ChangedAt { get; internal set; }

    /// <summary>The source from which this process restored the store; null if it has not restored.</summary>
    public Origin? RestoredFrom { get; internal set; }

    /// <summary>The replica's states since the last snapshot was installed, or since the start.</summary>
    public ReplicaTrail ReplicaTrail { get; private set; } = ReplicaTrail.Empty;

    /// <summary>The notes since the last call, in the order of the log.</summary>
    public IReadOnlyList<ArchiveNote> TakeNotes()
    {
        var taken = notes.ToArray();
        notes.Clear();
        return taken;
    }

    /// <summary>The writes since the last call, in the order of the log. Those without a timestamp are left out.</summary>
    /// <param name="now">The time by the clock that writes the timestamps.</param>
    public IReadOnlyList<AppliedWrites> TakeWrites(CommitDate now)
    {
        var taken = groups.ConvertAll(
            group => new AppliedWrites(group.Last, TimeSpan.FromMilliseconds(Math.Max(0, now.Milliseconds - group.FirstDate))));
        groups.Clear();
        return taken;
    }

    /// <summary>Continues at a snapshot. The slots before it are unknown.</summary>
    internal void SkipTo(Slot slot, KeyValueStore store)
    {
        ChangedAt = slot;
        ReplicaTrail = ReplicaTrail.Empty.With(slot, store.Replica, store.Revision);
    }

    /// <param name="store">It has just applied that slot.</param>
    internal void Track(Slot slot, KeyValueStore store) => ReplicaTrail = ReplicaTrail.With(slot, store.Replica, store.Revision);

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

        if (ChangedAt == slot && commands is [CommitDate date, ..])
        {
            AddWrite(slot, date.Milliseconds);
        }
    }

    private void AddWrite(Slot slot, long date)
    {
        if (groups is [.., var last] && Math.Abs(date - last.FirstDate) < GroupMilliseconds)
        {
            groups[^1] = (slot, last.FirstDate);
            return;
        }

        if (groups.Count == GroupsMax)
        {
            // The earlier timestamp stays, so that no write seems younger than it is.
            groups = [.. groups.Chunk(2).Select(pair => (pair[^1].Last, pair[0].FirstDate))];
        }

        groups.Add((slot, date));
    }
}
