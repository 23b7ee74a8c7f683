using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Checks that the archive has the objects needed to restore a history's newest state. It lists only the log after the newest base backup,
/// so its cost does not grow with the archive's age. A history is the base backups and log of one timeline of a cluster.
/// </summary>
/// <remarks>
/// A learner runs this before it uploads, and periodically afterwards. The constructor does all the work: it scans the log segments for
/// gaps and conflicting overlaps, checks that the newest base backup is complete and that no object is cut off, and adds the damage that
/// <c>paxosctl backup verify</c> has recorded. Damage is reported in <c>Tail</c>, and leads to a new base backup.
/// </remarks>
public sealed class ArchiveAudit
{
    private readonly ClusterArchive history;
    private readonly IReadOnlySet<(SegmentName, SegmentName)> verifiedOverlaps;
    private readonly List<ListedObject> neededSegments = [];
    private List<ListedObject> neededParts = [];

    public ArchiveAudit(ClusterArchive history)
        : this(history, knownBase: null, new HashSet<(SegmentName, SegmentName)>())
    {
    }

    /// <param name="knownBase">A base backup known to be this cluster's, whose hash needs no check.</param>
    /// <param name="verifiedOverlaps">The <see cref="EqualOverlaps"/> of the audit before, which are not read again.</param>
    /// <exception cref="BackupException">The archive cannot be read.</exception>
    public ArchiveAudit(ClusterArchive history, BaseName? knownBase, IReadOnlySet<(SegmentName, SegmentName)> verifiedOverlaps)
    {
        this.history = history;
        this.verifiedOverlaps = verifiedOverlaps;
        Checks = history.ListChecks();
        Bases = history.ListBases();
        Tail = Bases is [.., var newestBase] ? ArchiveTail.Empty.With(newestBase) : ArchiveTail.Empty;
        ReadLog(knownBase);

        // A tag is written before its objects, so it is listed after them.
        var (marker, tags) = history.ReadMarkerAndTags();
        History = new History(history, marker, [.. Bases], Tail.End, Tail.End > Slot.None ? Tail.Date : null) { Tags = tags };
        if (Tail.Base is { } name && !name.IsDamaged(Checks) && !IsReadable(name))
        {
            Tail = Tail.WithDamageBefore(name.Slot.Next);
            Bases.Remove(name);
        }

        FindCutOff();
        Bases.RemoveAll(name => name.IsDamaged(Checks));
        AddVerifiedDamage();
    }

    /// <summary>The history as a restore would list it.</summary>
    public History History { get; }

    /// <summary>The segments with the slot after the newest base backup.</summary>
    public List<SegmentName> FirstSegments { get; } = [];

    /// <summary>The id of a key that was missing for an object that the audit has read; null if none was.</summary>
    public ulong? MissingKey { get; private set; }

    /// <summary>The object that records the history's start and parent; null if it is missing.</summary>
    public HistoryMarker? Marker => History.Marker;

    /// <summary>The records left by <c>paxosctl backup verify</c>.</summary>
    public List<CheckName> Checks { get; }

    /// <summary>The record of an object that this audit has found cut off. It is in <see cref="Checks"/>, but not in the archive.</summary>
    public CheckName? NewDamage { get; private set; }

    /// <summary>The base backups without known damage.</summary>
    public List<BaseName> Bases { get; }

    /// <summary>The newest base backup and the last gapless run of the log, as found in the archive.</summary>
    public ArchiveTail Tail { get; private set; }

    /// <summary>Whether the history has two different logs for the same slots.</summary>
    public bool IsForked { get; private set; }

    /// <summary>
    /// Pairs of overlapping log segments whose shared slots are equal. They are remembered by name rather than by slot, because a cloned
    /// cluster may upload a segment for old slots much later.
    /// </summary>
    public HashSet<(SegmentName, SegmentName)> EqualOverlaps { get; } = [];

    /// <summary>The number of segments listed.</summary>
    public int Segments { get; private set; }

    private void ReadLog(BaseName? knownBase)
    {
        SegmentName? furthest = null;
        var newestBase = Tail.Base;
        foreach (var (name, listed) in history.ListSizedSegments(newestBase?.Slot ?? Slot.None))
        {
            if (name.Last > newestBase?.Slot)
            {
                neededSegments.Add(listed);
            }

            if (name.First <= newestBase?.Slot.Next && name.Last > newestBase.Slot)
            {
                FirstSegments.Add(name);
            }

            try
            {
                IsForked |= name.First <= furthest?.Last && !Agree(furthest, name);
                IsForked |= newestBase != knownBase && name.First <= newestBase?.Slot.Next
                    && history.ReadHash(name, newestBase.Slot) != newestBase.Hash;
            }
            catch (BackupException failure) when (failure.InnerException is null)
            {
                MissingKey ??= name.Last > newestBase?.Slot ? failure.MissingKey?.Id : null;
                Tail = Tail.WithDamageBefore(Slot.Max(Tail.End, name.Last));
            }

            furthest = name.Last > Tail.End ? name : furthest;
            Tail = Tail.With(name);
            Segments++;
        }

        // No log precedes this backup. The next segment must record that, or the gap before it would look like data loss.
        Tail = Tail with { IsRestarted = newestBase is not null && Segments == 0 };
    }

    private bool Agree(SegmentName earlier, SegmentName later)
    {
        var agree = verifiedOverlaps.Contains((earlier, later)) || !history.Contradict(earlier, later);
        if (agree)
        {
            EqualOverlaps.Add((earlier, later));
        }

        return agree;
    }

    // A backup encrypted with an unknown key counts as unreadable, since this learner's keys cannot restore it.
    private bool IsReadable(BaseName name)
    {
        try
        {
            var manifest = history.ReadManifest(name);
            ListedObject?[] parts = manifest.Slot == name.Slot ? history.ListParts(manifest) : [null];
            neededParts = [.. parts.OfType<ListedObject>()];
            return neededParts.Count == parts.Length;
        }
        catch (BackupException failure) when (failure.InnerException is null)
        {
            // No inner exception means that the object itself is unusable. I/O and network errors propagate.
            MissingKey ??= failure.MissingKey?.Id;
            return false;
        }
    }

    // One is enough: any of them calls for a new base backup.
    private void FindCutOff()
    {
        if (Tail is not { Base.Slot: var baseSlot, NeedsBase: false })
        {
            return;
        }

        history.Sizes?.ForgetBefore(baseSlot);
        if (history.FindCutOff(neededParts.Concat(neededSegments)) is { Slots: var slots })
        {
            var kind = slots.Last > baseSlot ? CheckKind.DamagedLog : CheckKind.DamagedBackup;
            if (!Checks.Exists(check => check.Kind == kind && check.To == slots.Last))
            {
                Checks.Add(NewDamage = new CheckName(slots.First, slots.Last, Tail.Date, kind));
            }
        }
    }

    private void AddVerifiedDamage()
    {
        foreach (var damage in Checks.Where(check => check.IsDamage && check.To <= Tail.End))
        {
            Tail = Tail.WithDamageBefore(damage.Kind == CheckKind.DamagedBackup ? damage.To.Next : damage.To);
        }

        // Versions before 0.6.0 do not note which object is damaged.
        if (Checks.FindLast(check => check.IsResult) is { IsGood: false } failed && failed.To <= Tail.End
            && !Checks.Exists(it => it.IsDamage))
        {
            Tail = Tail.WithDamageBefore(failed.To.Next);
        }
    }
}
