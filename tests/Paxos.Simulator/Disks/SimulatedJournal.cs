using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Storage;
using Paxos.Primitives;
using Paxos.Testing.Disks;

namespace Paxos.Simulator.Disks;

/// <summary>
/// An open journal in one incarnation of its process. It runs the writer that production runs, with virtual time in place of a thread.
/// Whether records are really durable is judged by the disk below, never by what the journal says.
/// </summary>
internal sealed class SimulatedJournal
{
    private readonly SimulatedDisk owner;
    private readonly World world;
    private readonly RoleStorage storage;
    private readonly JournalWriter writer;
    private readonly List<DurableRecord> unsure = [];
    private Action? underWay;
    private long begunAt;
    private bool isReportedFull;
    private bool isWakePlanned;
    private bool isDead;

    /// <summary>The journal of a role whose disk was just opened.</summary>
    public SimulatedJournal(SimulatedDisk owner, World world, RoleStorage storage)
    {
        this.owner = owner;
        this.world = world;
        this.storage = storage;

        // A journal that is not synced is written at once: how long it gathers changes only the number of writes.
        // Segments are prepared at once, so that crashes meet that work more often.
        var options = new JournalWriterOptions { GatherBytesMax = 0, PrepareAfter = TimeSpan.Zero };
        writer = new JournalWriter(storage.Journal, WriteSuperblockRecord, Deliver, () => { }, options, new VirtualClock(world.Agenda));
    }

    /// <summary>The newest group of records that this incarnation has written.</summary>
    public ulong DurableDataSequence { get; private set; }

    public long BusyMilliseconds => underWay is null ? 0 : world.Agenda.Now - begunAt;

    /// <summary>Takes a step's records and the messages that wait for them, or for the newest records before.</summary>
    public void Append(IReadOnlyList<DurableRecord> records, IReadOnlyList<Envelope> afterDurable)
    {
        writer.Pass(records, afterDurable);
        Continue();
    }

    /// <summary>The process is killed; what the disk was doing happens in part.</summary>
    public void Die()
    {
        isDead = true;
        if (underWay is { } work)
        {
            owner.Blocks.DieAfter((int)world.Random.Next(0, 8));
            try
            {
                work();
            }
            catch (Exception failure) when (failure is ProcessDiedException or DiskException)
            {
                // The process that would learn of it is dead.
            }

            owner.Blocks.DieAfter(null);
        }

        storage.Journal.Dispose();
    }

    private void Continue()
    {
        if (isDead || underWay is not null)
        {
            return;
        }

        var (work, after) = writer.PlanWork();
        if (after > TimeSpan.Zero)
        {
            WakeAfter((long)after.TotalMilliseconds);
        }
        else if (after == TimeSpan.Zero)
        {
            Begin(work == JournalWork.WriteGroup ? BeginGroup() : () => writer.Perform(work));
        }
    }

    private void WakeAfter(long milliseconds)
    {
        if (!isWakePlanned)
        {
            isWakePlanned = true;
            world.Agenda.After(milliseconds, () =>
            {
                isWakePlanned = false;
                Continue();
            });
        }
    }

    private void Begin(Action work)
    {
        underWay = work;
        begunAt = world.Agenda.Now;
        world.Agenda.After(owner.DrawMilliseconds(), End);
    }

    private void End()
    {
        if (isDead)
        {
            return;
        }

        if (owner.IsHung)
        {
            world.Agenda.After(world.TickMilliseconds, End);
            return;
        }

        if (world.PauseLeft(owner.Role.Name) is var pause and > 0)
        {
            // The kernel may have done it, but the process that stands still does not learn of it yet.
            world.Agenda.After(pause, End);
            return;
        }

        var work = underWay!;
        try
        {
            work();
        }
        catch (DiskException failure)
        {
            // As in production: no second try, the process ends.
            underWay = null;
            world.DiskFailed(owner.Role.Name, failure);
            return;
        }

        underWay = null;
        ReportSpace();
        Continue();
    }

    // What the group holds is settled when its write begins.
    private Action BeginGroup()
    {
        var group = writer.Gather();
        if (!owner.IsLazy && group.Entries.Any(entry => entry.Records is [TrimRecord]))
        {
            world.Trims(owner.Role);
        }

        return () => WriteGroup(group);
    }

    private void WriteGroup(JournalGroup group)
    {
        if (!writer.TryWrite(group))
        {
            return;
        }

        if (group.JournalRecords.ToList() is { Count: > 0 } records)
        {
            DurableDataSequence = storage.Journal.JournalPosition;
            Judge(records);
        }

        writer.Release(group);
        if (!isDead && storage.Journal.IsPreparationDue)
        {
            writer.Prepare();
        }
    }

    private void WriteSuperblockRecord(DurableRecord record)
    {
        storage.WriteSuperblockRecord(record);
        Judge([record]);
    }

    // Records are durable when nothing that the disk has received is missing on it; a journal that is not synced promises nothing.
    private void Judge(IReadOnlyList<DurableRecord> records)
    {
        unsure.AddRange(records);
        if (!isDead && (owner.IsLazy || owner.Blocks.IsClean))
        {
            owner.ReportDurable([.. unsure]);
            unsure.Clear();
        }
    }

    private void ReportSpace()
    {
        var isFull = storage.Journal.SpaceError is not null;
        if (isFull != isReportedFull && owner.Role.Role == Paxos.Primitives.Role.Acceptor)
        {
            isReportedFull = isFull;
            world.Find(owner.Role.Name)!.Tell(owner.Role.Role, new DiskSpaceChanged(!isFull));
        }
    }

    private void Deliver(IReadOnlyList<Envelope> envelopes)
    {
        foreach (var envelope in isDead ? [] : envelopes)
        {
            world.Route(envelope);
        }
    }

    private sealed class VirtualClock(Agenda agenda) : TimeProvider
    {
        public override long TimestampFrequency => 1_000;

        public override long GetTimestamp() => agenda.Now;
    }
}
