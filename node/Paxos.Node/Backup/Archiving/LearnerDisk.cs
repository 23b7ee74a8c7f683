using Paxos.Backup.Writing;
using Paxos.Node.Disk;
using Paxos.Node.Disk.Journals;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Disk.Segments;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Roles;
using Paxos.Protocol.Snapshots;

namespace Paxos.Node.Backup.Archiving;

/// <summary>Lets the archiver read a learner's journal and snapshots from disk, so archiving neither buffers nor delays writes.</summary>
/// <param name="backlogBytes">How much of the journal is kept for the archive alone.</param>
internal sealed class LearnerDisk(Learner learner, string folder, JournalIndex index, long backlogBytes, TimeProvider time) : ILearnerDisk
{
    // Bounds memory: for small batches, the object overhead exceeds the data.
    private const ulong SlotsPerReadMax = 20_000;

    // In addition to space for two snapshots: a learner that cannot write them blocks trimming on the acceptors.
    private const long FreeBytesMin = 256 << 20;

    private static readonly TimeSpan HoldInterval = TimeSpan.FromSeconds(1);

    private readonly LinuxDisk disk = new(folder);
    private readonly FreeSpace space = new(folder);
    private DamagedValueException? damaged;
    private ulong requested;
    private long heldAt;

    public string Folder => folder;

    /// <summary>Called by the owner of the event loop.</summary>
    /// <param name="archivedTo">The last slot that the archive is known to have.</param>
    public void AfterTick(Slot archivedTo)
    {
        if (Interlocked.Exchange(ref damaged, null) is { } damage)
        {
            learner.Repair(damage);
        }

        learner.RequestSnapshot(new Slot(Volatile.Read(ref requested)));
        if (time.GetElapsedTime(heldAt) >= HoldInterval)
        {
            heldAt = time.GetTimestamp();
            var isLowOnSpace = archivedTo < learner.WholeSnapshotAt && space.Poll()?.FreeBytes < FreeBytesMin + (2 * learner.SnapshotBytes);
            learner.KeepLogAfter(isLowOnSpace || MeasureLogAfter(archivedTo) > backlogBytes ? null : archivedTo);
        }
    }

    public IReadOnlyList<Batch>? ReadLog(Slot first, int bytesMax)
    {
        // Checked before the read, or a slot that is written in between would seem to be lost.
        var hasPassed = index.Find(From(first)).Count > 0;
        try
        {
            var request = new JournalReadRequest(new SlotRange(first, first.Plus(Math.Min((ulong)bytesMax, SlotsPerReadMax))), bytesMax);
            if (new VoteReader(index, request).Read(disk) is not JournalReadResponse read)
            {
                return [];
            }

            List<Batch> batches = [.. read.Votes.TakeWhile((vote, at) => vote.Slot == first.Plus((ulong)at)).Select(vote => vote.Batch)];
            return batches.Count == 0 && hasPassed ? null : batches;
        }
        catch (DiskException)
        {
            // The journal's own thread decides what a failing disk means for the node.
            return [];
        }
    }

    public long MeasureLogAfter(Slot slot) => index.Find(From(slot.Next)).Sum(extent => (long)extent.Bytes);

    public IOpenSnapshot? OpenSnapshot(Slot slot) => Archiving.OpenSnapshot.Open(disk, slot);

    public void RequestSnapshot(Slot least) => Volatile.Write(ref requested, least.Number);

    public void Repair(DamagedValueException damage) => Volatile.Write(ref damaged, damage);

    public ReadOnlyMemory<byte> LoadRecord() => RecordFile.Read(disk);

    public bool SaveRecord(ReadOnlyMemory<byte> record) => RecordFile.TryWrite(disk, record.Span);

    private static SlotRange From(Slot first) => new(first, new Slot(ulong.MaxValue));
}
