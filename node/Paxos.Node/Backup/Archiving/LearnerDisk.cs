using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Node.Disk.Linux;
using Paxos.Serving.Roles;
using Paxos.Serving.Snapshots;

namespace Paxos.Node.Backup.Archiving;

/// <summary>Lets the archiver read a learner's journal and snapshots from disk, so archiving neither buffers nor delays writes.</summary>
/// <param name="backlogBytes">How much of the journal is kept for the archive alone.</param>
internal sealed class LearnerDisk(Learner learner, string folder, JournalIndex index, long backlogBytes, TimeProvider time) : ILearnerDisk
{
    // Bounds memory: for small batches, the object overhead exceeds the data.
    private const ulong SlotsPerReadMax = 20_000;

    // The free space, beyond two snapshots, below which the log is no longer kept for the archive. A learner that cannot write snapshots
    // would block log trimming on the acceptors.
    private const long FreeBytesMin = 256 << 20;

    private static readonly TimeSpan RetentionCheckInterval = TimeSpan.FromSeconds(1);

    private readonly LinuxDisk disk = new(folder);
    private readonly FreeSpace space = new(folder);
    private DamagedValueException? pendingRepair;
    private ulong requestedSnapshotSlot;
    private long retentionCheckedAt;

    public string Folder => folder;

    /// <summary>Passes the archiver's requests to the learner, and updates how much log it keeps. Runs on the event loop.</summary>
    /// <param name="archivedTo">The last slot that the archive is known to have.</param>
    public void AfterTick(Slot archivedTo)
    {
        if (Interlocked.Exchange(ref pendingRepair, null) is { } damage)
        {
            learner.Repair(damage);
        }

        learner.RequestSnapshot(new Slot(Volatile.Read(ref requestedSnapshotSlot)));
        if (time.GetElapsedTime(retentionCheckedAt) >= RetentionCheckInterval)
        {
            retentionCheckedAt = time.GetTimestamp();

            // Only the log before the newest intact snapshot could be trimmed.
            var isLowOnSpace = archivedTo < learner.IntactSnapshotAt
                && space.Poll()?.FreeBytes < FreeBytesMin + (2 * learner.SnapshotBytes);
            learner.KeepLogAfter(isLowOnSpace || MeasureLogAfter(archivedTo) > backlogBytes ? null : archivedTo);
        }
    }

    /// <summary>Reads consecutive batches. Returns an empty list if they cannot be read yet, and null if they never can.</summary>
    public IReadOnlyList<Batch>? ReadLog(Slot first, int bytesMax)
    {
        // Checked before the read, or a slot that is written in between would seem to be lost.
        var journalReachedSlot = index.Find(SlotsFrom(first)).Count > 0;
        try
        {
            // A learner's journal stores chosen batches in the format of an acceptor's votes.
            var request = new JournalReadRequest(new SlotRange(first, first.Plus(Math.Min((ulong)bytesMax, SlotsPerReadMax))), bytesMax);
            if (new VoteReader(index, request).Read(disk) is not JournalReadResponse read)
            {
                return [];
            }

            List<Batch> batches = [.. read.Votes.TakeWhile((vote, i) => vote.Slot == first.Plus((ulong)i)).Select(vote => vote.Batch)];
            return batches.Count == 0 && journalReachedSlot ? null : batches;
        }
        catch (DiskException)
        {
            // Disk failures are handled by the journal's thread. The archiver only retries.
            return [];
        }
    }

    public long MeasureLogAfter(Slot slot) => index.Find(SlotsFrom(slot.Next)).Sum(extent => (long)extent.Bytes);

    public IOpenSnapshot? OpenSnapshot(Slot slot) => Archiving.OpenSnapshot.Open(disk, slot);

    public void RequestSnapshot(Slot least) => Volatile.Write(ref requestedSnapshotSlot, least.Number);

    public void Repair(DamagedValueException damage) => Volatile.Write(ref pendingRepair, damage);

    public ReadOnlyMemory<byte> LoadRecord() => RecordFile.Read(disk);

    public bool SaveRecord(ReadOnlyMemory<byte> record) => RecordFile.TryWrite(disk, record.Span);

    private static SlotRange SlotsFrom(Slot first) => new(first, new Slot(ulong.MaxValue));
}
