using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Snapshots;
using Paxos.Store.Engine;

namespace Paxos.Backup.Reading;

/// <summary>
/// Loads a base backup from an archive, and replays the log after it. Every call may throw <see cref="BackupException"/>.
/// </summary>
public sealed class Replay
{
    // The maximum number of segment names held in memory at once, more than a day's. Their sizes are used to report progress.
    private const int SegmentsMax = 100_000;

    private readonly History history;
    private readonly ClusterArchive archive;
    private readonly WorkProgress progress;

    /// <param name="history">One timeline of a cluster in the archive: its base backups (Bases) and log segments.</param>
    /// <param name="spill">Where large values are stored on disk; null for temporary files.</param>
    public Replay(History history, BaseName from, WorkProgress progress, ValueSpill? spill = null)
    {
        this.history = history;
        this.progress = progress;
        archive = history.Archive;
        Base = from;
        Date = from.Date;
        var manifest = archive.ReadManifest(from);
        try
        {
            State = new ReplayedState(manifest, ReadChunks(from, manifest), spill ?? ScratchValues.CreateSpill());
            TrackCompleteState();
        }
        catch (EncodingException failure)
        {
            throw new DamagedArchiveException($"{archive.PathOf(from)} is damaged: {failure.Message}");
        }
    }

    /// <summary>The base backup from which the replay started.</summary>
    public BaseName Base { get; }

    public ReplayedState State { get; }

    /// <summary>The date of the last batch that was applied, or is being applied.</summary>
    public DateTimeOffset Date { get; private set; }

    /// <summary>The missing or damaged slots at which the replay stopped; null if it met no gap.</summary>
    public LogGap? Gap { get; private set; }

    /// <summary>The time up to which the state has all writes. For a replica that is when it was last current with its source.</summary>
    public DateTimeOffset CurrentAt => RoleMark.FindCurrentAt(State.Store.Replica) is { } at && at < Date ? at : Date;

    /// <summary>Whether the state is that of a replica that was behind its source.</summary>
    public bool IsLagging => Date - CurrentAt > RoleMark.LagMax;

    /// <summary>Whether the state is that of a primary without a partner, whose time no later entry can put in doubt.</summary>
    public bool IsAlone => RoleMark.Of(State.AppliedTo, Date, State.Store.Replica, State.Store.Revision).Role == PairRole.Alone;

    /// <summary>The last state so far that was not a replica's incomplete copy; null if there was none.</summary>
    internal CompleteState? LastComplete { get; private set; }

    /// <summary>Is called after each batch.</summary>
    internal Action<Replay>? OnApplied { get; init; }

    /// <summary>Restores the state that a plan describes. A damaged base backup is skipped if an older one can be used.</summary>
    /// <param name="warn">Receives warnings about skipped backups and writes that may be missing.</param>
    public static Replay Run(RestorePlan plan, WorkProgress progress, Action<string> warn, ValueSpill? spill = null) =>
        new ReplicaRecovery(plan, progress, spill).Run(warn);

    /// <summary>Applies the log up to a target.</summary>
    /// <returns>False if the log ends before that, or has a <see cref="Gap"/>.</returns>
    public bool ApplyTo(RecoveryTarget target)
    {
        if (HasReached(target))
        {
            return true;
        }

        var walk = new LogWalk(archive, State.AppliedTo, []);
        if (ListNeededSegments(walk, target).Chunk(SegmentsMax).Any(segments => ApplyTo(target, segments)))
        {
            return true;
        }

        Gap = walk.FindGap(history.Bases);
        return HasReachedDate(target);
    }

    /// <summary>Reads all of a later base backup, and compares it with the state, which must be at its slot.</summary>
    public void Compare(BaseName other)
    {
        var manifest = archive.ReadManifest(other);
        var header = ReadChunks(other, manifest).Aggregate((SnapshotHeader?)null, (first, it) => first ?? SnapshotHeader.Read(it.Bytes));
        if (!State.Matches(manifest, header!))
        {
            throw new DamagedArchiveException(
                $"The backup {other.Title} differs from the result of replaying the log onto {Base.Title}. "
                + "Compare the learners with 'paxosctl endpoint hashkv', and make a new backup.");
        }
    }

    /// <summary>Describes the state reached so far, for errors about a log that cannot be replayed further.</summary>
    internal string DescribeLastGoodState() => $"The newest state before it is revision {State.Store.Revision}, of "
        + $"{Date.UtcDateTime:yyyy-MM-dd'T'HH:mm:ss.fff'Z'}: restore that, or a later backup.";

