using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Snapshots;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Backup.Reading;

/// <summary>Loads a base of a chain, and applies the log behind it. Every call may throw <see cref="BackupException"/>.</summary>
public sealed class Replay
{
    private readonly Chain chain;
    private readonly WorkProgress progress;

    /// <param name="spill">Takes large values out of memory; null for temporary files.</param>
    public Replay(Chain chain, BaseName from, WorkProgress progress, ValueSpill? spill = null)
    {
        (this.chain, this.progress, Base, Date) = (chain, progress, from, from.Date);
        var manifest = chain.Archive.ReadManifest(from);
        try
        {
            State = new ReplayedState(manifest, ReadChunks(from, manifest), spill ?? ScratchValues.CreateSpill());
        }
        catch (EncodingException failure)
        {
            throw new DamagedArchiveException($"{chain.Archive.PathOf(from)} is damaged: {failure.Message}");
        }
    }

    public BaseName Base { get; }

    public ReplayedState State { get; }

    /// <summary>The date of the last batch that was applied, or is being applied.</summary>
    public DateTimeOffset Date { get; private set; }

    /// <summary>The state of a plan. A damaged base is passed over where an older one leads there too.</summary>
    /// <param name="warn">Takes sentences about that, and about what the state may lack.</param>
    public static Replay Run(RestorePlan plan, WorkProgress progress, Action<string> warn, ValueSpill? spill = null)
    {
        var replay = Load(plan.Chain, plan.Bases, progress, warn, spill);
        replay.ApplyTo(plan.Point);
        if (plan.Chain.IsGapLoss && replay.State.AppliedTo == plan.Chain.End
            && (plan.IsNewest || plan.Point.At > plan.Chain.To || plan.Point.Revision > replay.State.Store.Revision))
        {
            throw new DamagedArchiveException($"{plan.Chain.GapText} {replay.Offer()}");
        }

        if (plan.Point.Revision > replay.State.Store.Revision)
        {
            throw new BackupException(
                $"The log of cluster {plan.Chain.Archive.ClusterId:x16} ends at revision {replay.State.Store.Revision}, before "
                + $"{plan.Point.Revision}. Choose that one or an earlier one.");
        }

        plan.Warnings.ToList().ForEach(warn);
        return replay;
    }

    /// <summary>Applies the log up to a point, or to its end.</summary>
    public void ApplyTo(RestorePoint point)
    {
        if (IsAt(point))
        {
            return;
        }

        var segments = chain.Segments.Where(name => name.Last > State.AppliedTo).ToList();
        var beyond = segments.FindIndex(name => name.Date > point.At || (point.Revision is null && name.Last >= point.Slot));
        segments = beyond < 0 ? segments : segments[..(beyond + 1)];
        progress.Begin("Replaying the log", segments.Sum(name => name.Bytes), "revisions");
        try
        {
            foreach (var (name, batches) in segments.ReadAhead(name => name.Bytes, name => (name, chain.Archive.ReadSegment(name))))
            {
                if (!Apply(name, batches, point))
                {
                    return;
                }
            }
        }
        catch (DamagedArchiveException damage) when (!(Date >= point.At))
        {
            throw new DamagedArchiveException($"{damage.Message} {Offer()}");
        }
        catch (DamagedArchiveException)
        {
            // The damage lies behind the moment.
        }
    }

    /// <summary>Reads all of a later base, and compares it with the state, which must be at its slot.</summary>
    public void Compare(BaseName other)
    {
        var manifest = chain.Archive.ReadManifest(other);
        var header = ReadChunks(other, manifest).Aggregate((SnapshotHeader?)null, (first, it) => first ?? SnapshotHeader.Read(it.Bytes));
        if (!State.Matches(manifest, header!))
        {
            throw new DamagedArchiveException(
                $"The backup {other.Title} differs from what {Base.Title} and the log behind it give. Compare the learners by "
                + "'paxosctl endpoint hashkv', and make a new backup.");
        }
    }

    private static Replay Load(Chain chain, IReadOnlyList<BaseName> bases, WorkProgress progress, Action<string> warn, ValueSpill? spill)
    {
        for (var index = bases.Count - 1; ; index--)
        {
            try
            {
                return new Replay(chain, bases[index], progress, spill);
            }
            catch (DamagedArchiveException damage) when (index > 0)
            {
                warn($"{damage.Message} The backup {bases[index - 1].Title} and the log behind it take its place.");
            }
            catch (DamagedArchiveException damage)
            {
                throw new DamagedArchiveException(
                    $"{damage.Message} No earlier backup leads to this moment. 'paxosctl backup list' shows the others.");
            }
        }
    }

    // With its milliseconds: any later moment may need what cannot be read.
    private string Offer() => $"The newest state before it is revision {State.Store.Revision}, of "
        + $"{Date.UtcDateTime:yyyy-MM-dd'T'HH:mm:ss.fff'Z'}: restore that, or a backup behind it.";

    private bool IsAt(RestorePoint point) => (point.Slot is not null || point.Revision is not null)
        && !(State.AppliedTo < point.Slot) && !(State.Store.Revision < point.Revision);

    private IEnumerable<SnapshotChunk> ReadChunks(BaseName name, SnapshotManifest manifest)
    {
        progress.Begin($"Reading the backup {name.Title}", manifest.Length);
        var parts = Enumerable.Range(0, ClusterArchive.CountParts(manifest))
            .ReadAhead(_ => ClusterArchive.ObjectBytes, part => chain.Archive.ReadPart(manifest, part));
        foreach (var chunk in parts.SelectMany(chunks => chunks))
        {
            yield return chunk;
            progress.Add(chunk.Bytes.Length);
        }
    }

    // Returns whether the point lies behind the segment.
    private bool Apply(SegmentName name, IReadOnlyList<DatedBatch> batches, RestorePoint point)
    {
        var fresh = batches.Where(it => it.Slot > State.AppliedTo).ToList();
        if (fresh.Aggregate(State.Hash, (hash, it) => hash.With(it.Slot, it.Batch)) != name.Hash)
        {
            throw new DamagedArchiveException($"{chain.Archive.PathOf(name)} does not continue the log before it.");
        }

        foreach (var (slot, date, batch) in fresh)
        {
            if (date > point.At)
            {
                return false;
            }

            var before = State.Store.Revision;
            Date = date > Date ? date : Date;
            try
            {
                State.Apply(batch, slot <= point.Slot ? long.MaxValue : point.Revision ?? long.MaxValue);
            }
            catch (EncodingException failure)
            {
                throw new BackupException($"Slot {slot} cannot be read: {failure.Message} Use the version that wrote it.", failure);
            }

            batch.ForgetCommands();
            progress.Add(batch.Bytes.Length, State.Store.Revision - before);
            if (IsAt(point))
            {
                return false;
            }
        }

        return true;
    }
}
