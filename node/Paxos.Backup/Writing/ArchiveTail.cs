using Paxos.Backup.Format;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>The newest part of a timeline in a backup archive: its newest base backup, and the last gapless run of its log.</summary>
/// <param name="Base">The newest base backup; null if there is none.</param>
/// <param name="Start">The slot after which the gapless run starts.</param>
/// <param name="End">The last archived slot; none while the timeline is empty.</param>
/// <param name="Hash">The running hash of the log at that slot.</param>
/// <param name="Date">The wall-clock time of that slot.</param>
/// <param name="LogBytes">The size of the log since the base backup.</param>
public sealed record ArchiveTail(BaseName? Base, Slot Start, Slot End, ChainHash Hash, DateTimeOffset Date, long LogBytes)
{
    public static ArchiveTail Empty { get; } = new(null, Slot.None, Slot.None, ChainHash.Empty, DateTimeOffset.UnixEpoch, 0);

    /// <summary>The log's monotonic clock at <see cref="Date"/>, in milliseconds; 0 if unknown.</summary>
    public long ClusterTime { get; init; }

    /// <summary>Whether archiving restarted at <see cref="End"/>, and has uploaded no log segment since.</summary>
    public bool IsRestarted { get; init; }

    /// <summary>Whether damage or a lost object is the reason for <see cref="NeedsBase"/>.</summary>
    public bool IsDamaged { get; init; }

    /// <summary>Whether no base backup can be replayed to the end, so that the newest slots cannot be restored.</summary>
    public bool NeedsBase => Base is null || Base.Slot < Start;

    /// <summary>Restarts the continuous log at another slot.</summary>
    public ArchiveTail Restart(Slot slot, ChainHash hash, DateTimeOffset date) =>
        this with { Start = slot, End = slot, Hash = hash, Date = date };

    /// <summary>Adds a completed base backup.</summary>
    public ArchiveTail With(BaseName name) => (name.Slot > End ? Restart(name.Slot, name.Hash, name.Date) : this) with
    {
        Base = name,
        LogBytes = 0,
        IsDamaged = IsDamaged && name.Slot < Start,
    };

    /// <summary>
    /// Adds a log segment, in order of first slots. A gap before it is damage, unless archiving restarted there (IsFirst).
    /// </summary>
    public ArchiveTail With(SegmentName name) => name.Last <= End ? this : this with
    {
        Start = name.First > End.Next ? name.First.Previous : Start,
        End = name.Last,
        Hash = name.Hash,
        Date = name.Date,
        LogBytes = LogBytes + name.Bytes,
        IsRestarted = false,
        IsDamaged = IsDamaged || (name.First > End.Next && !name.IsFirst),
    };

    /// <summary>Records damage: only a base backup at or after this slot can be replayed to the end.</summary>
    public ArchiveTail WithDamageBefore(Slot slot) =>
        slot <= Base?.Slot ? this : this with { Start = Slot.Max(Start, slot), IsDamaged = true };
}