    private void TrackCompleteState() =>
        LastComplete = State.Store.Replica.Rules.IsRestorable ? new(State.AppliedTo, State.Store.Revision, CurrentAt) : LastComplete;

    private bool HasReached(RecoveryTarget target) => target.Until?.Invoke(State.Store.Replica) == true
        || State.AppliedTo >= target.SlotMax || (State.AppliedTo >= target.SlotMin && State.Store.Revision >= target.Revision);

    // If true, any missing slots are after the target.
    private bool HasReachedDate(RecoveryTarget target) => State.AppliedTo >= target.SlotMin && Date == target.At;

    private IEnumerable<(SegmentName Name, SegmentName[] Overlaps)> ListNeededSegments(LogWalk walk, RecoveryTarget target)
    {
        var lastNeededSlot = target.SlotMax
            ?? history.Bases.FirstOrDefault(name => name.Slot > target.SlotMin && name.Revision >= target.Revision)?.Slot;
        foreach (var segment in walk.ListSegments())
        {
            yield return segment;
            if (segment.Name.Last >= lastNeededSlot || !target.Includes(segment.Name.Last, segment.Name.Date))
            {
                yield break;
            }
        }
    }

    private bool ApplyTo(RecoveryTarget target, (SegmentName Name, SegmentName[] Overlaps)[] segments)
    {
        progress.Begin("Replaying the log", segments.Sum(it => it.Name.Bytes), "revisions");
        try
        {
            return archive.ReadAhead(segments, it => it.Name.Bytes, it => (it.Name, Batches: Read(it.Name, it.Overlaps)))
                .Any(it => Apply(it.Name, it.Batches, target));
        }
        catch (DamagedArchiveException) when (HasReachedDate(target))
        {
            return true;
        }
        catch (DamagedArchiveException damage)
        {
            Gap = new LogGap(new(State.AppliedTo.Next, segments.First(it => it.Name.Last > State.AppliedTo).Name.Last), IsLoss: true);
            throw new DamagedArchiveException($"{damage.Message} {DescribeLastGoodState()}");
        }
    }

    private IReadOnlyList<DatedBatch> Read(SegmentName name, SegmentName[] overlaps) =>
        Array.Find(overlaps, other => archive.Contradict(name, other)) is { } conflicting
            ? throw new DamagedArchiveException(
                $"{archive.PathOf(name)} and {conflicting} have different logs: copies of the cluster have run at the same time.")
            : archive.ReadSegment(name);

    private IEnumerable<SnapshotChunk> ReadChunks(BaseName name, SnapshotManifest manifest)
    {
        progress.Begin($"Reading the backup {name.Title}", manifest.Length);
        var parts = archive.ReadAhead(
            Enumerable.Range(0, ClusterArchive.CountParts(manifest)),
            _ => ClusterArchive.ObjectBytes,
            part => archive.ReadPart(manifest, part));
        foreach (var chunk in parts.SelectMany(chunks => chunks))
        {
            yield return chunk;
            progress.Add(chunk.Bytes.Length);
        }
    }

    // Returns whether the target is reached.
    private bool Apply(SegmentName name, IReadOnlyList<DatedBatch> batches, RecoveryTarget target)
    {
        var unapplied = batches.Where(it => it.Slot > State.AppliedTo).ToList();
        if (unapplied.Aggregate(State.Hash, (hash, it) => hash.With(it.Slot, it.Batch)) != name.Hash)
        {
            throw new DamagedArchiveException($"{archive.PathOf(name)} does not continue the log before it: "
                + "the running hash of the log does not match this segment.");
        }

        foreach (var (slot, date, batch) in unapplied)
        {
            if (!target.Includes(slot, date))
            {
                return true;
            }

            var replayedBefore = State.RevisionsReplayed;
            Date = date;
            try
            {
                State.Apply(batch, slot <= target.SlotMin ? long.MaxValue : target.Revision ?? long.MaxValue);
            }
            catch (EncodingException failure)
            {
                throw new BackupException($"Slot {slot} cannot be read: {failure.Message} "
                    + "Restore with the program version that wrote the archive.", failure);
            }

            TrackCompleteState();
            OnApplied?.Invoke(this);

            // Frees the batch's decoded commands.
            batch.ForgetCommands();
            progress.Add(batch.Bytes.Length, State.RevisionsReplayed - replayedBefore);
            if (HasReached(target))
            {
                return true;
            }
        }

        return false;
    }
}
