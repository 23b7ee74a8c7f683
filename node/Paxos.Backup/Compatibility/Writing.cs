using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Paxos.Backup.Format;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

public sealed partial record ArchiveOptions
{
    [Obsolete("Use Retention, which is safe with a wrong clock.")]
    public BaseName? FindOldestKept(IReadOnlyList<BaseName> bases, DateTimeOffset now) =>
        bases.SkipLast(1).LastOrDefault(name => name.Date <= now - Keep) ?? (bases.Count > 0 ? bases[0] : null);
}

public sealed partial record ArchiveProgress
{
    [Obsolete("Use GapCount, or Chain.ListAll for the gaps themselves.")]
    public SlotRange? Gap
    {
        get => LastGap;
        init => LastGap = value;
    }
}

public sealed partial record ArchiveTail
{
    [Obsolete("Use the overload with a date.")]
    public ArchiveTail Restart(Slot slot, ChainHash hash) => Restart(slot, hash, Date);
}

public partial interface ILearnerDisk
{
    [Obsolete("Pass the position to Archiver.Tick, and read Archiver.Position.")]
    public LearnerPosition? Position => null;

    [Obsolete("The archiver takes the dates from the log.")]
    public SlotDates Dates => new();
}

public sealed partial record LearnerPosition
{
    [Obsolete("Use the constructor with a name.")]
    [OverloadResolutionPriority(-1)]
    [SetsRequiredMembers]
    public LearnerPosition(ulong ClusterId, Slot AppliedTo, ChainHash Hash, Slot Snapshot, long StoreBytes, bool IsFirst)
        : this("learner", ClusterId, AppliedTo, Hash, Snapshot, StoreBytes)
    {
        ChangedAt = AppliedTo;
        Learners = [Name];
        this.IsFirst = IsFirst;
    }

    [Obsolete("Use Rank.")]
    public bool IsFirst
    {
        get => Rank == 0;

        // The empty name precedes every other.
        init => Learners = value ? [Name] : ["", Name];
    }

    [Obsolete("Use the properties.")]
    [OverloadResolutionPriority(-1)]
    public void Deconstruct(
        out ulong ClusterId, out Slot AppliedTo, out ChainHash Hash, out Slot Snapshot, out long StoreBytes, out bool IsFirst)
    {
        ClusterId = this.ClusterId;
        AppliedTo = this.AppliedTo;
        Hash = this.Hash;
        Snapshot = this.Snapshot;
        StoreBytes = this.StoreBytes;
        IsFirst = this.IsFirst;
    }
}
