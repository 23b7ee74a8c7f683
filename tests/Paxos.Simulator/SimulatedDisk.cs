using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Segments;
using Paxos.Disk.Storage;
using Paxos.Primitives;
using Paxos.Simulator.Disks;
using Paxos.Testing.Disks;

namespace Paxos.Simulator;

/// <summary>
/// A role's data folder, which outlives its processes: the real superblock and journal on a simulated disk. Messages wait for the
/// newest records handed over before them (rule D1).
/// </summary>
internal sealed class SimulatedDisk(NodeId role, World world, bool isLazy)
{
    // Small, so that segments are often changed; a group must hold the largest record, a batch of one large value.
    private const int SegmentBytesLeast = 64 * 1024;

    private SimulatedJournal? journal;
    private SimulatedVoteReader? reader;
    private BlockDisk? kept;
    private (BlockDisk Blocks, DiskId Disk, DiskState? State)? spare;
    private ulong toldGroup;

    /// <summary>Whose it is.</summary>
    public NodeId Role => role;

    /// <summary>Whether its journal is not synced.</summary>
    public bool IsLazy => isLazy;

    /// <summary>The disk itself.</summary>
    public BlockDisk Blocks { get; private set; } = NewBlocks(role, world);

    /// <summary>The identity of the disk; none on one that was never opened.</summary>
    public DiskId Disk { get; private set; }

    /// <summary>Whether faults have damaged it; if not, nothing on it may be found damaged.</summary>
    public bool IsDamaged { get; set; }

    /// <summary>Whether no call to it ends.</summary>
    public bool IsHung { get; set; }

    /// <summary>For how long the present call to it has been running.</summary>
    public long BusyMilliseconds => journal?.BusyMilliseconds ?? 0;

    /// <summary>The state of forming that is durable; null on an empty disk.</summary>
    public DiskState? DurableState { get; private set; }

    /// <summary>The journal positions of the other acceptors that this one has made durable.</summary>
    public IReadOnlyList<JournalPosition> DurableMarks { get; private set; } = [];

    /// <summary>Whether another data folder is put aside, and may come back.</summary>
    public bool HasSpare => spare is not null;

    /// <summary>Whether a copy of it is kept.</summary>
    public bool HasCopy => kept is not null;

    /// <summary>Whether it came back with an older state of itself.</summary>
    public bool IsPutBack { get; private set; }

    /// <summary>The newest durable group of records that was not reported to the role yet; null when there is none.</summary>
    public ulong? UntoldGroup
    {
        get
        {
            var isNews = journal is { } open && open.DurableDataSequence > toldGroup;
            toldGroup = isNews ? journal!.DurableDataSequence : toldGroup;
            return isNews ? toldGroup : null;
        }
    }

    /// <summary>Where the slots are in its journal, since it was last opened.</summary>
    public JournalIndex? Index { get; private set; }

    /// <summary>Why the last start could not trust it; null when it could.</summary>
    public string? Quarantine { get; private set; }

    /// <summary>Opens it for a new incarnation.</summary>
    /// <param name="snapshot">A learner's newest snapshot, which comes before what is in the journal.</param>
    /// <returns>What the role gets back, in order.</returns>
    /// <exception cref="DiskException">The disk fails: the process cannot start.</exception>
    /// <exception cref="ProcessDiedException">The process dies while it starts.</exception>
    public IReadOnlyList<DurableRecord> Open(IReadOnlyList<DurableRecord> snapshot)
    {
        var options = new JournalOptions
        {
            SegmentBytes = world.SegmentBytes,
            GroupBytesMax = (int)world.SegmentBytes / 2,
            PrepareStepBytes = SegmentBytesLeast / 2,
            ExtentBytes = SegmentBytesLeast / 2,
            SyncEachGroup = !isLazy,
            NextRandom = world.Random.NextBits,
        };
        var recovered = RoleStorage.Open(Blocks, new DataFolderOwner(role.Name, $"{role.Role}"), options);
        recovered = recovered with { Records = [.. recovered.Records, .. recovered.JournalRecords] };
        IReadOnlyList<DurableRecord> identity = [.. recovered.Records.OfType<IdentityRecord>()];
        Quarantine = recovered.QuarantineReason;
        if (recovered.Storage is not { } storage)
        {
            if (!IsPutBack)
            {
                RequireDamage(Quarantine!);
            }

            world.Counters.Quarantines++;
            world.Checkers.Wiped(role);
            return [.. identity, new QuarantineRecord(Quarantine!)];
        }

        toldGroup = 0;
        Disk = storage.Superblock.DiskId;
        var faulty = recovered.Records.OfType<FaultyRecord>().ToList();
        world.Counters.FaultyGroups += faulty.Count;
        if (faulty.Count > 0)
        {
            RequireDamage($"{faulty[0]}");
        }

        world.Counters.TornTails += recovered.TornBytes > 0 ? 1 : 0;
        journal = new SimulatedJournal(this, world, storage);
        Index = storage.Journal.Index;
        reader = new SimulatedVoteReader(this, world, Index);
        if (isLazy || Blocks.IsClean)
        {
            ReportDurable([.. recovered.Records.Where(record => record is not (FaultyRecord or NewestGroupRecord))]);
        }

        return [.. identity, .. snapshot, .. recovered.Records.Where(record => record is not IdentityRecord)];
    }

