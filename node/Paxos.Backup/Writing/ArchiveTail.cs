using Paxos.Backup.Format;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>The newest part of a cluster's archive: its newest base, and the log without a gap up to its end.</summary>
/// <param name="Base">Null if there is none that this learner can read.</param>
/// <param name="Start">The slot behind which that log begins.</param>
/// <param name="End">Its last slot; none while the archive is empty.</param>
/// <param name="Hash">The chain hash there.</param>
/// <param name="Date">The date there, below which no later one falls.</param>
/// <param name="LogBytes">The size of the log since the base.</param>
public sealed record ArchiveTail(BaseName? Base, Slot Start, Slot End, ChainHash Hash, DateTimeOffset Date, long LogBytes)
{
    public static ArchiveTail Empty { get; } = new(null, Slot.None, Slot.None, ChainHash.Empty, DateTimeOffset.UnixEpoch, 0);

    /// <summary>Whether no base leads to the end, so that the newest slots cannot be restored.</summary>
    public bool NeedsBase => Base is null || Base.Slot < Start;

    /// <summary>Lets the log go on from another place.</summary>
    public ArchiveTail Restart(Slot slot, ChainHash hash) => this with { Start = slot, End = slot, Hash = hash };

    public ArchiveTail With(BaseName name) => (name.Slot > End ? Restart(name.Slot, name.Hash) : this) with
    {
        Base = name,
        Date = name.Date > Date ? name.Date : Date,
        LogBytes = 0,
    };

    /// <summary>Adds a segment. They must come in the order of their first slots.</summary>
    public ArchiveTail With(SegmentName name) => name.Last <= End ? this : this with
    {
        Start = name.First > End.Next ? name.First.Previous : Start,
        End = name.Last,
        Hash = name.Hash,
        Date = name.Date > Date ? name.Date : Date,
        LogBytes = LogBytes + name.Bytes,
    };
}
