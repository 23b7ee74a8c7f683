using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Node.Disk.Linux;
using Paxos.Serving.Roles;
using Paxos.Serving.Snapshots;

namespace Paxos.Node.Backup.Archiving;

/// <summary>Lets the archiver read a learner's journal and snapshots from disk, so archiving neither buffers nor delays writes.</summary>
/// <param name="backlogBytes">How much of the journal is kept for the archive alone.</param>
internal sealed class LearnerDisk(Learner learner, string folder, LearnerLogReader log, long backlogBytes, TimeProvider time)
    : ILearnerDisk
{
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

    public IReadOnlyList<Batch>? ReadLog(Slot first, int bytesMax)
    {
        try
        {
            return log.Read(first, bytesMax);
        }
        catch (DiskException)
        {
            // Disk failures are handled by the journal's thread. The archiver only retries.
            return [];
        }
    }

    public long MeasureLogAfter(Slot slot) => log.MeasureAfter(slot);

    public IOpenSnapshot? OpenSnapshot(Slot slot) => Archiving.OpenSnapshot.Open(disk, slot);

    public void RequestSnapshot(Slot least) => Volatile.Write(ref requestedSnapshotSlot, least.Number);

    public void Repair(DamagedValueException damage) => Volatile.Write(ref pendingRepair, damage);

    public ReadOnlyMemory<byte> LoadRecord() => RecordFile.Read(disk);

    public bool SaveRecord(ReadOnlyMemory<byte> record) => RecordFile.TryWrite(disk, record.Span);
}