    /// <summary>Takes a step's records and the messages that wait for them; of a disk that is not trusted nothing leaves.</summary>
    public void Append(IReadOnlyList<DurableRecord> records, IReadOnlyList<Envelope> afterDurable) =>
        journal?.Append(records, afterDurable);

    /// <summary>Reads votes; the acceptor is told the result later.</summary>
    public void Read(JournalReadRequest request) => reader!.Read(request);

    /// <summary>The process dies, and the power with it or not.</summary>
    public void Crash(bool isPowerLost)
    {
        journal?.Die();
        journal = null;
        if (isPowerLost)
        {
            Blocks.LosePower();
        }
        else if (isLazy && world.Random.Chance(0.5))
        {
            Blocks.WriteBack();
        }
    }

    /// <summary>A copy of what is on the disk now is kept, as by a snapshot of its volume.</summary>
    public void KeepCopy() => kept = Blocks.Copy(new Prng(world.Random.NextBits()));

    /// <summary>
    /// The disk comes back as it was when the copy was kept: if there is one, and it is older than what <paramref name="reported"/> says.
    /// </summary>
    /// <param name="reported">A group that the copy must not hold.</param>
    public bool TryPutBack(ulong reported)
    {
        Invariant.Check(journal is null, $"S5: {role} runs and its disk is put back");
        if (kept is null || JournalMap.NewestGroup(kept) >= reported)
        {
            return false;
        }

        Blocks = kept;
        kept = null;
        IsPutBack = true;
        return true;
    }

    /// <summary>Another data folder takes its place, empty the first time. The next exchange brings this one back.</summary>
    public void Exchange()
    {
        Invariant.Check(journal is null, $"S6: {role} runs and gets another disk");
        var other = spare ?? (NewBlocks(role, world), DiskId.None, null);
        spare = (Blocks, Disk, DurableState);
        (Blocks, Disk, DurableState) = other;
        kept = null;
        DurableMarks = [];
    }

    /// <summary>The disk is replaced by an empty one.</summary>
    public void Wipe()
    {
        Invariant.Check(journal is null, $"S4: {role} runs and loses its disk");
        spare = null;
        Blocks = NewBlocks(role, world);
        DurableState = null;
        Disk = DiskId.None;
        Quarantine = null;
        IsDamaged = IsPutBack = false;
        DurableMarks = [];
        kept = null;
    }

    /// <summary>The time that the next call to the disk takes.</summary>
    public long DrawMilliseconds() =>
        world.Faults.DrawSyncMilliseconds(world.Random) + (world.Conditions?.SyncMilliseconds(role.Name) ?? 0);

    /// <summary>These records are on the disk.</summary>
    public void ReportDurable(IReadOnlyList<DurableRecord> records)
    {
        foreach (var record in records)
        {
            DurableState = record is IdentityRecord identity ? identity.State : DurableState;
            DurableMarks = record is KnownPositionsRecord written ? written.Positions : DurableMarks;
            world.Checkers.RecordDurable(role, Disk, record);
        }

        world.Note(TraceKind.Sync, role, default, [], records);
    }

    /// <summary>Its role has found damage, which faults must have done.</summary>
    public void RequireDamage(string found)
    {
        if (!IsDamaged)
        {
            throw new ViolationException("recovery", $"{role} finds damage on a disk that nothing has damaged: {found}");
        }
    }

    private static BlockDisk NewBlocks(NodeId role, World world) => new(role.ToString())
    {
        Random = new Prng(world.Random.NextBits()),
        SyncFailures = () => world.Faults.SyncFailure,
    };
}
