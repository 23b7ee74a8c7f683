using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Protocol.Log;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Backup.Reading;

public sealed partial record Chain
{
    [Obsolete("Use the constructor with a LogGap.")]
    [OverloadResolutionPriority(-1)]
    public Chain(ClusterArchive Archive, IReadOnlyList<BaseName> Bases, IReadOnlyList<SegmentName> Segments, SlotRange? Gap, bool IsGapLoss)
        : this(Archive, Bases, Bases[0].Slot, Bases[0].Date, Gap is { } slots ? new LogGap(slots, IsGapLoss) : null) =>
        this.Segments = Segments;

    [Obsolete("Use Archive.ListSegments, which does not hold the whole listing in memory.")]
    public IReadOnlyList<SegmentName> Segments
    {
        get => field ?? [.. new LogWalk(Archive, Bases[0].Slot, []).ListSegments().Select(it => it.Name).TakeWhile(it => it.Last <= End)];
        init
        {
            field = value;
            End = value.Count > 0 ? value[^1].Last : Bases[0].Slot;
            To = value.Count > 0 ? value[^1].Date : Bases[0].Date;
        }
    }

    [Obsolete("Use Gap.IsLoss.")]
    public bool IsGapLoss
    {
        get => Gap is { IsLoss: true };
        init => Gap = Gap is null ? null : Gap with { IsLoss = value };
    }

    [Obsolete("Use the overload with a WorkProgress.")]
    [OverloadResolutionPriority(-1)]
    public static List<Chain> ListAll(ClusterArchive archive) => ListAll(archive, progress: null);

    [Obsolete("Use the properties.")]
    [OverloadResolutionPriority(-1)]
    public void Deconstruct(
        out ClusterArchive Archive,
        out IReadOnlyList<BaseName> Bases,
        out IReadOnlyList<SegmentName> Segments,
        out SlotRange? Gap,
        out bool IsGapLoss)
    {
        Archive = this.Archive;
        Bases = this.Bases;
        Segments = this.Segments;
        Gap = this.Gap?.Slots;
        IsGapLoss = this.IsGapLoss;
    }

    internal History ToHistory() => new(Archive, Marker: null, Bases, End, To);

    // The generated method would read the obsolete properties, and so list the archive.
    private bool PrintMembers(StringBuilder builder)
    {
        builder.Append(CultureInfo.InvariantCulture, $"Archive = {Archive.Id}, End = {End}, To = {To}, Gap = {Gap}");
        return true;
    }
}

public sealed partial class Replay
{
    [Obsolete("Use the constructor with a History.")]
    [OverloadResolutionPriority(-1)]
    public Replay(Chain chain, BaseName from, WorkProgress progress, ValueSpill? spill = null)
        : this(chain.ToHistory(), from, progress, spill)
    {
    }

    [Obsolete("Use ApplyTo(RecoveryTarget), which says whether the target was reached.")]
    [OverloadResolutionPriority(-1)]
    public void ApplyTo(RestorePoint point) => ApplyTo(RecoveryTarget.Of(point.Slot, point.Revision) with { At = point.At });
}

public sealed partial record RestorePlan
{
    [Obsolete("Use Make.")]
    public RestorePlan(RestorePoint Point, Chain Chain, IReadOnlyList<BaseName> Bases, long HighestRevision)
        : this(Point, Chain.ToHistory(), [RecoveryTarget.Of(Point.Slot, Point.Revision) with { At = Point.At }])
    {
        this.Chain = Chain;
        this.Bases = Bases;
        this.HighestRevision = HighestRevision;
    }

    [Obsolete("Use History, or Chain.ListAll for its recovery windows.")]
    public Chain Chain
    {
        get => field ?? Chain.ListAll(History.Archive).FindLast(chain => Targets[0].FindBases(chain.Bases).Count > 0)
            ?? throw new DamagedArchiveException($"No intact backup of cluster {History.Id} leads to {Point}. Choose another point.");
        init
        {
            field = value;
            History = value.ToHistory();
        }
    }

    [Obsolete("Use Targets[0].FindBases(History.Bases).")]
    public IReadOnlyList<BaseName> Bases
    {
        get => Targets[0].FindBases([.. History.Bases.Intersect(Chain.Bases)]);
        init => History = History with { Bases = value };
    }

    [Obsolete("Use Point.")]
    public bool IsNewest => Point.IsNewest;

    [Obsolete("Use the argument 'warn' of Replay.Run.")]
    public IEnumerable<string> Warnings => Chain switch
    {
        var chain when Point.At > chain.To => [Recovery.WarnOfEnd(chain.To)],
        { Gap: not null } chain when IsNewest => [Recovery.WarnOfGap(chain.GapText)],
        _ => [],
    };

    [Obsolete("Use the overload with the current time.")]
    [OverloadResolutionPriority(-1)]
    public static RestorePlan Make(Archive archive, RestorePoint point) => Make(archive, point, now: null);

    [Obsolete("Use the overload with a WorkProgress.")]
    [OverloadResolutionPriority(-1)]
    public static List<Chain> ListChains(Archive archive, ulong? clusterId) => ListChains(archive, clusterId, progress: null);

    [Obsolete("Use the properties.")]
    [OverloadResolutionPriority(-1)]
    public void Deconstruct(out RestorePoint Point, out Chain Chain, out IReadOnlyList<BaseName> Bases, out long HighestRevision)
    {
        Point = this.Point;
        Chain = this.Chain;
        Bases = this.Bases;
        HighestRevision = this.HighestRevision;
    }

    // The generated method would read the obsolete properties, and so list the archive.
    private bool PrintMembers(StringBuilder builder)
    {
        builder.Append(CultureInfo.InvariantCulture, $"Point = {Point}, History = {History.Id}, HighestRevision = {HighestRevision}");
        return true;
    }
}
